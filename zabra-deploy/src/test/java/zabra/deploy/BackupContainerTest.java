package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
