package zabra.server.telemetry.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import zabra.peer.stats.Distribution;

/**
 * Declares metrics in the order of the reports: name, meaning, type, and how to read the value from
 * a source {@code S}. docs/metrics.md is generated from the declarations. A static initializer
 * fills a table, and then any thread reads it.
 */
public final class MetricTable<S> {
    /** The type in Prometheus. */
    public enum Type {
        COUNTER,
        GAUGE,
        SUMMARY,
        HISTOGRAM
    }

    /**
     * @param own whether ZooKeeper lacks the metric
     */
    public record Declaration(String name, Type type, boolean own, String meaning) {}

    private record Row<S>(
            Supplier<Stream<Declaration>> declared, BiConsumer<S, Consumer<Metric>> read) {}

    private final List<Row<S>> rows = new ArrayList<>();

    /** Begins a metric that ZooKeeper has, too. The meaning is Markdown. */
    public Draft shared(String name, String meaning) {
        return new Draft(name, meaning, false);
    }

    /** Begins a metric that only Zabra has. */
    public Draft own(String name, String meaning) {
        return new Draft(name, meaning, true);
    }

    /** Returns a table for the metrics of a part, which is fetched once for each report. */
    public <P> MetricTable<P> part(Function<S, P> part) {
        return ifPresent(part.andThen(Optional::of));
    }

    /** Returns a table for metrics that are left out while the part is missing. */
    public <P> MetricTable<P> ifPresent(Function<S, Optional<P>> part) {
        MetricTable<P> table = new MetricTable<>();
        rows.add(
                new Row<>(
                        table::declarations,
                        (source, out) ->
                                part.apply(source).ifPresent(one -> table.write(one, out))));
        return table;
    }

    /** Returns a table for metrics that are reported once for each key of the map. */
    public <P> MetricTable<P> byKey(Function<S, Map<String, P>> parts) {
        MetricTable<P> table = new MetricTable<>();
        BiConsumer<S, Consumer<Metric>> read =
                (source, out) -> {
                    for (Map.Entry<String, P> part : parts.apply(source).entrySet()) {
                        table.write(
                                part.getValue(),
                                one -> out.accept(new Metric.Keyed(part.getKey(), one)));
                    }
                };
        rows.add(new Row<>(table::declarations, read));
        return table;
    }

    /** Reads the current values. */
    public void write(S source, Consumer<Metric> out) {
        rows.forEach(row -> row.read().accept(source, out));
    }

    public Stream<Declaration> declarations() {
        return rows.stream().flatMap(row -> row.declared().get());
    }

    /** A metric that still needs its type and its value. Each method adds it to the table. */
    public final class Draft {
        private final String name;
        private final String meaning;
        private final boolean own;

        private Draft(String name, String meaning, boolean own) {
            this.name = name;
            this.meaning = meaning;
            this.own = own;
        }

        public void count(ToLongFunction<S> value) {
            add(Type.COUNTER, s -> new Metric.Count(name, value.applyAsLong(s)));
        }

        public void gauge(ToLongFunction<S> value) {
            add(Type.GAUGE, s -> new Metric.Gauge(name, value.applyAsLong(s)));
        }

        /** A gauge that is 1 or 0. */
        public void flag(Predicate<S> value) {
            gauge(s -> value.test(s) ? 1 : 0);
        }

        public void decimal(ToDoubleFunction<S> value) {
            add(Type.GAUGE, s -> new Metric.Decimal(name, value.applyAsDouble(s)));
        }

        public void summary(Function<S, Distribution> values) {
            add(Type.SUMMARY, s -> Metric.Summary.of(name, values.apply(s)));
        }

        /** A summary that the function builds from the name and the source. */
        public void summaryOf(BiFunction<String, S, Metric> build) {
            add(Type.SUMMARY, s -> build.apply(name, s));
        }

        /** A summary in milliseconds, with percentiles. */
        public void percentiles(Function<S, Distribution> micros) {
            add(Type.SUMMARY, s -> Metric.Percentiles.ofMicros(name, micros.apply(s)));
        }

        public void labelled(Function<S, List<Map<String, String>>> series) {
            add(Type.GAUGE, s -> new Metric.Labelled(name, series.apply(s)));
        }

        public void histogram(String label, Function<S, Map<String, Distribution>> micros) {
            add(Type.HISTOGRAM, s -> new Metric.Histogram(name, meaning, label, micros.apply(s)));
        }

        private void add(Type type, Function<S, Metric> read) {
            Declaration declared = new Declaration(name, type, own, meaning);
            rows.add(new Row<>(() -> Stream.of(declared), (s, out) -> out.accept(read.apply(s))));
        }
    }
}
