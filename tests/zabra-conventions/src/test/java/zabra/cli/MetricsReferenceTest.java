package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;
import static zabra.conventions.ReferencePage.names;
import static zabra.conventions.ReferencePage.row;
import static zabra.conventions.ReferencePage.table;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.conventions.ReferencePage;

/** Takes the names and types of the metrics from a running leader. */
@Timeout(180)
@Tag("slow")
final class MetricsReferenceTest {
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\S+) (\\w+)$");

    /** The sample ensemble has no TLS. */
    private static final String CERTIFICATE = "tls_certificate_days_left";

    @Test
    void listsEachMetric(@TempDir Path home) throws Exception {
        Map<String, String> types = new TreeMap<>(Map.of(CERTIFICATE, "gauge"));
        try (SampleEnsemble ensemble = new SampleEnsemble(home)) {
            // Some metrics appear only after a read, or a write beyond a quota.
            ensemble.run("get /app -s SERVER");
            ensemble.run(1, "set -s SERVER /app " + "x".repeat(101));
            TYPE.matcher(ensemble.metrics())
                    .results()
                    .forEach(line -> types.put(line.group(1), line.group(2)));
        }
        ReferencePage page = new ReferencePage("metrics.md");
        List<String> own = names(page.below("Zabra's own"));
        assertThat(types.keySet())
                .containsAll(own)
                .doesNotContainAnyElementsOf(names(page.below("What Zabra does not have")));

        own.forEach(types::remove);
        // These depend on the operating system and the garbage collector.
        types.keySet().removeIf(name -> name.matches("(jvm_(?!pause)|process_).*"));
        Map<String, List<String>> byType =
                types.keySet().stream()
                        .collect(
                                Collectors.groupingBy(
                                        types::get, TreeMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder(table("names", "type"));
        byType.forEach((type, names) -> text.append(row(code(names), type)));
        page.expectSection("metrics", text.toString());
    }
}
