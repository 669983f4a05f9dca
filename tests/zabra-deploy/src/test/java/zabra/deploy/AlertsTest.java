package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which alerts fire when, as Prometheus says: needs its {@code promtool} on the PATH. */
@Tag("slow")
final class AlertsTest {
    private static final String RULES = "metrics: {rules: {enabled: true}}\n";

    /** Longer than any rule waits. */
    private static final String LATE = "30m";

    @TempDir Path directory;

    /**
     * The series are names of pods with the values of the metrics in {@link #test}; {@code -} for a
     * series that is not there.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | 0 | 0 1 0 - 0.3 0 |",
                "1 | 0 | 0 0 0 - 0.3 0 | ZabraNoLeader ZabraServerNotServing",
                "1 | 0 | | ZabraNoLeader",
                "1 | 0 | 0 1 0 - 0.8 0 0.5 |",
                "1 | 0 | 0 1 0 - 0.3 0 0.5 - 0 0 0 |",
                "1 | 0 | 0 1 0 - 0.3 0 0.5 - 0 2 0 | ZabraDamagedFiles",
                "1 | 0 | 0 1 0 - 0.3 0 0.5 - 1 0 1 | ZabraDamagedFiles ZabraDamageNotRepaired",
                "1 | 0 | 0 1 0 - 0.3 0 0.5 - - - - 9000 | ZabraDiskHangs",
                "1 | 0 | 0 1 0 - 0.3 0 0.5 - - - - - 0 |",
                "1 | 0 | 0 1 0 - 0.3 0 0.5 - - - - - 1 | ZabraHiddenFault",
                "1 | 0 | 0 1 0 - 0.6 0 0.9 | ZabraHeapNearlyFull",
                "1 | 1 | 0 1 1 1 0.3 0, observer-0 1 0 1 0.3 0 |",
                "3 | 0 | 0 1 0 3 0.3 0, 1 1 1 3 0.3 0, 2 1 0 3 0.3 0 |",
                "3 | 0 | 0 1 0 3 0.3 0, 1 1 1 3 0.3 0 | ZabraOneFailureFromDown",
                "3 | 0 | 0 1 0 3 0.3 0, 1 1 1 3 0.3 0, 2 0 0 3 0.3 0"
                        + " | ZabraOneFailureFromDown ZabraServerNotServing",
                "3 | 0 | 0 0 0 3 0.3 0, 1 0 0 3 0.3 0"
                        + " | ZabraNoLeader ZabraOneFailureFromDown ZabraServerNotServing",
                "3 | 1 | 0 1 0 3 0.3 0, 1 1 1 3 0.3 0, 2 1 0 3 0.3 0, observer-0 1 0 3 0.3 0 |",
                "3 | 1 | 0 1 0 3 0.3 0, 1 1 1 3 0.3 0, observer-0 1 0 3 0.3 0"
                        + " | ZabraOneFailureFromDown",
                "3 | 1 | 0 1 0 3 0.3 0, 1 1 1 3 0.3 0, 2 1 0 3 0.3 0, observer-0 0 0 3 0.3 0"
                        + " | ZabraServerNotServing",
                "3 | 0 | 0 1 0 3 0.3 0, 1 1 1 3 0.8 0, 2 1 0 3 0.3 0 | ZabraHeapNearlyFull",
                "3 | 0 | 0 1 0 3 0.3 0, 1 1 1 3 0.9 1, 2 1 0 3 0.3 0"
                        + " | ZabraHeapNearlyFull ZabraRefusesCreates",
            })
    void firesWhereItShould(int voters, int observers, String series, String alerts)
            throws Exception {
        check(
                RULES + "replicas: " + voters + "\nobservers: {replicas: " + observers + "}\n",
                series,
                alerts);
    }

    @ParameterizedTest
    @CsvSource({"3,", "90, ZabraBackupBehind", "-, ZabraBackupBehind"})
    void firesIfTheBackupIsOldOrAbsent(String age, String alerts) throws Exception {
        check(RULES + "replicas: 1\nbackup: {to: 's3://b'}\n", "0 1 0 - 0.3 0 0.1 " + age, alerts);
    }

    @Test
    void eachCapacityAlertFiresAtEightyPercentAndEndsBelowIt() throws Exception {
        List<String> alerts =
                List.of(
                        "znode_size ZabraZnodeNearlyTooLarge",
                        "child_list ZabraChildListNearlyTooLong",
                        "sequence_counter ZabraSequenceNearlyUsedUp",
                        "session_ephemerals ZabraSessionHasManyEphemerals",
                        "session_watches ZabraSessionHasManyWatches",
                        "tenant_ephemerals ZabraTenantNearLimit",
                        "tenant_watches ZabraTenantNearLimit",
                        "watch_memory ZabraWatchMemoryNearlyFull",
                        "tree_memory ZabraTreeMemoryNearlyFull",
                        "disk ZabraDiskNearlyFull",
                        "certificate ZabraCertificateExpiresSoon",
                        "client_certificate ZabraClientCannotReconnect",
                        "client_refused ZabraClientCannotReconnect");
        ObjectNode file = capacityTest("disk", "0.79+0x100", null);
        for (String line : alerts) {
            String[] words = line.split(" ", -1);
            ((ArrayNode) file.get("tests"))
                    .add(capacityTest(words[0], "0.8+0x100", words[1]).at("/tests/0"))
                    .add(capacityTest(words[0], "0.9+0x40 0.79+0x60", null).at("/tests/0"));
        }
        check(RULES + "replicas: 1\n", file);
    }

    private static ObjectNode capacityTest(String key, String values, String alert) {
        ObjectNode file = test("0 1 0", alert);
        ((ArrayNode) file.at("/tests/0/input_series"))
                .addObject()
                .put(
                        "series",
                        "capacity_used_ratio{namespace=\"default\", pod=\"zabra-0\", key=\""
                                + key
                                + "\"}")
                .put("values", values);
        return file;
    }

    private void check(String values, String series, String alerts) throws Exception {
        check(values, test(series, alerts));
    }

    private void check(String values, JsonNode tests) throws Exception {
        Optional<Path> promtool = promtool();
        assumeThat(promtool).as("promtool").isPresent();
        ObjectNode rules = Deploy.YAML.createObjectNode();
        rules.set(
                "groups",
                Deploy.find(Chart.render(Chart.NEW_CLUSTER, values), "PrometheusRule", "zabra")
                        .at("/spec/groups"));
        Deploy.YAML.writeValue(directory.resolve("rules.yaml").toFile(), rules);
        Path test = directory.resolve("test.yaml");
        Deploy.YAML.writeValue(test.toFile(), tests);
        Process run =
                new ProcessBuilder(promtool.get().toString(), "test", "rules", test.toString())
                        .redirectErrorStream(true)
                        .start();
        String out = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(run.waitFor()).as(out).isZero();
    }

    private static ObjectNode test(String series, String alerts) {
        ObjectNode file = Deploy.YAML.createObjectNode();
        file.putArray("rule_files").add("rules.yaml");
        file.put("evaluation_interval", "30s");
        ObjectNode test = file.putArray("tests").addObject();
        test.put("interval", "30s");
        ArrayNode input = test.putArray("input_series");
        List<String> metrics =
                List.of(
                        "is_serving",
                        "is_leader",
                        "quorum_size",
                        "heap_in_use_ratio",
                        "heap_refuses_growth",
                        "memory_stored_ratio",
                        "backup_age_seconds",
                        "damaged_files",
                        "set_aside_files",
                        "damage_unrepaired",
                        "fsync_running_ms",
                        "hidden_fault");
        for (String pod : series == null ? new String[0] : series.split(", ", -1)) {
            String[] words = pod.split(" ", -1);
            for (int i = 0; i < words.length - 1; i++) {
                if (!words[i + 1].equals("-")) {
                    input.addObject()
                            .put(
                                    "series",
                                    metrics.get(i)
                                            + "{namespace=\"default\", pod=\"zabra-"
                                            + words[0]
                                            + "\"}")
                            .put("values", words[i + 1] + "+0x100");
                }
            }
        }
        ObjectNode firing = test.putArray("promql_expr_test").addObject();
        firing.put("expr", "group by (alertname) (ALERTS{alertstate=\"firing\"})");
        firing.put("eval_time", LATE);
        ArrayNode expected = firing.putArray("exp_samples");
        for (String alert : alerts == null ? new String[0] : alerts.split(" ", -1)) {
            expected.addObject().put("labels", "{alertname=\"" + alert + "\"}").put("value", 1);
        }
        return file;
    }

    private static Optional<Path> promtool() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(place -> Path.of(place, "promtool"))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
