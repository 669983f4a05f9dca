package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.z;

import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Roster;

/** The last checks against bugs of the phases, and the memory of the window. */
final class HistoryTest {
    private final Recorder effects = new Recorder(1, new ZabState(0, 0, 0, 0));
    private final History history =
            new History(
                    new ZabOptions(
                            1,
                            effects.membership,
                            ZabOptions.Reconfig.OFF,
                            new ZabOptions.Timing(1_000, 10, 5, 200, 0),
                            new ZabOptions.Sync(0, 0, 0, false),
                            ZabOptions.COUNTER_MAX),
                    new ZabState(z(1, 2), z(1, 2), 2, 1),
                    Roster.fixed(1, effects.membership),
                    effects);

    @Test
    void nothingCommittedIsRemoved() {
        history.commit(z(1, 2));
        assertThatIllegalStateException().isThrownBy(() -> history.truncate(z(1, 1)));
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        history.install(null, z(1, 1), true, ReplicaQuestions.Comparison.UNKNOWN));
        assertThat(effects.asked()).isEmpty();
    }

    @Test
    void noEpochIsAcceptedTwice() {
        assertThatIllegalStateException().isThrownBy(() -> history.storeAcceptedEpoch(2));
    }

    @Test
    void theCurrentEpochStaysBetweenItselfAndTheAcceptedOne() {
        assertThatIllegalStateException().isThrownBy(() -> history.storeCurrentEpoch(0));
        assertThatIllegalStateException().isThrownBy(() -> history.storeCurrentEpoch(3));
        history.storeCurrentEpoch(1);
        history.storeCurrentEpoch(2);
        assertThat(effects.asked()).containsExactly("current epoch 1", "current epoch 2");
    }

    @Test
    void aTransactionLeavesTheWindowWhenItIsDurableAndDelivered() {
        for (int counter = 3; counter <= 5; counter++) {
            history.append(txn(1, counter));
        }
        history.deliver(z(1, 3));
        assertThat(history.window().floor()).isEqualTo(z(1, 2));
        history.durable(z(1, 5));
        assertThat(history.window().floor()).isEqualTo(z(1, 3));
        history.deliverEarly(z(1, 4));
        assertThat(history.window().floor()).isEqualTo(z(1, 4));
        history.deliver(z(1, 5));
        assertThat(history.window().heapBytes()).isZero();
    }
}
