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
    private final ServingState serving;
    private final StateTransfer transfer;
    private final Applier applier;
    private final Journal journal;
    private CompletableFuture<Void> running;

    SnapshotRestore(Replica replica, Alone consensus, ReplicaParts parts) {
        this.replica = replica;
        this.consensus = consensus;
        this.serving = parts.serving();
        this.transfer = new StateTransfer(parts);
        this.applier = parts.applier();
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
            serving.on(ServingEvent.STOP);
            running = done;
            journal.perform(new DurableStep.Install(state.lastZxid(), state, true, false));
        });
        return done;
    }

    /** The state is on disk. */
    void performed(DurableStep.Install step) {
        // What was proposed before is on disk by now, and may have to be applied first.
        applier.applyAll();
        transfer.replaceTree(step.tree());
        consensus.restart(step.zxid());
        serving.on(ServingEvent.LEAD);
        running.complete(null);
    }
}
