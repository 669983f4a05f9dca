package zabra.server.selfcheck.metrics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import zabra.network.timer.PeriodicTask;
import zabra.peer.port.Clock;
import zabra.peer.stats.Distribution;
import zabra.protocol.Zxid;
import zabra.server.telemetry.status.ServerStatus;

/**
 * The last five minutes of this server, for the charts of all consoles. One thread samples; any
 * thread reads.
 */
public final class ChartSamples implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private static final int SAMPLES_MAX = 150;

    private record Totals(long millis, long requests, long zxid, long writes, double writeMillis) {}

    private final ServerStatus status;
    private final Distribution writes;
    private final Clock clock;
    private final PeriodicTask timer = new PeriodicTask("zabra-charts");
    private final Queue<Map<String, Number>> samples = new ArrayDeque<>();

    /** Null before the first sample, and after a time without a quorum. */
    private Totals last;

    /**
     * @param writes the latency of writes, in microseconds
     */
    public ChartSamples(ServerStatus status, Distribution writes, Clock clock) {
        this.writes = writes;
        this.status = status;
        this.clock = clock;
    }

    public void start() {
        timer.start(PERIOD, this::take);
    }

    @Override
    public void close() {
        timer.close();
    }

    public synchronized List<Map<String, Number>> all() {
        return List.copyOf(samples);
    }

    private synchronized void add(Map<String, Number> sample) {
        if (samples.size() == SAMPLES_MAX) {
            samples.remove();
        }
        samples.add(sample);
    }

    /** Adds a sample. It has no value for what was not measured. */
    private void take() {
        Totals now = status.isServing() ? totals() : null;
        Map<String, Number> sample = new LinkedHashMap<>();
        sample.put("time", clock.wallMillis());
        sample.put("connections", status.connectionCount());
        if (now != null && last != null && now.millis > last.millis) {
            double seconds = (now.millis - last.millis) / 1000.0;
            // An operator can reset the counters.
            if (now.requests >= last.requests) {
                sample.put("requests", (now.requests - last.requests) / seconds);
            }
            if (Zxid.epoch(now.zxid) == Zxid.epoch(last.zxid) && now.zxid >= last.zxid) {
                sample.put("transactions", (now.zxid - last.zxid) / seconds);
            }
            if (now.writes > last.writes && now.writeMillis >= last.writeMillis) {
                sample.put(
                        "writeMillis",
                        (now.writeMillis - last.writeMillis) / (now.writes - last.writes));
            }
        }
        last = now;
        add(sample);
    }

    private Totals totals() {
        return new Totals(
                clock.monotonicMillis(),
                status.packetsReceived(),
                status.lastZxid(),
                writes.count(),
                writes.total() / 1000.0);
    }
}
