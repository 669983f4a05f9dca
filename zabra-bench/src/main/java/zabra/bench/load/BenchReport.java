package zabra.bench.load;

import java.util.Formatter;
import java.util.Locale;
import java.util.Map;
import zabra.client.ConnectString;
import zabra.json.JsonObject;

/** A result as text for a person, and as JSON for a program. */
public final class BenchReport {
    private BenchReport() {}

    /** Several lines, the last one ended. */
    public static String text(BenchResult result) {
        BenchOptions options = result.options();
        Formatter out = new Formatter(Locale.ROOT);
        out.format(
                "%s: %d connections x %d outstanding, %d bytes, %s, %.1f s\n",
                options.requests().workload().word(),
                options.load().connections(),
                options.load().outstanding(),
                options.requests().dataSize(),
                options.load().rate() > 0
                        ? String.format(Locale.ROOT, "%,.0f op/s asked", options.load().rate())
                        : "closed loop",
                result.seconds());
        out.format(
                "  throughput  %,.0f op/s (%,d operations, %,d errors)\n",
                result.operationsPerSecond(), result.all().operations(), result.errorCount());
        out.format("%s\n", latency("latency", result.all()));
        if (result.reads().operations() > 0 && result.writes().operations() > 0) {
            out.format("%s\n", latency("  reads", result.reads()));
            out.format("%s\n", latency("  writes", result.writes()));
        }
        for (BenchResult.ProcessCost cost : result.processes()) {
            out.format(
                    "  process %d  %.2f us CPU per op, %.2f cores, %,d MiB resident\n",
                    cost.pid(),
                    cost.microsPerOperation(),
                    cost.cores(),
                    cost.residentBytes() >> 20);
        }
        out.format(
                "  generator   %.2f cores of %d thread%s, %.1f MB/s received\n",
                result.generatorCores(),
                options.load().threads(),
                options.load().threads() == 1 ? "" : "s",
                result.bytesPerSecond() / 1e6);
        for (Map.Entry<Integer, Long> error : result.errors().entrySet()) {
            out.format(
                    "  error       %,d x %s\n",
                    error.getValue(), LoadErrors.errorName(error.getKey()));
        }
        return out.toString();
    }

    /** One line of percentiles, without an end. */
    public static String latency(String name, LatencySummary latency) {
        return String.format(
                "  %-10s  p50 %s  p90 %s  p99 %s  p99.9 %s  max %s",
                name,
                time(latency.p50Micros()),
                time(latency.p90Micros()),
                time(latency.p99Micros()),
                time(latency.p999Micros()),
                time(latency.maxMicros()));
    }

    /** Microseconds in the unit that suits. */
    static String time(double micros) {
        if (micros < 1000) {
            return String.format(Locale.ROOT, "%.0f us", micros);
        }
        return micros < 1e6
                ? String.format(Locale.ROOT, "%.2f ms", micros / 1e3)
                : String.format(Locale.ROOT, "%.2f s", micros / 1e6);
    }

    /** One line about a second, without an end. */
    public static String progress(Interval interval) {
        if (interval.operations() == 0) {
            return String.format(
                    Locale.ROOT, "%-8s %4.0f s", interval.phase(), interval.atSeconds());
        }
        return String.format(
                Locale.ROOT,
                "%-8s %4.0f s  %,10.0f op/s  p50 %s  p99 %s  max %s",
                interval.phase(),
                interval.atSeconds(),
                interval.rate(),
                time(interval.p50Micros()),
                time(interval.p99Micros()),
                time(interval.maxMicros()));
    }

    /** One object, latencies in microseconds, without an end of line. */
    public static String json(BenchResult result) {
        BenchOptions options = result.options();
        JsonObject out = new JsonObject();
        out.put("workload", options.requests().workload().word());
        out.put("servers", options.target().servers().stream().map(ConnectString::of));
        out.put("connections", options.load().connections());
        out.put("outstanding", options.load().outstanding());
        out.put("threads", options.load().threads());
        out.put("size", options.requests().dataSize());
        out.put("znodes", options.requests().znodes());
        out.put("reads", options.requests().readPercent());
        out.put("rate", options.load().rate());
        out.put("burst", options.load().burst());
        out.put("seconds", result.seconds());
        out.put("operations", result.all().operations());
        out.put("operationsPerSecond", result.operationsPerSecond());
        out.put("errorCount", result.errorCount());
        out.put("errors", result.errors());
        out.put("latencyMicros", json(result.all()));
        out.put("readLatencyMicros", json(result.reads()));
        out.put("writeLatencyMicros", json(result.writes()));
        out.put("generatorCores", result.generatorCores());
        out.put("bytesPerSecond", result.bytesPerSecond());
        out.put("processes", result.processes().stream().map(BenchReport::json));
        out.put("series", result.series().stream().map(BenchReport::json));
        return out.toString();
    }

    private static JsonObject json(BenchResult.ProcessCost cost) {
        return new JsonObject()
                .put("pid", cost.pid())
                .put("cores", cost.cores())
                .put("cpuMicrosPerOperation", cost.microsPerOperation())
                .put("residentBytes", cost.residentBytes());
    }

    private static JsonObject json(Interval interval) {
        return new JsonObject()
                .put("at", interval.atSeconds())
                .put("seconds", interval.seconds())
                .put("operations", interval.operations())
                .put("p50Micros", interval.p50Micros())
                .put("p99Micros", interval.p99Micros())
                .put("maxMicros", interval.maxMicros());
    }

    /** In microseconds. */
    public static JsonObject json(LatencySummary latency) {
        return new JsonObject()
                .put("operations", latency.operations())
                .put("mean", latency.meanMicros())
                .put("p50", latency.p50Micros())
                .put("p90", latency.p90Micros())
                .put("p99", latency.p99Micros())
                .put("p999", latency.p999Micros())
                .put("max", latency.maxMicros());
    }
}
