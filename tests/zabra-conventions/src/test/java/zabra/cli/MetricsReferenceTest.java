package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;
import static zabra.conventions.ReferencePage.names;
import static zabra.conventions.ReferencePage.row;
import static zabra.conventions.ReferencePage.runs;
import static zabra.conventions.ReferencePage.table;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.conventions.ReferencePage;
import zabra.server.selfcheck.metrics.DeclaredMetrics;
import zabra.server.telemetry.status.MetricList;
import zabra.server.telemetry.status.MetricTable.Declaration;
import zabra.server.views.prometheus.PrometheusReport;

/** The tables of the page come from the declarations, and a running leader has those metrics. */
@Timeout(180)
@Tag("slow")
final class MetricsReferenceTest {
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\S+) (\\w+)$");

    /** These depend on the operating system and the garbage collector. */
    private static final String OF_THE_JVM = "(jvm_(?!pause|threads$)|process_).*";

    private final ReferencePage page = new ReferencePage("metrics.md");
    private final List<Declaration> declared =
            Stream.of(
                            PrometheusReport.TABLE.declarations(),
                            MetricList.TABLE.declarations(),
                            DeclaredMetrics.all())
                    .flatMap(Function.identity())
                    .toList();

    @Test
    void explainsEachMetric() throws IOException {
        page.expectSection("own metrics", tableOf(true));
        page.expectSection("metrics", tableOf(false));

        assertThat(declared).extracting(Declaration::meaning).noneMatch(String::isBlank);
        assertThat(declared)
                .extracting(Declaration::name)
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(names(page.below("What Zabra does not have")));
    }

    private String tableOf(boolean own) {
        StringBuilder text = new StringBuilder(table("names", "meaning", "type"));
        List<Declaration> listed = declared.stream().filter(one -> one.own() == own).toList();
        for (List<Declaration> same : runs(listed, one -> one.meaning() + one.type())) {
            List<String> names = same.stream().map(Declaration::name).toList();
            text.append(row(code(names), same.getFirst().meaning(), type(same.getFirst())));
        }
        return text.toString();
    }

    private static String type(Declaration metric) {
        return metric.type().name().toLowerCase(Locale.ROOT);
    }

    @Test
    void aLeaderReportsTheDeclaredMetrics(@TempDir Path home) throws Exception {
        // The sample ensemble has no TLS.
        Map<String, String> types = new TreeMap<>(Map.of("tls_certificate_days_left", "gauge"));
        try (SampleEnsemble ensemble = new SampleEnsemble(home)) {
            // Some metrics appear only after a read, or a write beyond a quota.
            ensemble.run("get /app -s SERVER");
            ensemble.run(1, "set -s SERVER /app " + "x".repeat(101));
            // The findings appear with their first renewal.
            Instant late = Instant.now().plusSeconds(120);
            while (!ensemble.metrics().contains("\nfinding{") && Instant.now().isBefore(late)) {
                LockSupport.parkNanos(200_000_000);
            }
            TYPE.matcher(ensemble.metrics())
                    .results()
                    .forEach(line -> types.put(line.group(1), line.group(2)));
        }
        types.keySet().removeIf(name -> name.matches(OF_THE_JVM));

        assertThat(types)
                .containsExactlyInAnyOrderEntriesOf(
                        declared.stream()
                                .collect(
                                        Collectors.toMap(
                                                Declaration::name, MetricsReferenceTest::type)));
    }
}
