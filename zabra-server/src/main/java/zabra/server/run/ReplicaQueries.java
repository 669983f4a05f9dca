package zabra.server.run;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import zabra.peer.replica.Replica;

/** Asks for data that only the replica thread may read. Any other thread. */
public final class ReplicaQueries {
    private static final long ANSWER_SECONDS = 5;

    private final Replica replica;

    public ReplicaQueries(Replica replica) {
        this.replica = replica;
    }

    /** Runs the query on the replica thread, and waits. */
    public <T> T ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        replica.execute(() -> {
            try {
                answer.complete(question.get());
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        try {
            return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the replica gave no answer", e);
        }
    }
}
