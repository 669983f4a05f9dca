package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The settings with which Ansible and Kubernetes stop after a server that does not rejoin. */
final class RoundOfRestartsTest {
    @Test
    void thePlaybookWaitsForEachRunningServerBeforeItTakesTheNext() throws IOException {
        List<JsonNode> plays =
                Deploy.YAML
                        .readTree(Deploy.path("ansible/zabra.yml").toFile())
                        .valueStream()
                        .toList();
        assertThat(plays).allMatch(play -> play.path("any_errors_fatal").asBoolean());
        assertThat(plays)
                .filteredOn(play -> play.path("hosts").asText().endsWith("ing"))
                .hasSize(3)
                .allMatch(play -> play.path("serial").asInt() == 1)
                // Jackson gives the name of an alias, and the second play has the anchors.
                .allMatch(play -> play.path("tasks").asText().equals("tasks"));
        JsonNode last = plays.get(1).path("tasks").valueStream().toList().getLast();
        assertThat(plays.get(1).at("/vars/check").asText()).contains("--wait=");
        assertThat(last.path("ansible.builtin.shell").asText()).contains("zabra {{ check }} &&");
        assertThat(last.has("ignore_errors") || last.has("failed_when")).isFalse();
    }

    @Test
    void aStatefulSetReplacesOnePodAndWaitsUntilItsServerHasJoined() {
        assertThat(Chart.render(Chart.NEW_CLUSTER, "observers: {replicas: 2}"))
                .filteredOn(object -> object.path("kind").asText().equals("StatefulSet"))
                .hasSize(2)
                .allSatisfy(set -> {
                    assertThat(set.at("/spec/updateStrategy"))
                            .hasToString("{\"type\":\"RollingUpdate\"}");
                    assertThat(
                                    set.at(
                                                    "/spec/template/spec/containers/0/readinessProbe/httpGet/path")
                                            .asText())
                            .isEqualTo("/readyz");
                });
    }
}
