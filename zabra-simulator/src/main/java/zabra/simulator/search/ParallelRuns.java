package zabra.simulator.search;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs independent simulations on several threads. The caller gets the results in the order of the
 * inputs, so nothing that it sees depends on the number of threads.
 */
public final class ParallelRuns {
    /** So many runs for each thread may be ahead of one that takes long. */
    private static final int AHEAD = 16;

    private ParallelRuns() {}

    /**
     * @param threads with 1, all runs on the calling thread
     * @param goOn gets each result on the calling thread, and returns false to end early
     */
    public static <I, R> void run(
            int threads, Iterator<I> inputs, Function<I, R> simulation, Predicate<R> goOn) {
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            int startedMax = threads == 1 ? 1 : threads * AHEAD;
            ArrayDeque<CompletableFuture<R>> started = new ArrayDeque<>();
            try {
                do {
                    while (started.size() < startedMax && inputs.hasNext()) {
                        I input = inputs.next();
                        started.add(
                                CompletableFuture.supplyAsync(
                                        () -> simulation.apply(input),
                                        threads == 1 ? Runnable::run : pool));
                    }
                } while (!started.isEmpty() && goOn.test(result(started.remove())));
            } finally {
                pool.shutdownNow();
            }
        }
    }

    private static <R> R result(CompletableFuture<R> run) {
        try {
            return run.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                default -> throw e;
            }
        }
    }
}
