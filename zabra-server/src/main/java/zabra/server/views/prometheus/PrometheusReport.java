package zabra.server.views.prometheus;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import zabra.peer.stats.Distribution;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.MetricList;
import zabra.server.telemetry.status.MetricTable;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/**
 * Formats the metrics of {@code mntr} for Prometheus, under ZooKeeper's names without a prefix. It
 * adds the role as numbers that rules can sum: {@code is_leader}, {@code is_serving}.
 */
public final class PrometheusReport implements MetricList.Sink {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    /** The metrics that only this page has. */
    public static final MetricTable<ServerStatus> TABLE = new MetricTable<>();

    static {
        TABLE.own("is_serving", "1 if the server serves reads and writes, else 0")
                .flag(s -> s.isServing() && !s.isReadOnly());
        TABLE.own("is_leader", "1 on the leader, else 0")
                .flag(s -> s.member().flatMap(QuorumStatus::leader).isPresent());
        TABLE.own(
                        "finding",
                        "1 for each open [finding](monitoring.md#metrics-and-alerts), with its `id`"
                                + " and `severity`")
                .labelled(s ->
                        s.findings().entrySet().stream()
                                .map(open ->
                                        Map.of("id", open.getKey(), "severity", open.getValue()))
                                .toList());
        TABLE.ifPresent(s -> ifKnown(s.dataDirBytes()))
                .own("dirs_datadir_bytes", "the size of the snapshots' directory")
                .gauge(Long::longValue);
        TABLE.ifPresent(s -> ifKnown(s.logDirBytes()))
                .own("dirs_logdir_bytes", "the size of the log's directory")
                .gauge(Long::longValue);
    }

    /** Bounds of buckets, in microseconds. */
    private static final long[] BOUNDS = {
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        10_000_000
    };

    private static final double MICROS = 1e6;
    private static final Pattern GAUGE = Pattern.compile("(?m)^(# TYPE (\\S+)) gauge$");

    private final Map<String, GaugeSnapshot.Builder> gauges = new TreeMap<>();
    private final Map<String, SummarySnapshot.Builder> summaries = new TreeMap<>();
    private final List<MetricSnapshot> others = new ArrayList<>();

    /** Names of counters. */
    private final Set<String> counters = new HashSet<>();

    private PrometheusReport() {}

    /** All metrics that are available at the moment. */
    public static String metrics(ServerStatus status) {
        PrometheusReport report = new PrometheusReport();
        TABLE.write(status, report::metric);
        MetricList.write(status, report);
        JvmMetrics.write(report);
        return report.text();
    }

    private static Optional<Long> ifKnown(long bytes) {
        return bytes < 0 ? Optional.empty() : Optional.of(bytes);
    }

    /**
     * The library appends {@code _total} to counter names, unlike ZooKeeper. So counters are
     * written as gauges, and their type is corrected afterwards.
     */
    private String text() {
        List<MetricSnapshot> all = new ArrayList<>(others);
        gauges.values().forEach(gauge -> all.add(gauge.build()));
        summaries.values().forEach(summary -> all.add(summary.build()));
        ByteArrayOutputStream out = new ByteArrayOutputStream(64_000);
        try {
            PrometheusTextFormatWriter.create().write(out, new MetricSnapshots(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return GAUGE.matcher(out.toString(StandardCharsets.UTF_8))
                .replaceAll(line ->
                        counters.contains(line.group(2)) ? line.group(1) + " counter" : "$0");
    }

    @Override
    public void whole(String name, long value) {
        gauge(name, Labels.EMPTY, value);
    }

    @Override
    public void decimal(String name, double value) {
        gauge(name, Labels.EMPTY, value);
    }

    void gauge(String name, Labels labels, Number value) {
        gauges.computeIfAbsent(name, _ -> GaugeSnapshot.builder().name(name).help(name))
                .dataPoint(
                        GaugeDataPointSnapshot.builder()
                                .labels(labels)
                                .value(value.doubleValue())
                                .build());
    }

    void counter(String name, Labels labels, Number value) {
        counters.add(name);
        gauge(name, labels, value);
    }

    void summary(String name, Labels labels, Quantiles quantiles, long count, Number sum) {
        summaries
                .computeIfAbsent(name, _ -> SummarySnapshot.builder().name(name).help(name))
                .dataPoint(
                        SummaryDataPointSnapshot.builder()
                                .labels(labels)
                                .quantiles(quantiles)
                                .count(count)
                                .sum(sum.doubleValue())
                                .build());
    }

    @Override
    public void metric(Metric metric) {
        metric(metric, Labels.EMPTY);
    }

    private void metric(Metric metric, Labels labels) {
        switch (metric) {
            case Metric.Count(String name, long value) -> counter(name, labels, value);
            case Metric.Gauge(String name, long value) -> gauge(name, labels, value);
            case Metric.Decimal(String name, double value) -> gauge(name, labels, value);
            case Metric.Summary summary ->
                    summary(
                            summary.name(),
                            labels,
                            Double.isNaN(summary.median())
                                    ? Quantiles.EMPTY
                                    : Quantiles.of(new Quantile(0.5, summary.median())),
                            summary.count(),
                            summary.sum());
            case Metric.Percentiles all ->
                    summary(
                            all.name(),
                            labels,
                            Quantiles.builder()
                                    .quantile(0.5, (double) all.p50())
                                    .quantile(0.9, (double) all.p90())
                                    .quantile(0.95, (double) all.p95())
                                    .quantile(0.99, (double) all.p99())
                                    .quantile(0.999, (double) all.p999())
                                    .build(),
                            all.summary().count(),
                            all.summary().sum());
            case Metric.Keyed(String key, Metric one) -> {
                // The format cannot escape control characters. No znode has them in its name.
                if (key.chars().noneMatch(Character::isISOControl)) {
                    metric(one, Labels.of("key", key));
                }
            }
            case Metric.Labelled(String name, List<Map<String, String>> series) ->
                    series.forEach(each ->
                            gauge(
                                    name,
                                    Labels.of(
                                            List.copyOf(each.keySet()), List.copyOf(each.values())),
                                    1));
            case Metric.Histogram histogram -> histogram(histogram);
        }
    }

    private void histogram(Metric.Histogram histogram) {
        HistogramSnapshot.Builder builder =
                HistogramSnapshot.builder().name(histogram.name()).help(histogram.help());
        histogram
                .micros()
                .forEach((kind, micros) ->
                        builder.dataPoint(
                                HistogramDataPointSnapshot.builder()
                                        .labels(Labels.of(histogram.label(), kind))
                                        .classicHistogramBuckets(buckets(micros))
                                        .sum(micros.total() / MICROS)
                                        .build()));
        others.add(builder.build());
    }

    private static ClassicHistogramBuckets buckets(Distribution micros) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (long bound : BOUNDS) {
            long upTo = Math.max(below, micros.countUpTo(bound));
            buckets.bucket(bound / MICROS, upTo - below);
            below = upTo;
        }
        return buckets.bucket(Double.POSITIVE_INFINITY, Math.max(0, micros.count() - below))
                .build();
    }
}
