package zabra.peer.replica;

import java.util.concurrent.CompletableFuture;
import zabra.consensus.Alone;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.tree.DataTree;

/**
 * Replaces the state and the history of a standalone server, in memory and on disk. Any thread may
 * call {@link #begin}.
 */
public final class SnapshotRestore {
    private final Replica replica;
    private final Alone consensus;
    private final RequestProcessor requests;
    private final Applier applier;
    private final Sessions sessions;
    private final Journal journal;
    private CompletableFuture<Void> running;

    SnapshotRestore(
            Replica replica, Alone consensus, RequestProcessor requests, ReplicaParts parts) {
        this.replica = replica;
        this.consensus = consensus;
        this.requests = requests;
        this.applier = parts.applier();
        this.sessions = parts.sessions();
        this.journal = parts.ports().journal();
    }

    /**
     * Disconnects all clients, and starts the restore. Only one may run at a time.
     *
     * @param state belongs to the replica from now on
     */
    public CompletableFuture<Void> begin(DataTree state) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        replica.execute(() -> {
            requests.stopServing();
            running = done;
            journal.perform(new DurableStep.Install(state.lastZxid(), state, true, false));
        });
        return done;
    }

    /** It is on disk, and nothing waits to be applied any more. */
    void performed(DurableStep.Install step) {
        applier.replace(step.tree());
        sessions.matchState();
        consensus.restart(step.zxid());
        requests.serve(ServingMode.PRIMARY);
        running.complete(null);
    }
}
