package zabra.server.telemetry.events;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import zabra.peer.stats.Distribution;
import zabra.server.config.PauseConfig;
import zabra.server.run.Loggers;

/** Measures pauses of the JVM: a thread sleeps repeatedly, and records how late it wakes up. */
final class PauseMonitor implements AutoCloseable {
    private static final Logger LOG = Loggers.of(PauseMonitor.class);

    private final PauseConfig config;
    private final LongSupplier collectionMillis;
    private final Distribution pauses = new Distribution();
    private final Thread thread = new Thread(this::run, "zabra-pauses");

    /**
     * @param collectionMillis how long garbage collections took so far
     */
    PauseMonitor(PauseConfig config, LongSupplier collectionMillis) {
        this.config = config;
        this.collectionMillis = collectionMillis;
        thread.setDaemon(true);
    }

    /** Starts the thread if enabled. */
    void start() {
        if (config.watched()) {
            thread.start();
        }
    }

    private void run() {
        try {
            while (true) {
                long collected = collectionMillis.getAsLong();
                long start = System.nanoTime();
                Thread.sleep(config.sleepMillis());
                long nanos = System.nanoTime() - start;
                long slept = TimeUnit.MILLISECONDS.toNanos(config.sleepMillis());
                seen(Math.max(0, nanos - slept) / 1000, collectionMillis.getAsLong() - collected);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Records a pause, and logs a long one. */
    void seen(long micros, long collecting) {
        pauses.add(micros);
        long millis = micros / 1000;
        String line = "The JVM stood still for {} ms, {} ms of them in garbage collections";
        if (millis > config.warnMillis()) {
            LOG.warn(line, millis, collecting);
        } else if (millis > config.infoMillis()) {
            LOG.info(line, millis, collecting);
        }
    }

    /** In microseconds; empty if the monitor is off. */
    Distribution pauses() {
        return pauses;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
