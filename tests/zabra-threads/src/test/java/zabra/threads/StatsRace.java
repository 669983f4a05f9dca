package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongSupplier;
import zabra.peer.stats.ConnectionStats;
import zabra.peer.stats.Distribution;
import zabra.peer.stats.LaneStats;

/**
 * An operator reads a statistic while its thread adds the first value after a reset. The operator
 * sees that value or none, and never the marker of an empty minimum.
 */
final class StatsRace implements Race {
    private static final int VALUE = 7;

    private final Runnable add;
    private final Runnable reset;
    private final LongSupplier read;
    private long seen;

    private StatsRace(Runnable add, Runnable reset, LongSupplier read) {
        this.add = add;
        this.reset = reset;
        this.read = read;
        add.run();
    }

    static StatsRace ofDistribution() {
        Distribution values = new Distribution();
        return new StatsRace(() -> values.add(VALUE), values::requestReset, values::min);
    }

    static StatsRace ofLane() {
        LaneStats lane = new LaneStats();
        return new StatsRace(
                () -> lane.countSent(VALUE), lane::resetReplySizes, lane::replyBytesMin);
    }

    static StatsRace ofConnection() {
        ConnectionStats stats = new ConnectionStats(0, false);
        return new StatsRace(
                () -> {
                    stats.onReceived();
                    stats.onSent(1, VALUE, 1);
                },
                stats::requestReset,
                () -> Math.max(stats.minLatency(), stats.averageLatency()));
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(Distribution.class, LaneStats.class, ConnectionStats.class);
    }

    @Override
    public List<Runnable> threads() {
        return List.of(
                () -> {
                    reset.run();
                    add.run();
                },
                () -> seen = read.getAsLong());
    }

    @Override
    public void check() {
        assertThat(seen).as("the statistic").isBetween(-1L, (long) VALUE);
    }
}
