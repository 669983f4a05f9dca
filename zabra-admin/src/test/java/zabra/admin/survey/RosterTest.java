package zabra.admin.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import zabra.admin.survey.MemberStatus.Mode;

final class RosterTest {

    private static final Set<Long> MEMBERS = Set.of(1L, 3L, 258L);

    /** An id of 0 is unknown. */
    private static Roster.Sighting at(String address, long expected, long reported, Mode mode) {
        return new Roster.Sighting(
                id(expected), id(reported), MemberStatus.of(-1, address, mode, ""));
    }

    private static OptionalLong id(long sid) {
        return sid == 0 ? OptionalLong.empty() : OptionalLong.of(sid);
    }

    private static List<String> match(Roster.Sighting... sightings) {
        return Roster.match(MEMBERS, List.of(sightings), _ -> "unasked").stream()
                .map(one ->
                        (one.sid()
                                        + " "
                                        + one.address()
                                        + " "
                                        + one.mode()
                                        + " "
                                        + one.connectError())
                                .strip())
                .toList();
    }

    @Test
    void anAnswerBelongsToTheServerThatNamesItself() {
        assertThat(
                        match(
                                at("a", 1, 2, Mode.LEADING),
                                at("b", 258, 0, Mode.SILENT),
                                at("c", 0, 7, Mode.FOLLOWING)))
                .containsExactly(
                        "1 ? UNKNOWN server 258 answers at a",
                        "3 ? UNKNOWN unasked",
                        "7 c FOLLOWING",
                        "258 a LEADING");
    }

    @Test
    void serversWithoutAnIdCountOnlyIfTheyAreAlike() {
        Roster.Sighting first = at("a", 0, 1, Mode.SEARCHING);
        assertThat(match(first, at("b", 0, 0, Mode.SILENT), at("c", 0, 0, Mode.SILENT)))
                .endsWith("3 b or c SILENT", "258 b or c SILENT");
        assertThat(match(first, at("b", 0, 0, Mode.SILENT), at("c", 0, 0, Mode.ELSEWHERE)))
                .endsWith("258 ? UNKNOWN unasked", "-1 c ELSEWHERE");
    }

    @Test
    void eachMemberIsListedOnceAndNoServerCountsTwice() {
        long[] ids = {0, 1, 3, 258};
        for (int seed = 0; seed < 5_000; seed++) {
            Random random = new Random(seed);
            Set<Roster.Sighting> sightings = new LinkedHashSet<>();
            int addresses = 1 + random.nextInt(3);
            for (int address = 0; address < addresses; address++) {
                long reported = ids[random.nextInt(ids.length)];
                for (int line = random.nextInt(3); line >= 0; line--) {
                    sightings.add(
                            at(
                                    "h" + address,
                                    ids[random.nextInt(ids.length)],
                                    reported,
                                    Mode.FOLLOWING));
                }
            }
            List<MemberStatus> all = Roster.match(MEMBERS, List.copyOf(sightings), _ -> "");
            assertThat(all)
                    .as("seed %d", seed)
                    .map(MemberStatus::sid)
                    .containsExactly(1L, 3L, 258L);
            assertThat(all)
                    .as("seed %d", seed)
                    .filteredOn(MemberStatus::serves)
                    .hasSizeLessThanOrEqualTo(addresses);
        }
    }
}
