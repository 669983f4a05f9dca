package zabra.server.telemetry.status;

import java.util.List;
import java.util.Map;
import zabra.peer.stats.Distribution;

/** One metric with its current value, such as {@code fsynctime}. */
public sealed interface Metric {
    String name();

    /** Writes it as single numbers under that name, such as {@code avg_fsynctime}. */
    void write(MetricList.Sink sink, String as);

    default void write(MetricList.Sink sink) {
        write(sink, name());
    }

    /** A whole number that only grows. */
    record Count(String name, long value) implements Metric {
        @Override
        public void write(MetricList.Sink sink, String as) {
            sink.whole(as, value);
        }
    }

    /** An integer that can rise and fall. */
    record Gauge(String name, long value) implements Metric {
        @Override
        public void write(MetricList.Sink sink, String as) {
            sink.whole(as, value);
        }
    }

    /** A decimal that can rise and fall. */
    record Decimal(String name, double value) implements Metric {
        @Override
        public void write(MetricList.Sink sink, String as) {
            sink.decimal(as, value);
        }
    }

    /**
     * Statistics of a series of values; all 0 if it is empty.
     *
     * @param median NaN if it is not known
     */
    record Summary(
            String name, double average, long min, long max, long count, long sum, double median)
            implements Metric {
        /** Without a median. */
        public Summary(String name, double average, long min, long max, long count, long sum) {
            this(name, average, min, max, count, sum, Double.NaN);
        }

        /** Summarizes a distribution in its own unit. */
        public static Summary of(String name, Distribution values) {
            return new Summary(
                    name,
                    values.average(),
                    values.min(),
                    values.max(),
                    values.count(),
                    values.total(),
                    values.percentile(0.5));
        }

        /** Merges two summaries of one metric. */
        public Summary plus(Summary other) {
            long all = count + other.count;
            return new Summary(
                    name,
                    all == 0 ? 0 : (double) (sum + other.sum) / all,
                    Math.min(min, other.min),
                    Math.max(max, other.max),
                    all,
                    sum + other.sum);
        }

        @Override
        public void write(MetricList.Sink sink, String as) {
            sink.decimal("avg_" + as, average);
            sink.whole("min_" + as, min);
            sink.whole("max_" + as, max);
            sink.whole("cnt_" + as, count);
            sink.whole("sum_" + as, sum);
        }
    }

    /** A summary with percentiles. */
    record Percentiles(Summary summary, long p50, long p90, long p95, long p99, long p999)
            implements Metric {
        private static final int MICROS = 1000;

        /** In milliseconds, of a distribution in microseconds. */
        public static Percentiles ofMicros(String name, Distribution micros) {
            return new Percentiles(
                    new Summary(
                            name,
                            micros.average() / MICROS,
                            micros.min() / MICROS,
                            micros.max() / MICROS,
                            micros.count(),
                            micros.total() / MICROS),
                    micros.percentile(0.5) / MICROS,
                    micros.percentile(0.9) / MICROS,
                    micros.percentile(0.95) / MICROS,
                    micros.percentile(0.99) / MICROS,
                    micros.percentile(0.999) / MICROS);
        }

        @Override
        public String name() {
            return summary.name();
        }

        @Override
        public void write(MetricList.Sink sink, String as) {
            summary.write(sink, as);
            sink.whole("p50_" + as, p50);
            sink.whole("p95_" + as, p95);
            sink.whole("p99_" + as, p99);
            sink.whole("p999_" + as, p999);
        }
    }

    /** A metric with a key, as in {@code zk_3_learner_lag} and {@code zk_5_learner_lag}. */
    record Keyed(String key, Metric metric) implements Metric {
        @Override
        public String name() {
            return metric.name();
        }

        /** A key may be a znode name, so spaces and control characters are replaced. */
        @Override
        public void write(MetricList.Sink sink, String as) {
            metric.write(sink, plainKey() + "_" + as);
        }

        public String plainKey() {
            return key.replaceAll("[\\p{Z}\\p{C}]", "_");
        }
    }

    /** A series of value 1 for each set of labels. Only {@code /metrics} reports it. */
    record Labelled(String name, List<Map<String, String>> series) implements Metric {
        @Override
        public void write(MetricList.Sink sink, String as) {
            // Nothing.
        }
    }

    /**
     * Durations by label value, in buckets that can be summed across servers. Only {@code /metrics}
     * reports it.
     *
     * @param help its description
     * @param label the name of the label
     * @param micros by label value
     */
    record Histogram(String name, String help, String label, Map<String, Distribution> micros)
            implements Metric {
        @Override
        public void write(MetricList.Sink sink, String as) {
            // Nothing.
        }
    }
}
