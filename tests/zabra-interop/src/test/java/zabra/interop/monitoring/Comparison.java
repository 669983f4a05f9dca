package zabra.interop.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.interop.server.Await;

/**
 * Two servers that have done the same. What ZooKeeper tells must be told here, too, or
 * docs/metrics.md must say what became of it.
 */
public record Comparison(MonitoredServer reference, MonitoredServer ours) {
    private static final List<String> WORDS =
            List.of(
                    "conf", "cons", "dirs", "dump", "envi", "gtmk", "hash", "isro", "ruok", "srvr",
                    "stat", "wchc", "wchp", "wchs");

    /** Commands that change something, and those whose names are not fixed. */
    private static final Set<String> LEFT_OUT =
            Set.of(
                    "connection_stat_reset",
                    "stat_reset",
                    "observer_connection_stat_reset",
                    "restore",
                    "set_trace_mask",
                    "system_properties",
                    "monitor");

    /** What docs/monitoring.md says is missing. */
    private static final Set<String> ABSENT =
            Set.of(
                    "LearnerMaster",
                    "ObserverMasterPacketSizeLimit",
                    "PendingRevalidationCount",
                    "disableDigest",
                    "resetAuthFailedCount",
                    "resetFsyncThresholdExceedCount",
                    "resetNonMTLSConnCount");

    /** What can be set here, too. */
    private static final Pattern SETTABLE =
            Pattern.compile(
                    "(Connection.*|LargeRequestMaxBytes|M(in|ax)SessionTimeout"
                            + "|MaxClientCnxnsPerHost) \\(settable\\)");

    public void words() throws IOException {
        for (String word : WORDS) {
            assertThat(ours.lines(word)).as(word).containsAll(reference.lines(word));
        }
    }

    public void adminCommands() throws IOException {
        Set<String> commands = reference.commands();
        assertThat(commands).hasSizeGreaterThan(20);
        assertThat(ours.commands()).containsAll(commands);
        commands.removeAll(LEFT_OUT);
        for (String command : commands) {
            Set<String> theirs = reference.fields(command);
            // It forgets how it was started once a file of its own has the members.
            theirs.remove("/initial_configuration NULL");
            assertThat(ours.fields(command)).as(command).containsAll(theirs);
        }
    }

    public void metrics() throws IOException {
        Set<String> theirs = baseNames(reference.monitor());
        Set<String> told = baseNames(ours.monitor());
        assertThat(baseNames(ours.monitorPage())).containsAll(told);
        Set<String> explained = new TreeSet<>();
        Set<String> promised = new TreeSet<>(Set.of("version", "server_state", "peer_state"));
        for (String line : Files.readAllLines(Path.of("../../docs/metrics.md"))) {
            Set<String> names =
                    Pattern.compile("`([^`]+)`")
                            .matcher(line)
                            .results()
                            .map(found -> found.group(1))
                            .collect(Collectors.toSet());
            explained.addAll(names);
            if (line.startsWith("| `")
                    && line.matches(".*\\| (counter|gauge|summary|untyped) \\|")) {
                promised.addAll(names);
            }
        }
        assertThat(theirs).hasSizeGreaterThan(100);
        assertThat(explained).containsAll(theirs);
        promised.retainAll(theirs);
        assertThat(promised).hasSizeGreaterThan(80);
        assertThat(told).containsAll(promised);
    }

    /**
     * Of {@code avg_fsynctime} and its like {@code fsynctime}; of sets, whose keys stand before
     * their names, {@code N_ack_latency} and {@code …_per_namespace}.
     */
    private static Set<String> baseNames(Map<String, String> monitor) {
        Pattern part = Pattern.compile("(avg|min|max|cnt|sum|p50|p95|p99|p999)_(.+)");
        Set<String> names = new TreeSet<>();
        for (String key : monitor.keySet()) {
            Matcher summary = part.matcher(key);
            String name =
                    summary.matches() && monitor.containsKey("cnt_" + summary.group(2))
                            ? summary.group(2)
                            : key;
            names.add(
                    name.replaceFirst("^[0-9]+_", "N_")
                            .replaceFirst("^.+_(?=(read|write|quota_.*)_per_namespace)", ""));
        }
        return names;
    }

    public void beans() throws Exception {
        Map<String, Set<String>> theirs = reference.beans();
        assertThat(theirs).hasSizeGreaterThanOrEqualTo(2);
        Await.until(
                "all beans are there",
                Duration.ofSeconds(30),
                () -> ours.beans().keySet().containsAll(theirs.keySet()));
        Map<String, Set<String>> told = ours.beans();
        theirs.forEach((name, features) -> {
            features.removeIf(feature ->
                    ABSENT.contains(feature)
                            || (feature.endsWith("(settable)")
                                    && !SETTABLE.matcher(feature).matches()));
            features.removeAll(told.get(name));
        });
        theirs.values().removeIf(Set::isEmpty);
        assertThat(theirs).as("missing").isEmpty();
    }
}
