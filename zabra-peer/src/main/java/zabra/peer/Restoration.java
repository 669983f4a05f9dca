package zabra.peer;

import java.util.concurrent.CompletableFuture;
import zabra.consensus.Alone;
import zabra.peer.durable.DurableStep;
import zabra.tree.DataTree;

/**
 * Puts another state in the place of the whole history, on disk, too, in a server that stands
 * alone. Replica thread, but for {@link #begin}.
 */
public final class Restoration {
    private final Replica replica;
    private final Alone consensus;
    private final Requests requests;
    private final Answers answers;
    private final Sessions sessions;
    private final Journal journal;
    private CompletableFuture<Void> running;

    Restoration(
            Replica replica,
            Alone consensus,
            Requests requests,
            Answers answers,
            Sessions sessions,
            Journal journal) {
        this.replica = replica;
        this.consensus = consensus;
        this.requests = requests;
        this.answers = answers;
        this.sessions = sessions;
        this.journal = journal;
    }

    /**
     * Clients are let go, and may come again when it is done. Any thread; one at a time.
     *
     * @param state the replica's from now on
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
        answers.replace(step.tree());
        sessions.matchState();
        consensus.restart(step.zxid());
        requests.serve(Mode.PRIMARY);
        running.complete(null);
    }
}
