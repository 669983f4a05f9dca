package zabra.consensus.lostdata;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.lostdata.Setup.Option.AGREED;
import static zabra.consensus.lostdata.Setup.Option.FIRST_START;
import static zabra.consensus.lostdata.Setup.Option.HANDOVER;
import static zabra.consensus.lostdata.Setup.Option.LAST_DISK;
import static zabra.consensus.lostdata.Setup.Option.ONLY_DISKS;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.consensus.election.Ensembles;
import zabra.consensus.lostdata.Search.Verdict;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.fixtures.PlantedBug;

/** Searches each row with the shipped rules, and with a planted bug in each rule. */
final class LostDataModelTest {
    /** The two numbers are the last epoch and the losses; see {@link Setup}. */
    enum Row {
        THREE(fixed(voters(1, 2, 3), 4, 3, HANDOVER)),
        THREE_AT_THEIR_FIRST_START(fixed(voters(1, 2, 3), 3, 3, FIRST_START)),
        THREE_WITH_WEIGHTS(fixed(Ensembles.weighted(2, 1, 1), 3, 3, HANDOVER)),
        FOUR(fixed(voters(1, 2, 3, 4), 3, 2)),
        FOUR_WITH_A_HANDOVER(fixed(voters(1, 2, 3, 4), 2, 2, HANDOVER)),
        FIVE(fixed(voters(1, 2, 3, 4, 5), 2, 2, HANDOVER)),
        ONE_GROWS_TO_THREE(change(voters(1), voters(1, 2, 3), 3, 2)),
        TWO_GROW_TO_THREE(change(voters(1, 2), voters(1, 2, 3), 3, 2, HANDOVER)),
        TWO_GROW_TO_THREE_WITH_AGREED(change(voters(1, 2), voters(1, 2, 3), 3, 1, AGREED)),
        TWO_GROW_TO_FOUR(change(voters(1, 2), voters(1, 2, 3, 4), 2, 2, ONLY_DISKS)),
        THREE_SHRINK_TO_TWO(change(voters(1, 2, 3), voters(1, 2), 3, 1, HANDOVER)),
        THE_LEADER_OF_THREE_IS_REPLACED(change(voters(1, 2, 3), voters(2, 3, 4), 2, 1, HANDOVER)),
        THE_LAST_DISK_OF_THREE(fixed(voters(1, 2, 3), 3, 3, LAST_DISK)),
        THE_LAST_DISK_OF_THREE_WITH_AGREED(fixed(voters(1, 2, 3), 4, 3, LAST_DISK, AGREED)),
        THE_LAST_DISK_OF_FOUR(fixed(voters(1, 2, 3, 4), 2, 3, LAST_DISK));

        @SuppressWarnings("ImmutableEnumChecker")
        private final Setup setup;

        Row(Setup setup) {
            this.setup = setup;
        }
    }

    @Test
    void threeVotersSurviveTwoLosses() {
        assertHolds(Search.run(fixed(voters(1, 2, 3), 2, 2)));
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void holds(Row row) {
        Search.Result result = Search.run(row.setup);
        System.out.println(row + ": " + result);
        assertHolds(result);
    }

    private static void assertHolds(Search.Result result) {
        assertThat(result.verdict()).as(result.toString()).isEqualTo(Verdict.HOLDS);
    }

    /** Runs in the class loader of the planted bug. */
    public record Outcome(String row) implements Supplier<String> {
        @Override
        public String get() {
            return Search.run(Row.valueOf(row).setup).toString();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "a voter without data never waits, THREE, LOSS",
        "a voter with a copy does not wait, THREE, LOSS",
        "a copy counts as data, THREE, STUCK",
        "a copy counts for nothing, THE_LAST_DISK_OF_THREE, LOSS",
        "a leader ignores the mark of a promise, FOUR_WITH_A_HANDOVER, LOSS",
        "a promise outlives its link, FIVE, LOSS",
        "the quorums of one membership are enough, TWO_GROW_TO_THREE_WITH_AGREED, LOSS",
        "an empty voter ignores a change that it has only heard of, TWO_GROW_TO_THREE, STUCK",
        "a leader compares only with joint quorums, TWO_GROW_TO_FOUR, LOSS",
        "an empty voter relies on a quorum of the old members, THREE_SHRINK_TO_TWO, STUCK",
        "an empty server takes no part in the change that adds it, ONE_GROWS_TO_THREE, STUCK"
    })
    void findsThePlantedBug(String bug, Row row, Verdict verdict, @TempDir Path directory)
            throws Exception {
        String outcome = PlantedBug.named(bug).run(Outcome.class, directory, row.name());
        System.out.println(bug + ": " + outcome);
        assertThat(outcome).startsWith(verdict.name());
    }

    private static Setup fixed(Membership voters, int epochs, int losses, Setup.Option... options) {
        return change(voters, voters, epochs, losses, options);
    }

    private static Setup change(
            Membership before, Membership after, int epochs, int losses, Setup.Option... options) {
        return new Setup(before, after, epochs, losses, Set.of(options));
    }

    private static Membership voters(long... sids) {
        return Membership.majority(
                0,
                LongStream.of(sids)
                        .mapToObj(sid -> Member.parse(sid, "h" + sid + ":1:2"))
                        .toList());
    }
}
