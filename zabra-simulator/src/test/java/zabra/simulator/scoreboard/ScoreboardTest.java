package zabra.simulator.scoreboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bounds that a change of a rule must keep. All times are simulated. */
@Tag("slow")
final class ScoreboardTest {
    private final Scoreboard board = new Scoreboard();

    private void run(Group group, int incidents, Timing timing) {
        LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> Family.of(seed).group() == group)
                .limit(incidents)
                .mapToObj(seed -> Incident.run(seed, timing, null))
                .forEach(score -> {
                    assertThat(score.broken()).as(score.text()).isEmpty();
                    board.add(score);
                });
    }

    private void assertAtMost(Figure figure, long bound) {
        assertThat(board.figure(figure, Timing.FAST_FAILOVER).orElseThrow())
                .as("%s%n%s%n", figure, board.table())
                .isLessThanOrEqualTo(bound);
    }

    @Test
    void lastingFaultsStopTheWritesBriefly() {
        run(Group.LASTING, 700, Timing.FAST_FAILOVER);

        assertAtMost(Figure.LASTING_99_MILLIS, 5_000);
        assertAtMost(Figure.LASTING_LONGEST_MILLIS, 20_000);
        assertAtMost(Figure.LASTING_OVER_5S, 6);
        assertAtMost(Figure.LASTING_BYSTANDERS, 40);
        assertAtMost(Figure.LASTING_EXPIRED, 0);
    }

    @Test
    void recurringFaultsLetServersJoinAndSessionsEnd() {
        run(Group.RECURRING, 60, Timing.FAST_FAILOVER);

        assertAtMost(Figure.RECURRING_MOST_ELECTIONS, 3);
        assertAtMost(Figure.RECURRING_BYSTANDERS, 0);
        assertAtMost(Figure.RECURRING_JOIN_MILLIS, 45_000);
        assertAtMost(Figure.RECURRING_NEW_SERVER_MILLIS, Score.NEVER - 1);
        assertAtMost(Figure.RECURRING_SESSIONS_LEFT, 0);
    }

    @Test
    void zooKeepersTimingSitsTheRecurringFaultsOut() {
        run(Group.RECURRING, 20, Timing.ZOOKEEPER);

        assertThat(board.figure(Figure.RECURRING_ELECTIONS, Timing.ZOOKEEPER)).hasValue(0);
    }

    @Test
    void slowLinksAndDisksCostLittleMoreThanWithZooKeepersTiming() {
        run(Group.SLOW, 30, Timing.FAST_FAILOVER);
        run(Group.SLOW, 30, Timing.ZOOKEEPER);

        long longest = board.figure(Figure.SLOW_LONGEST_MILLIS, Timing.ZOOKEEPER).orElseThrow();
        assertAtMost(Figure.SLOW_LONGEST_MILLIS, longest * 5 / 4);
    }

    @Test
    void aSeedRepeatsItsIncident() {
        assertThat(Incident.run(4, Timing.FAST_FAILOVER, null))
                .isEqualTo(Incident.run(4, Timing.FAST_FAILOVER, null));
    }
}
