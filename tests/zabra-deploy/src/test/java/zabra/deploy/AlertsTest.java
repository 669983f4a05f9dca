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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;

/** Which alerts fire when, as Prometheus says: needs its {@code promtool} on the PATH. */
@Tag("slow")
final class AlertsTest {
    private static final String RULES = "metrics: {rules: {enabled: true}}\n";

    /** Longer than any rule waits. */
    private static final String LATE = "65m";

    @TempDir Path directory;

    /** These findings describe a choice, or what a caller has seen. They page nobody. */
    private static final String SILENT =
            "sync-off ensemble-fragile server-alone ensemble-zone ensemble-versions ensemble-memory"
                + " tree-open purge-off tls-off administrator-none disk-unguarded join-open"
                + " reconfig-off ensemble-down ensemble-members-unknown ensemble-quorum-unknown"
                + " ensemble-failover-unknown server-unasked server-details-unknown"
                + " backup-store-unknown ensemble-zone-unknown setting-ignored server-read-crowd";

    private static final String PLAIN = "chart/zabra/files/alerts.yaml";

    /** Matches the findings that move to the next leader. */
    private static final String OF_THE_LEADER =
            "ensemble-(?!contradiction).*|backup-.*|capacity-connections"
                    + "|server-(down|outside|no-member|lags|late|memory-full)";

    /** The other metrics that the rules read. */
    private static final String COUNTERS =
            "looking_count fsynctime_count slow_disk_handover_count snapshot_error_count"
                    + " snapshots_given_up_count connection_rejected damage_unrepaired"
                    + " memory_stored_ratio";

    private static final String LEADS = "0 is_leader 1, 0 quorum_size 3, ";

    /** A series has the number of its pod, then a metric with its value, or the id of a finding. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 is_serving 1, 0 is_leader 0|",
                "0 is_serving 0, 0 is_leader 0|ZabraNoLeader:critical",
                "0 up 1, 0 is_serving 0, 0 is_leader 0, 0 quorum_size 3|ZabraNoLeader:critical",
                "0 up 0, 1 up 1, 1 is_serving 1, 1 is_leader 0, 1 quorum_size"
                        + " 3|ZabraScrapeFails:warning",
                "0 up 0|ZabraNoLeader:critical ZabraScrapeFails:warning",
                LEADS + "observer-0 server-not-serving|ZabraServerNotServing:warning",
                LEADS + "0 ensemble-at-risk|ZabraOneFailureFromDown:warning",
                LEADS + "1 server-disk-slow, 1 fsync_running_ms 14000|ZabraDiskHangs:warning",
                LEADS + "0 ensemble-stalled|ZabraRequestsFail:critical",
                LEADS + "0 server-memory-full|ZabraRefusesCreates:critical",
                LEADS + "1 restart-fails|ZabraHiddenFault:warning",
                LEADS + "1 restart-unknown|ZabraRestartUntested:unknown",
                LEADS + "0 backup-old|ZabraBackupBehind:warning",
                LEADS + "0 backup-none|ZabraBackupBehind:warning",
                LEADS + "1 server-digest|ZabraDataDiffers:warning",
                LEADS + "1 server-damaged, 1 damage_unrepaired 0|ZabraDamagedFiles:warning",
                LEADS
                        + "1 server-damaged, 1 damage_unrepaired 1|ZabraDamagedFiles:warning"
                        + " ZabraDamageNotRepaired:warning",
                LEADS
                        + "1 set_aside_files 2, 1 damaged_snapshots_count"
                        + " 0|ZabraDamagedFiles:warning",
                LEADS
                        + "1 capacity-tree-memory, 1 memory_stored_ratio"
                        + " 0.81|ZabraTreeMemoryNearlyFull:warning",
                LEADS
                        + "1 capacity-tree-memory, 1 memory_stored_ratio"
                        + " 0.9|ZabraTreeMemoryNearlyFull:warning ZabraHeapNearlyFull:warning",
                LEADS + "1 connection_rejected 7|",
                LEADS + "1 connection_rejected 0+1|ZabraRefusesConnections:warning",
                LEADS
                        + "1 snapshot_error_count 0+1, 1 snapshots_given_up_count"
                        + " 0|ZabraSnapshotFails:warning",
            })
    void firesWhereItShould(String series, String alerts) throws Exception {
        check(RULES, file(List.of(firing(series, alerts))));
    }

    @Test
    void eachFindingPagesWithItsOwnSeverityOrIsAChoice() throws Exception {
        List<ObjectNode> tests = new ArrayList<>();
        for (FindingKind kind : FindingKind.values()) {
            if (kind.scope() == FindingKind.Scope.STATUS && kind.severity() != Severity.OK) {
                String labels =
                        "{id=\"%s\", severity=\"%s\"}".formatted(kind.id(), kind.severity().word());
                tests.add(
                        test(
                                LEADS + "0 " + kind.id(),
                                "id, severity",
                                List.of(SILENT.split(" ", -1)).contains(kind.id())
                                        ? List.of()
                                        : List.of(labels)));
            }
        }
        check(RULES, file(tests));
    }

    /**
     * Two ensembles have the same servers. One of them has every fault, and its leader changes with
     * a gap, to a server in another zone. Later a certificate expires.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachAlertHasTheLabelsOfItsEnsembleAndStays(boolean chart) throws Exception {
        JsonNode groups =
                chart
                        ? groups(RULES)
                        : Deploy.YAML.readTree(Deploy.path(PLAIN).toFile()).path("groups");
        ObjectNode test = Deploy.YAML.createObjectNode().put("interval", "1m");
        addFaults(test.putArray("input_series"));
        String firing = "ALERTS{alertstate=\"firing\"}";
        String ours =
                "ALERTS{job=\"zabra\", namespace=\"default\", team=\"default\"%s}"
                        .formatted(chart ? ", ensemble=\"zabra\"" : "");
        expect(
                test,
                "group by (alertname) (last_over_time(%s[2h]))".formatted(firing),
                "100m",
                groups.findValuesAsText("alert").stream()
                        .distinct()
                        .map("{alertname=\"%s\"}"::formatted)
                        .toList());
        expect(
                test,
                "last_over_time(ALERTS[2h]) unless last_over_time(%s[2h])".formatted(ours),
                "100m",
                List.of());
        for (int minute = 66; minute <= 90; minute++) {
            expect(test, firing + " offset 1m unless " + firing, minute + "m", List.of());
        }
        expect(
                test,
                "group by (severity) (ALERTS{alertstate=\"firing\", key=\"certificate\"})",
                "80m",
                List.of("{severity=\"warning\"}", "{severity=\"critical\"}"));
        check(groups, file(List.of(test)));
    }

    /**
     * The leader changes in minute 70, the certificate expires in minute 80, and none leads in 95.
     */
    private static void addFaults(ArrayNode input) {
        for (int pod = 0; pod < 3; pod++) {
            addSeries(input, "up{", "default", pod, pod == 2 ? "0x100" : "1x100");
            addSeries(input, "up{", "other", pod, "1x100");
        }
        addSeries(input, "is_serving{", "default", 0, "1x94 0x5");
        addSeries(input, "is_serving{", "other", 0, "1x100");
        Stream.of(COUNTERS.split(" ", -1))
                .forEach(name -> addSeries(input, name + "{", "default", 1, "1+1x100"));
        addSeries(input, "fsynctime_sum{", "default", 1, "0+500x100");
        for (FindingKind kind : FindingKind.values()) {
            String name = finding(kind, kind.severity());
            if (kind == FindingKind.CAPACITY_CERTIFICATE) {
                addSeries(input, name, "default", 1, "1x79 stale");
                addSeries(input, finding(kind, Severity.BLOCKER), "default", 1, "_x80 1x20");
            } else if (kind.id().matches(OF_THE_LEADER)) {
                addSeries(input, name, "default", 0, "1x69 stale");
                addSeries(input, name, "default", 1, "_x72 1x28");
            } else if (kind.scope() == FindingKind.Scope.STATUS) {
                addSeries(input, name, "default", 1, "1x69 stale 1x29");
            }
        }
    }

    private static void addSeries(
            ArrayNode input, String start, String namespace, int pod, String values) {
        String labels =
                "job='zabra', namespace='%1$s', team='%1$s', pod='zabra-%2$d', instance='%1$s-%2$d', zone='%2$d'}"
                        .formatted(namespace, pod);
        input.addObject().put("series", start + labels).put("values", values);
    }

    /** Leaves the braces open. */
    private static String finding(FindingKind kind, Severity severity) {
        return "finding{id=\"%s\", severity=\"%s\", ".formatted(kind.id(), severity.word());
    }

    @Test
    void anEnsembleWithoutPodsStillHasItsName() throws Exception {
        check(
                RULES,
                file(
                        List.of(
                                test(
                                        "of-another-release up 1",
                                        "alertname, namespace, ensemble",
                                        List.of(
                                                "{alertname='ZabraNoLeader', namespace='default',"
                                                        + " ensemble='zabra'}")))));
    }

    /** Users have written silences for this label. */
    @Test
    void releasedAlertsKeepTheirKey() throws Exception {
        check(
                RULES,
                file(
                        List.of(
                                test(
                                        LEADS + "1 capacity-client-certificate",
                                        "key",
                                        List.of("{key=\"client_certificate\"}")),
                                test(
                                        LEADS + "1 restart-fails",
                                        "key",
                                        List.of("{key=\"restart_fails\"}")))));
    }

    @Test
    void releasedAlertsKeepTheirNames() {
        assertThat(
                        Deploy.find(
                                        Chart.render(Chart.NEW_CLUSTER, RULES),
                                        "PrometheusRule",
                                        "zabra")
                                .findValuesAsText("alert"))
                .containsAll(
                        Stream.of(
                                        """
                                        NoLeader ServerNotServing OneFailureFromDown Elections SlowDisk DiskHangs
                                        LeaderDiskTooSlow HeapNearlyFull BackupBehind ZnodeNearlyTooLarge
                                        ChildListNearlyTooLong SequenceNearlyUsedUp SessionHasManyEphemerals
                                        SessionHasManyWatches TenantNearLimit WatchMemoryNearlyFull
                                        TreeMemoryNearlyFull DiskNearlyFull CertificateExpiresSoon
                                        ClientCannotReconnect HiddenFault DamagedFiles DamageNotRepaired RefusesCreates\
                                        """
                                                .split("\\s+", -1))
                                .map("Zabra"::concat)
                                .toList());
    }

    private static JsonNode groups(String values) {
        return Deploy.find(Chart.render(Chart.NEW_CLUSTER, values), "PrometheusRule", "zabra")
                .at("/spec/groups");
    }

    private void check(String values, JsonNode tests) throws Exception {
        check(groups(values), tests);
    }

    private void check(JsonNode groups, JsonNode tests) throws Exception {
        Optional<Path> promtool = promtool();
        assumeThat(promtool).as("promtool").isPresent();
        ObjectNode rules = Deploy.YAML.createObjectNode();
        rules.set("groups", groups);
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

    private static ObjectNode file(List<ObjectNode> tests) {
        ObjectNode file = Deploy.YAML.createObjectNode().put("evaluation_interval", "1m");
        file.putArray("rule_files").add("rules.yaml");
        file.putArray("tests").addAll(tests);
        return file;
    }

    private static ObjectNode firing(String series, String alerts) {
        return test(
                series,
                "alertname, severity",
                Stream.ofNullable(alerts)
                        .flatMap(all -> Stream.of(all.split(" ", -1)))
                        .map(alert ->
                                alert.replaceFirst(
                                        "(.*):(.*)", "{alertname=\"$1\", severity=\"$2\"}"))
                        .toList());
    }

    /** Expects these values of these labels among the alerts that fire. */
    private static ObjectNode test(String series, String labels, List<String> expected) {
        ObjectNode test = Deploy.YAML.createObjectNode().put("interval", "1m");
        ArrayNode input = test.putArray("input_series");
        for (String one : series.split(", ", -1)) {
            String[] words = one.split(" ", -1);
            String name =
                    FindingKind.of(words[1])
                            .map(kind -> finding(kind, kind.severity()))
                            .orElse(words[1] + "{");
            input.addObject()
                    .put("series", name + "namespace=\"default\", pod=\"zabra-" + words[0] + "\"}")
                    .put("values", (words.length > 2 ? words[2] : "1") + "x70");
        }
        expect(test, "group by (" + labels + ") (ALERTS{alertstate=\"firing\"})", LATE, expected);
        return test;
    }

    private static void expect(ObjectNode test, String query, String time, List<String> expected) {
        ObjectNode result = test.withArrayProperty("promql_expr_test").addObject();
        ArrayNode samples =
                result.put("expr", query).put("eval_time", time).putArray("exp_samples");
        expected.forEach(each -> samples.addObject().put("labels", each).put("value", 1));
    }

    private static Optional<Path> promtool() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(place -> Path.of(place, "promtool"))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
