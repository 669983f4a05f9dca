package zabra.server.telemetry.events;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import zabra.peer.port.Clock;

/**
 * Detects that the replica did not run for seconds. Other servers and clients may have given up on
 * it meanwhile. Replica thread only.
 */
final class StallDetector {
    /** The longest normal gap between ticks, which are due every second. */
    private static final long NORMAL_MILLIS = 3_000;

    /** The JDK searches all its beans for this list, which is too slow for each tick. */
    private static final List<GarbageCollectorMXBean> COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans();

    private final Clock clock;
    private final LongSupplier collectionMillis;
    private boolean ticked;
    private long lastMillis;
    private long lastWallMillis;
    private long lastCollectionMillis;

    /**
     * @param collectionMillis how long garbage collections took so far
     */
    StallDetector(Clock clock, LongSupplier collectionMillis) {
        this.clock = clock;
        this.collectionMillis = collectionMillis;
    }

    /** For all collectors of this process. */
    static long collectionMillis() {
        long millis = 0;
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            millis += collector.getCollectionTime();
        }
        return millis;
    }

    /** Call it once a second. Returns a warning if the call is very late. */
    Optional<String> tick() {
        long now = clock.monotonicMillis();
        long collected = collectionMillis.getAsLong();
        long millis = ticked ? now - lastMillis : 0;
        long collecting = Math.min(millis, collected - lastCollectionMillis);
        // The monotonic clock stops while the machine is suspended.
        long wall = clock.wallMillis();
        long jumpMillis = ticked ? wall - lastWallMillis - millis : 0;
        lastWallMillis = wall;
        ticked = true;
        lastMillis = now;
        lastCollectionMillis = collected;
        if (millis <= NORMAL_MILLIS && jumpMillis > NORMAL_MILLIS) {
            return Optional.of(
                    "The wall clock jumped forward by "
                            + seconds(jumpMillis)
                            + " s. Either the machine was suspended and this server stood still,"
                            + " or somebody has set the clock.");
        }
        return millis <= NORMAL_MILLIS
                ? Optional.empty()
                : Optional.of(
                        "This server stood still for "
                                + seconds(millis)
                                + " s, "
                                + seconds(collecting)
                                + " s of them in garbage collections. If that is not why: was the"
                                + " process or the machine suspended, swapped out, or without"
                                + " CPU?");
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f", millis / 1000.0);
    }
}
