package zabra.server.views.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Gives each important thread an empty task, and checks whether it runs it. Any thread. Callers at
 * the same time share one check, so frequent questions do not fill the memory of a server that
 * hangs.
 */
public final class Liveness {
    private final Map<String, Executor> loops;
    private final LongSupplier diskBusyMillis;
    private final long timeoutMillis;
    private final long diskTimeoutMillis;
    private CompletableFuture<List<String>> current;

    /**
     * @param loops by their names; each runs tasks one after the other
     * @param diskBusyMillis how long the current disk batch has taken; 0 if idle
     * @param timeoutMillis the timeout for a loop to run a task
     * @param diskTimeoutMillis the timeout for one disk batch
     */
    public Liveness(
            Map<String, Executor> loops,
            LongSupplier diskBusyMillis,
            long timeoutMillis,
            long diskTimeoutMillis) {
        this.loops = new LinkedHashMap<>(loops);
        this.diskBusyMillis = diskBusyMillis;
        this.timeoutMillis = timeoutMillis;
        this.diskTimeoutMillis = diskTimeoutMillis;
    }

    /** Describes each part that hangs; empty if none does. Blocks. */
    public List<String> hanging() {
        CompletableFuture<List<String>> answer;
        boolean first;
        synchronized (this) {
            first = current == null;
            if (first) {
                current = new CompletableFuture<>();
            }
            answer = current;
        }
        if (first) {
            try {
                answer.complete(check());
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e);
                throw e;
            } finally {
                synchronized (this) {
                    current = null;
                }
            }
        }
        return answer.join();
    }

    private List<String> check() {
        Map<String, CompletableFuture<Void>> answers = new LinkedHashMap<>();
        loops.forEach(
                (name, loop) -> answers.put(name, CompletableFuture.runAsync(() -> {}, loop)));
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        List<String> hanging = new ArrayList<>();
        answers.forEach((name, answer) -> {
            if (!comesBy(deadline, answer)) {
                hanging.add(name + " has not answered for " + timeoutMillis + " ms");
            }
        });
        long busy = diskBusyMillis.getAsLong();
        if (busy > diskTimeoutMillis) {
            hanging.add("the disk has been busy with one batch for " + busy + " ms");
        }
        return hanging;
    }

    private static boolean comesBy(long deadline, CompletableFuture<Void> answer) {
        try {
            answer.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("asking whether a loop is alive", e);
        }
    }
}
