package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackupContainerTest {
    private static final String BACKUP = "backup: {to: 's3://backups/zabra'}\n";

    @Test
    void oneValueAddsAContainerThatOnlyReadsAlsoAfterAnUpgrade(@TempDir Path copy)
            throws IOException {
        for (List<JsonNode> objects :
                List.of(
                        Chart.render(Chart.NEW_CLUSTER, BACKUP),
                        Chart.upgraded(copy, "80b47c2", BACKUP))) {
            JsonNode container =
                    Deploy.find(objects, "StatefulSet", "zabra")
                            .at("/spec/template/spec/initContainers/0");
            assertThat(container.path("args").toString())
                    .contains("--to=s3://backups/zabra", "--keep=7d");
            assertThat(container.at("/envFrom/0/secretRef/name").asText())
                    .isEqualTo("zabra-backup");
            assertThat(container.at("/volumeMounts/0/readOnly").asBoolean()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', zabra",
        "'podAnnotations: {kubectl.kubernetes.io/default-container: backup}', backup"
    })
    void kubectlTakesTheServerUnlessTheValuesNameAnotherContainer(String value, String container) {
        JsonNode annotations =
                Deploy.find(Chart.render(Chart.NEW_CLUSTER, BACKUP + value), "StatefulSet", "zabra")
                        .at("/spec/template/metadata/annotations");
        assertThat(annotations.path("kubectl.kubernetes.io/default-container").asText())
                .isEqualTo(container);
    }

    @ParameterizedTest
    @CsvSource({"384Mi, 384Mi", "128Mi, 320Mi", "1Gi, 1Gi"})
    void nothingEndsTheContainerAlsoWithReleasedValues(
            String memory, String limit, @TempDir Path copy) throws IOException {
        String values = "backup: {to: 's3://backups/zabra', memory: " + memory + "}";
        JsonNode container =
                Deploy.find(Chart.upgraded(copy, "18408dc", values), "StatefulSet", "zabra")
                        .at("/spec/template/spec/initContainers/0");
        assertThat(container.path("env").toString())
                .contains("{\"name\":\"ZABRA_BACKUP_SUPERVISE\",\"value\":\"true\"}");
        assertThat(container.at("/envFrom/0/secretRef/optional").asBoolean()).isTrue();
        assertThat(container.at("/resources/limits/memory").asText()).isEqualTo(limit);
        assertThat(container.toString()).doesNotContain("Probe");
        assertThat(container.path("command").toString())
                .containsSubsequence("@/app/java.args", "MaxRAMPercentage=35", "MaxNewSize=16m");
    }

    @Test
    void theBackupAndMaintenancePodsGetTheRoleTheKeysAndTheFlags(@TempDir Path copy)
            throws IOException {
        String values =
                """
                maintenance: true
                scaling: false
                serviceAccount: {annotations: {eks.amazonaws.com/role-arn: 'arn:other'}}
                backup:
                  to: s3://backups/zabra
                  roleArn: arn:aws:iam::1:role/backup
                  encryptionSecret: age
                  env: {AWS_REGION: eu-west-1, AWS_EC2_METADATA_DISABLED: true}
                  jvmFlags: [-Da=b c, -Dd]
                """;
        List<JsonNode> objects = Chart.upgraded(copy, "18408dc", values);
        assertThat(Deploy.find(objects, "ServiceAccount", "zabra").at("/metadata/annotations"))
                .hasSize(1);
        assertThat(objects).noneMatch(object -> object.path("kind").asText().equals("Role"));
        JsonNode voter = Deploy.find(objects, "StatefulSet", "zabra").at("/spec/template/spec");
        JsonNode maintenance = Deploy.find(objects, "Pod", "zabra-maintenance-0").path("spec");
        for (JsonNode pod : List.of(voter, maintenance)) {
            assertThat(pod.path("serviceAccountName").asText()).isEqualTo("zabra");
            assertThat(pod.path("automountServiceAccountToken").asBoolean()).isFalse();
            assertThat(pod.at("/volumes/0/secret").has("items")).isFalse();
            assertThat(pod.at("/volumes/1/secret").toString())
                    .isEqualTo("{\"secretName\":\"age\",\"optional\":true}");
            assertThat(pod.at("/volumes/2").findValuesAsText("audience"))
                    .containsExactly("sts.amazonaws.com");
            JsonNode container = pod.at(pod.equals(voter) ? "/initContainers/0" : "/containers/0");
            assertThat(container.path("volumeMounts").findValuesAsText("mountPath"))
                    .contains("/backup", "/backup-key", "/backup-token");
            assertThat(container.path("env").findValuesAsText("value"))
                    .endsWith(
                            "/backup",
                            "/backup-key/key",
                            "arn:aws:iam::1:role/backup",
                            "/backup-token/token",
                            "true",
                            "eu-west-1");
        }
        assertThat(voter.at("/containers/0").toString()).doesNotContain("backup");
        assertThat(voter.at("/initContainers/0/command").toString())
                .endsWith("\"-Da=b c\",\"-Dd\",\"zabra.cli.Main\"]");
        assertThat(maintenance.at("/containers/0/env/0/value").asText())
                .isEqualTo("'-Da=b c' '-Dd'");
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'serviceAccount: {always: true}', zabra"})
    void podsKeepTheirServiceAccountUnlessAsked(String value, String account, @TempDir Path copy)
            throws IOException {
        List<JsonNode> objects =
                Chart.upgraded(copy, "18408dc", BACKUP + "maintenance: true\n" + value);
        assertThat(
                        Deploy.find(objects, "Pod", "zabra-maintenance-0")
                                .at("/spec/serviceAccountName")
                                .asText())
                .isEqualTo(account);
    }

    @Test
    void prometheusReachesItAndMaintenancePodsReachTheStore() {
        List<JsonNode> objects =
                Chart.render(
                        Chart.NEW_CLUSTER,
                        BACKUP
                                + "maintenance: true\n"
                                + "networkPolicy: {enabled: true}\n"
                                + "metrics: {podMonitor: {enabled: true}}\n");
        assertThat(
                        Deploy.find(objects, "PodMonitor", "zabra")
                                .at("/spec/podMetricsEndpoints/1/port")
                                .asText())
                .isEqualTo("backup-metrics");
        assertThat(
                        Deploy.find(objects, "NetworkPolicy", "zabra")
                                .at("/spec/ingress/2/ports/1/port")
                                .asText())
                .isEqualTo("7001");
        assertThat(
                        Deploy.find(objects, "Pod", "zabra-maintenance-0")
                                .at("/spec/containers/0/envFrom/0/secretRef/name")
                                .asText())
                .isEqualTo("zabra-backup");
    }
}
