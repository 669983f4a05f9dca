package zabra.tools.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Says how old a continuous backup is. Thread-safe. */
public final class BackupMetrics {
    private static final String COMPLETE = "#complete ";
    private static final String FAILED = "#failed";

    private final InstantSource clock;
    private final Consumer<String> changes;
    private final AtomicLong failures = new AtomicLong();
    private volatile Instant complete = Instant.EPOCH;

    /** {@code changes} gets a line for each change, which a {@link Supervisor} can apply. */
    public BackupMetrics(InstantSource clock, Consumer<String> changes) {
        this.clock = clock;
        this.changes = changes;
    }

    /** Applies a change of another process. Returns false if the line is none. */
    boolean apply(String line) {
        if (line.equals(FAILED)) {
            failed();
        } else if (line.matches(COMPLETE + "\\d{1,18}")) {
            completeAt(Instant.ofEpochMilli(Long.parseLong(line.substring(COMPLETE.length()))));
        } else {
            return false;
        }
        return true;
    }

    /** The store has everything that the server had applied at this time. */
    void completeAt(Instant time) {
        complete = time;
        changes.accept(COMPLETE + time.toEpochMilli());
    }

    void failed() {
        failures.incrementAndGet();
        changes.accept(FAILED);
    }

    /** In the text format of Prometheus. Before the first success, the age is infinite. */
    String text() {
        Instant time = complete;
        return
"""
# HELP backup_age_seconds The store has all transactions that are older than this.
# TYPE backup_age_seconds gauge
backup_age_seconds %s
# HELP backup_failures_total Attempts to copy that have failed.
# TYPE backup_failures_total counter
backup_failures_total %s
"""
                .formatted(
                        time.equals(Instant.EPOCH)
                                ? "+Inf"
                                : Double.toString(
                                        Duration.between(time, clock.instant()).toMillis()
                                                / 1000.0),
                        failures.get());
    }
}
