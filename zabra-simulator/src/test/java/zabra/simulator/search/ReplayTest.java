package zabra.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.RareBranch;

final class ReplayTest {
    private static final String WRITE = "c1 connect s1; c1 create /a";

    /** The faults that may follow the last line. */
    private static List<String> placements(String text, int linesBefore) {
        Replay replay = new Replay(Schedule.parse(text + "; heal"), linesBefore, null);
        assertThat(replay.run().missed()).isEmpty();
        return replay.placements().stream().map(each -> each.strike().toString()).toList();
    }

    private static String trace(String text) {
        List<String> lines = new ArrayList<>();
        Replay.Result result = Replay.run(Schedule.parse(text), lines::add);
        assertThat(result.violation()).isNull();
        assertThat(result.missed()).isEmpty();
        return String.join("\n", lines);
    }

    @Test
    void aFaultIsPlacedBeforeEachPacketThatItAffects() {
        assertThat(placements(WRITE, 2))
                .contains(
                        "hold before CREATE2 from c1 to s1",
                        "kill s3 before REQUEST from s1 to s3",
                        "hang-disk s2 before PROPOSAL from s3 to s2",
                        "pause s3 before ACK from s2 to s3",
                        "break before REPLY from s1 to c1",
                        "stop s3")
                .doesNotContain(
                        "kill s2 before REQUEST from s1 to s3",
                        "hang-disk s1 before CREATE2 from c1 to s1");
    }

    @Test
    void aSecondFaultFallsInsideTheElectionThatTheFirstCauses() {
        assertThat(placements(WRITE + "; kill s3 before REQUEST from s1 to s3", 3))
                .contains(
                        "reset s1 before NEWLEADER from s2 to s1",
                        "break before VOTE from s1 to s2",
                        "kill s2 before FOLLOWERINFO from s3 to s2");
    }

    @Test
    void idlePingsAreNoPositions() {
        assertThat(placements("wait 1000", 1)).isNotEmpty().noneMatch(s -> s.contains("before"));
    }

    @Test
    void heldBytesArriveAfterTheirClientHasClosedTheConnection() {
        Schedule late =
                Schedule.parse(WRITE + "; hold before CREATE2 from c1 to s1; c1 connect s2");
        assertThat(Replay.run(late, null).branches()).contains(RareBranch.SESSION_MOVED);
    }

    @Test
    void oneScheduleGivesOneTrace() {
        String text = "seed 5; " + WRITE + "; reset-all before REPLY from s1 to c1";
        assertThat(trace(text)).isEqualTo(trace(text)).contains("s2#1 loses power");
    }

    @Test
    void shrinkingLeavesOnlyWhatIsNeeded() {
        Schedule large =
                Schedule.parse(
                        "with snapshots; seed 3; c2 connect s2; c1 connect s1; c2 set /b &;"
                                + " c1 create /a; hold before CREATE2 from c1 to s1; wait 5;"
                                + " c1 connect s2; heal");
        assertThat(
                        Shrinker.shrink(
                                large,
                                result -> result.branches().contains(RareBranch.SESSION_MOVED)))
                .hasToString(WRITE + "; hold before CREATE2 from c1 to s1; c1 connect s2");
    }
}
