package zabra.server.words;

import java.util.Map;
import zabra.peer.stats.Distribution;

/** One measured thing, by its base name, {@code fsynctime} for one. */
public sealed interface Metric {
    String name();

    /** Tells it as single numbers, each with a key: {@code avg_fsynctime} for one. */
    void tell(Readings.Form form);

    /** The same under another name. */
    Metric named(String other);

    /** A whole number that only grows. */
    record Count(String name, long value) implements Metric {
        @Override
        public void tell(Readings.Form form) {
            form.whole(name, value);
        }

        @Override
        public Metric named(String other) {
            return new Count(other, value);
        }
    }

    /** A whole number that is read now, and falls, too. */
    record Gauge(String name, long value) implements Metric {
        @Override
        public void tell(Readings.Form form) {
            form.whole(name, value);
        }

        @Override
        public Metric named(String other) {
            return new Gauge(other, value);
        }
    }

    /** A decimal that is read now. */
    record Decimal(String name, double value) implements Metric {
        @Override
        public void tell(Readings.Form form) {
            form.decimal(name, value);
        }

        @Override
        public Metric named(String other) {
            return new Decimal(other, value);
        }
    }

    /**
     * What many values come to; all 0 before the first.
     *
     * @param median NaN where it is not known
     */
    record Summary(
            String name, double average, long min, long max, long count, long sum, double median)
            implements Metric {
        /** Without a median. */
        public Summary(String name, double average, long min, long max, long count, long sum) {
            this(name, average, min, max, count, sum, Double.NaN);
        }

        /** Of a distribution in the same unit. */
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

        /** Both together, of the same thing. */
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
        public void tell(Readings.Form form) {
            form.decimal("avg_" + name, average);
            form.whole("min_" + name, min);
            form.whole("max_" + name, max);
            form.whole("cnt_" + name, count);
            form.whole("sum_" + name, sum);
        }

        @Override
        public Metric named(String other) {
            return new Summary(other, average, min, max, count, sum, median);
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
        public void tell(Readings.Form form) {
            summary.tell(form);
            form.whole("p50_" + name(), p50);
            form.whole("p95_" + name(), p95);
            form.whole("p99_" + name(), p99);
            form.whole("p999_" + name(), p999);
        }

        @Override
        public Metric named(String other) {
            return new Percentiles((Summary) summary.named(other), p50, p90, p95, p99, p999);
        }
    }

    /** One of several of the same name: {@code zk_3_learner_lag} and {@code zk_5_learner_lag}. */
    record Keyed(String key, Metric metric) implements Metric {
        @Override
        public String name() {
            return metric.name();
        }

        /** A key may be a znode's name: whatever would end a name or a line is not told. */
        @Override
        public void tell(Readings.Form form) {
            metric.named(plainKey() + "_" + name()).tell(form);
        }

        String plainKey() {
            return key.replaceAll("[\\p{Z}\\p{C}]", "_");
        }

        @Override
        public Metric named(String other) {
            return new Keyed(key, metric.named(other));
        }
    }

    /**
     * How long something took, by kind, in buckets that can be added up over servers. Too much for
     * single numbers: only {@code /metrics} has it.
     *
     * @param help what it is, for people
     * @param label the name of what the kinds are kinds of
     * @param micros by kind
     */
    record Histogram(String name, String help, String label, Map<String, Distribution> micros)
            implements Metric {
        @Override
        public void tell(Readings.Form form) {
            // Nothing.
        }

        @Override
        public Metric named(String other) {
            return new Histogram(other, help, label, micros);
        }
    }
}
