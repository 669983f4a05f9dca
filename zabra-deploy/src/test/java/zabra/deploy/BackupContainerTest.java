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
                            .at("/spec/template/spec/containers/1");
            assertThat(container.path("args").toString())
                    .contains("--to=s3://backups/zabra", "--keep=7d");
            assertThat(container.at("/envFrom/0/secretRef/name").asText())
                    .isEqualTo("zabra-backup");
            assertThat(container.at("/volumeMounts/0/readOnly").asBoolean()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"384Mi, 384Mi", "128Mi, 320Mi", "1Gi, 1Gi"})
    void nothingEndsTheContainerAlsoWithReleasedValues(
            String memory, String limit, @TempDir Path copy) throws IOException {
        String values = "backup: {to: 's3://backups/zabra', memory: " + memory + "}";
        JsonNode container =
                Deploy.find(Chart.upgraded(copy, "18408dc", values), "StatefulSet", "zabra")
                        .at("/spec/template/spec/containers/1");
        assertThat(container.path("env").toString())
                .contains("{\"name\":\"ZABRA_BACKUP_SUPERVISE\",\"value\":\"true\"}");
        assertThat(container.at("/envFrom/0/secretRef/optional").asBoolean()).isTrue();
        assertThat(container.at("/resources/limits/memory").asText()).isEqualTo(limit);
        assertThat(container.toString()).doesNotContain("Probe");
        assertThat(container.path("command").toString())
                .containsSubsequence("@/app/java.args", "MaxRAMPercentage=35", "MaxNewSize=16m");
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
                .isEqualTo("backup-metrics");
        assertThat(
                        Deploy.find(objects, "Pod", "zabra-maintenance-0")
                                .at("/spec/containers/0/envFrom/0/secretRef/name")
                                .asText())
                .isEqualTo("zabra-backup");
    }
}
