package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code helm upgrade --reuse-values} with the values of each released chart. */
final class UpgradeTest {
    @TempDir Path copy;

    private static String zooCfg(List<JsonNode> objects) {
        return Deploy.find(objects, "ConfigMap", "zabra").at("/data/zoo.cfg").asText();
    }

    /** Pods of the previous release read the new ConfigMap if they restart during the rollout. */
    @ParameterizedTest
    @ValueSource(strings = {"80b47c2", "18408dc", "f83ddda", "e032105", "4bc40b2", "81032c2"})
    void onlyTheImageChangesAndNotTheConfiguration(String release) throws IOException {
        List<JsonNode> objects = Chart.upgraded(copy, release, "");
        try (InputStream old = getClass().getResourceAsStream("zoo-81032c2.cfg")) {
            assertThat(zooCfg(objects))
                    .isEqualToIgnoringNewLines(
                            new String(old.readAllBytes(), StandardCharsets.UTF_8));
        }
        assertThat(
                        Deploy.find(objects, "StatefulSet", "zabra")
                                .at("/spec/template/spec/containers/0/image")
                                .asText())
                .isEqualTo("zabra:" + productVersion());
    }

    @Test
    void valuesWithoutScalingDoNotSwitchItOn() throws IOException {
        assertThat(zooCfg(Chart.upgraded(copy, "c3034e4", "")))
                .contains("server.3=")
                .doesNotContain("member.scaling", "reconfigEnabled", "standaloneEnabled");
    }

    @Test
    void tlsGetsItsDefaultsWhereTheOldChartHadNone() throws IOException {
        List<JsonNode> objects =
                Chart.upgraded(copy, "c3034e4", "tls: {certManager: {issuer: ours}}");
        assertThat(zooCfg(objects)).contains("tls.certificate=").doesNotContain("portUnification");
        assertThat(Deploy.find(objects, "Certificate", "zabra").at("/spec/issuerRef/kind").asText())
                .isEqualTo("Issuer");
    }

    @Test
    void aClaimTemplateHasTheTypeThatTheApiServerAdds() {
        JsonNode claim =
                Deploy.find(Chart.render(Chart.NEW_CLUSTER, ""), "StatefulSet", "zabra")
                        .at("/spec/volumeClaimTemplates/0");
        assertThat(claim.path("apiVersion").asText()).isEqualTo("v1");
        assertThat(claim.path("kind").asText()).isEqualTo("PersistentVolumeClaim");
    }

    @Test
    void bitnamisLayoutKeepsScalingAndWarnsIfTheChartSeesNoCluster() {
        List<JsonNode> objects = Chart.render(Chart.NEW_CLUSTER, "layout: bitnami");
        assertThat(objects.toString()).contains("reconfigEnabled=true", "set scaling to false");
        assertThat(Chart.render(Chart.NEW_CLUSTER, "layout: bitnami\nscaling: false").toString())
                .doesNotContain("zabra.io/warning");
    }

    @Test
    void theChartHasTheVersionOfTheProduct() throws IOException {
        assertThat(
                        Deploy.objects(Deploy.path("chart/zabra/Chart.yaml"))
                                .getFirst()
                                .path("version")
                                .asText())
                .isEqualTo(productVersion());
    }

    private static String productVersion() throws IOException {
        return Files.readString(Deploy.path("../pom.xml"))
                .replaceFirst("(?s).*?<revision>([0-9.]+).*", "$1");
    }
}
