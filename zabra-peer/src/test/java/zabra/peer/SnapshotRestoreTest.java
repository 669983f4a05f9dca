package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import zabra.peer.durable.StepResult;
import zabra.protocol.ReplyHeader;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

/** A single server gets another state while it runs. */
final class SnapshotRestoreTest {
    private final PeerHarness harness = new PeerHarness();

    @Test
    void clientsAreDisconnectedUntilTheStateIsOnDiskAndTheHistoryContinuesFromIt() {
        DataTree state = new DataTree(TreeOptions.DEFAULT);
        state.apply(new LoggedTxn(7, 0, 500, 0, new Txn.CreateSession(4_000)), TreeListener.NONE);
        PeerHarness.Client old = harness.connect();
        old.create(1, "/old", "");
        harness.run();

        CompletableFuture<Void> done = harness.peer.replica().restoration().begin(state);
        harness.run();
        assertThat(old.transport.aborted).isTrue();
        assertThat(harness.peer.isServing()).isFalse();
        assertThat(done).isNotDone();

        harness.sync();
        harness.journal.flushed.clear();
        harness.peer
                .replica()
                .performed(harness.journal.steps.getFirst(), new StepResult(true, null));
        harness.run();
        assertThat(done).isCompleted();
        assertThat(harness.peer.replica().lastZxid()).isEqualTo(500);
        assertThat(harness.peer.replica().sessions().tracker().get(old.sessionId)).isNull();
        assertThat(harness.peer.replica().sessions().tracker().get(7)).isNotNull();

        PeerHarness.Client client = harness.connect();
        client.create(1, "/old", "");
        harness.sync();
        assertThat(client.headers()).containsExactly(new ReplyHeader(1, 502, 0));
    }
}
