package zabra.server.serving.ensemble;

import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import zabra.network.threads.Work;
import zabra.peer.rehearsal.Rehearsal;
import zabra.server.run.Loggers;

/**
 * Runs one failover in memory, in the background, so that the JVM has loaded that code before a
 * real election. If it fails, the first election is only slower.
 */
public final class FailoverWarmUp {
    private static final Logger LOG = Loggers.of(FailoverWarmUp.class);

    /** Once in a process is enough, however many servers it has. */
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private FailoverWarmUp() {}

    /** Leaves the warm-up out in this process. Most tests have no failover, and end soon. */
    public static void skip() {
        BEGUN.set(true);
    }

    /** Starts the warm-up at the first call. Any thread. */
    static void begin() {
        if (!BEGUN.get() && BEGUN.compareAndSet(false, true)) {
            Work.BACKGROUND.execute(FailoverWarmUp::play);
        }
    }

    private static void play() {
        try {
            Rehearsal.play();
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("Cannot warm up the failover code; the first failover will take longer", e);
        }
    }
}
