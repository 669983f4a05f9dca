package zabra.server.config;

import java.time.Duration;

/**
 * Removal of old snapshots and logs.
 *
 * @param retain snapshots kept, at least 3
 * @param interval between two runs, the first at start; 0 for none. See {@link
 *     ServerConfig#isPurgeOff}
 */
public record PurgeConfig(int retain, Duration interval) {
    public static final PurgeConfig DEFAULT = StorageKeys.purge(new Settings());

    /** The interval in hours, rounded up. */
    public int intervalHours() {
        return (int) interval.plusHours(1).minusNanos(1).toHours();
    }
}
