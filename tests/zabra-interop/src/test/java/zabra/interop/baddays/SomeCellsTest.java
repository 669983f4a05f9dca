package zabra.interop.baddays;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.ensemble.NamespaceNetwork;

/**
 * Two short cells with both products. Only what does not depend on the machine's speed is asserted.
 */
@Tag("alone")
final class SomeCellsTest {
    @TempDir Path directory;

    @Test
    void bothProductsRecoverAndKeepTheSessionsOfHealthyServers() throws Exception {
        assumeTrue(NamespaceNetwork.isPossible(), "needs root");
        Set<State> states = Set.of(State.BUSY, State.NEW, State.OPEN, State.SMALL, State.LONG);
        try (Supplies supplies = new Supplies(directory.resolve("supplies"));
                Lane lane = new Lane(directory, supplies)) {
            for (Cell cell :
                    List.of(
                            new Cell(Harm.PAUSE, Role.FOLLOWER, states),
                            new Cell(Harm.KILL, Role.OBSERVER, states))) {
                Attempt attempt = lane.run(cell, Optional.empty());

                for (Outcome outcome : List.of(attempt.zookeeper(), attempt.zabra())) {
                    assertThat(outcome.recovered()).as("%s: %s", cell.title(), attempt).isTrue();
                    assertThat(Measure.SESSIONS.of(outcome, false)).as("%s", attempt).isZero();
                    if (cell.harm() == Harm.KILL) {
                        assertThat(Measure.LATCHES.of(outcome, true))
                                .as("%s", attempt)
                                .isPositive();
                    }
                }
            }
        }
    }
}
