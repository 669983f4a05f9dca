package zabra.server.telemetry.events;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import zabra.network.client.RareLine;
import zabra.peer.limits.Wait;
import zabra.peer.port.Clock;
import zabra.server.run.Loggers;

/** Counts how long the replica waits for each thing, and logs long waits. Any thread. */
public final class WaitLog {
    private static final Logger LOG = Loggers.of(WaitLog.class);
    private static final long LONG_MILLIS = 1_000;

    private final Map<Wait, RareLine> lines = new EnumMap<>(Wait.class);
    private final Map<Wait, LongAdder> sums = new EnumMap<>(Wait.class);
    private final LongAdder givenUp = new LongAdder();

    WaitLog(Clock clock) {
        for (Wait wait : Wait.values()) {
            lines.put(wait, new RareLine(clock::monotonicMillis));
            sums.put(wait, new LongAdder());
        }
    }

    /** The sum of all waits of that kind. */
    public long millis(Wait wait) {
        return sums.get(wait).sum();
    }

    public long snapshotsGivenUp() {
        return givenUp.sum();
    }

    void waited(Wait wait, long millis, long totalMillis) {
        sums.get(wait).add(millis);
        if (totalMillis >= LONG_MILLIS && totalMillis - millis < LONG_MILLIS) {
            lines.get(wait)
                    .write(more ->
                            LOG.warn(
                                    "Writes have waited for {} ms, because {}{}",
                                    totalMillis,
                                    reason(wait),
                                    more));
        }
    }

    private static String reason(Wait wait) {
        return switch (wait) {
            case TREE_LOCK -> "a read or a report used the tree. zabra top shows the clients";
            case EVENTS -> "clients read their watch events too slowly";
            case SNAPSHOT ->
                    "a running snapshot keeps too many old versions of znodes. Give this server"
                            + " more memory";
            case AUDIT -> "the audit log is written too slowly";
            case LOG -> "the disk of the transaction log is too slow";
            case LEARNER -> "another server reads the transactions too slowly";
            case COMMIT -> "earlier writes are not committed yet. Check the disks and the network";
        };
    }

    void snapshotGivenUp(String learner) {
        givenUp.increment();
        LOG.warn(
                "Giving up the snapshot {}: it is too slow, and writes need its memory. Nothing is"
                        + " lost. {}, or give this server more memory",
                learner == null ? "that is being written" : "that is being sent to " + learner,
                learner == null
                        ? "The log grows until a snapshot succeeds. Check the disk of dataDir"
                        : "That server will ask again. Check it and the network");
    }
}
