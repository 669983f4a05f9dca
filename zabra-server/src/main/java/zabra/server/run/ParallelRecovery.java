package zabra.server.run;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import zabra.network.threads.Work;
import zabra.storage.Recovery;

/**
 * Recovers with two threads: one reads the files, checks and decodes them, and the caller's changes
 * the tree. So a large tree loads faster.
 */
public final class ParallelRecovery {
    /** How many batches the reading thread may be ahead. */
    private static final int STEPS_MAX = 8;

    private final BlockingQueue<Runnable> steps = new ArrayBlockingQueue<>(STEPS_MAX);
    private boolean ended;

    private ParallelRecovery() {}

    /**
     * As {@link Recovery#recover}.
     *
     * @param target called by this thread
     */
    public static Recovery.Recovered recover(Recovery recovery, Recovery.Target target)
            throws IOException {
        return new ParallelRecovery().run(recovery, target);
    }

    private Recovery.Recovered run(Recovery recovery, Recovery.Target target) throws IOException {
        FutureTask<Recovery.Recovered> reading = new FutureTask<>(() -> read(recovery, target));
        Work.RECOVERY.execute(reading);
        try {
            while (!ended) {
                steps.take().run();
            }
            return reading.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            InterruptedIOException told =
                    new InterruptedIOException("interrupted while recovering");
            told.initCause(e);
            throw told;
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                default -> throw new IllegalStateException("recovery failed", e.getCause());
            }
        } finally {
            // After a failure of this thread, the reader would wait for it for ever.
            reading.cancel(true);
        }
    }

    private Recovery.Recovered read(Recovery recovery, Recovery.Target target) throws IOException {
        try {
            RecoveryRelay relay = new RecoveryRelay(target, this::put);
            Recovery.Recovered recovered = recovery.recover(relay);
            relay.settle();
            return recovered;
        } finally {
            put(() -> ended = true);
        }
    }

    private void put(Runnable step) {
        try {
            steps.put(step);
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody waits for the recovery any more", e);
        }
    }
}
