package zabra.server.views.admin;

import java.util.concurrent.atomic.LongAdder;
import zabra.server.run.Durations;

/**
 * Counts the snapshots and restores of the admin server that failed or came too soon, and times the
 * restores.
 */
public record AdminCounts(
        LongAdder snapshotsLimited,
        LongAdder restoreErrors,
        LongAdder restoresLimited,
        Durations restores) {
    public AdminCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new Durations());
    }
}
