package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart in the place of another one: its names, and the layouts that it adopts. */
final class SubchartTest {
    @TempDir Path parent;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{enabled: true} | zabra-zookeeper | zookeeper",
                "{enabled: true, nameOverride: zk} | zabra-zk | zk",
                "{enabled: true, fullnameOverride: ours} | ours | zookeeper",
                // Released charts ignored the alias.
                "{replicas: 3} | zabra | zabra"
            })
    void aParentFindsTheServices(String values, String name, String label) throws IOException {
        List<JsonNode> objects = Chart.asSubchart(parent, "global: {a: b}\nzookeeper: " + values);
        for (String service : List.of(name, name + "-headless")) {
            JsonNode selector = Deploy.find(objects, "Service", service).at("/spec/selector");
            assertThat(selector.path("app.kubernetes.io/name").asText()).isEqualTo(label);
        }
    }

    @Test
    void aParentThatWasWrittenForBitnamiReadsTheNumberOfServersAndThePort() throws IOException {
        Files.writeString(
                Files.createDirectory(parent.resolve("templates")).resolve("hosts.yaml"),
                """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: hosts}
                data:
                  read: "{{ .Values.zookeeper.replicaCount }}:{{ .Values.zookeeper.containerPorts.client }}"
                """);
        List<JsonNode> objects = Chart.asSubchart(parent, "zookeeper: {replicas: 5}");
        assertThat(Deploy.find(objects, "ConfigMap", "hosts").at("/data/read").asText())
                .isEqualTo("5:2181");
    }

    @Test
    void everyObjectIsInTheOtherNamespace() throws IOException {
        String values =
                """
                zookeeper:
                  namespaceOverride: other
                  console: {enabled: true, hosts: [a]}
                  networkPolicy: {enabled: true}
                  tls: {certManager: {issuer: ours}}
                  metrics: {podMonitor: {enabled: true}, rules: {enabled: true}}
                """;
        assertThat(Chart.asSubchart(parent, values))
                .isNotEmpty()
                .allSatisfy(object -> {
                    assertThat(object.at("/metadata/namespace").asText()).isEqualTo("other");
                    assertThat(object.toString()).doesNotContainPattern("[\".]default\\b");
                });
    }

    @Test
    void bitnamisLayoutKeepsWhatKubernetesCannotChangeAndEveryContainerFindsTheData() {
        List<JsonNode> objects =
                Chart.render(
                        Chart.NEW_CLUSTER,
                        "{layout: bitnami, scaling: false, maintenance: true, backup: {to:"
                                + " 's3://b'}}");
        JsonNode set = Deploy.find(objects, "StatefulSet", "zabra-zookeeper").path("spec");
        assertThat(set.at("/selector/matchLabels"))
                .extracting(JsonNode::asText)
                .containsExactly("zookeeper", "zabra", "zookeeper");
        assertThat(set.findValuesAsText("serviceAccountName")).containsExactly("zabra-zookeeper");
        assertThat(set.path("serviceName").asText()).isEqualTo("zabra-zookeeper-headless");
        assertThat(
                        Deploy.find(objects, "PodDisruptionBudget", "zabra-zookeeper")
                                .at("/spec/selector"))
                .isEqualTo(set.path("selector"));
        assertThat(set.findValuesAsText("subPath")).containsExactly("data", "data");
        assertThat(
                        Deploy.find(objects, "Pod", "zabra-zookeeper-maintenance-0")
                                .findValuesAsText("subPath"))
                .containsExactly("data");
    }

    @Test
    void pravegasLayoutStaysInTheOperatorsServiceAndGetsTheFilesOfRoot() {
        List<JsonNode> objects =
                Chart.render(Chart.NEW_CLUSTER, "{layout: pravega, fullnameOverride: zk}");
        JsonNode pod = Deploy.find(objects, "StatefulSet", "zk").at("/spec/template");
        assertThat(pod.at("/metadata/labels/app").asText()).isEqualTo("zk");
        assertThat(pod.findValuesAsText("fsGroupChangePolicy")).containsExactly("Always");
        assertThat(Deploy.find(objects, "ConfigMap", "zk").at("/data/zoo.cfg").asText())
                .contains("server.1=zk-0.zk-headless.default.svc:");
    }

    @Test
    void aLayoutNeedsVolumes() {
        assertThatThrownBy(() ->
                        Chart.render(
                                Chart.NEW_CLUSTER,
                                "{layout: pravega, storage: {persistent: false}}"))
                .hasMessageContaining("storage.persistent: must be true");
    }

    @Test
    void aNameThatLooksLikeABooleanStaysText() {
        JsonNode service =
                Deploy.find(
                        Chart.render(Chart.NEW_CLUSTER, "nameOverride: 'true'"),
                        "Service",
                        "zabra-true");
        assertThat(service.at("/spec/selector").path("app.kubernetes.io/name").isTextual())
                .isTrue();
    }
}
