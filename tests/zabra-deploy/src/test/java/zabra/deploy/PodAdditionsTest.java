package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets, variables, volumes and containers that the values add to the pods. */
final class PodAdditionsTest {
    private static JsonNode pod(List<JsonNode> objects) {
        objects.forEach(Api::check);
        return Deploy.find(objects, "StatefulSet", "zabra").at("/spec/template/spec");
    }

    @ParameterizedTest
    @CsvSource({"usersSecret, /users, /conf/jaas.conf", "jaasSecret, /jaas, /jaas/jaas.conf"})
    void loginsComeFromASecretAlsoAfterAnUpgrade(
            String value, String mount, String file, @TempDir Path copy) throws IOException {
        JsonNode pod = pod(Chart.upgraded(copy, "c3034e4", "auth: {" + value + ": ours}"));
        assertThat(pod.findValuesAsText("secretName")).containsExactly("ours");
        assertThat(pod.findValuesAsText("mountPath")).contains(mount);
        assertThat(pod.at("/containers/0/command").toString()).contains("login.config=" + file);
    }

    @Test
    void aRequiredLoginNeedsUsers() {
        assertThatThrownBy(() -> Chart.render(Chart.NEW_CLUSTER, "auth: {required: true}"))
                .hasMessageContaining("Set auth.usersSecret");
    }

    @ParameterizedTest
    @CsvSource({"1.28.0, init, zabra side backup", "1.29.0, init side:Always backup:Always, zabra"})
    void sidecarsAreNativeWhereTheClusterHasThem(String cluster, String first, String then) {
        String values =
                """
                backup: {to: 's3://b'}
                initContainers: [{name: init, image: a}]
                sidecars: [{name: side, image: a}]
                """;
        JsonNode pod = pod(Chart.render(cluster, values));
        assertThat(pod.path("initContainers"))
                .extracting(PodAdditionsTest::nameAndPolicy)
                .containsExactly(first.split(" ", -1));
        assertThat(pod.path("containers"))
                .extracting(PodAdditionsTest::nameAndPolicy)
                .containsExactly(then.split(" ", -1));
    }

    private static String nameAndPolicy(JsonNode container) {
        String policy = container.path("restartPolicy").asText();
        return container.path("name").asText() + (policy.isEmpty() ? "" : ":" + policy);
    }

    @Test
    void variablesAndVolumesStayAsTheyWereWritten() {
        String values =
                """
                extraEnv: [{name: A, value: '{{ a }}: "#'}]
                extraEnvFrom: [{secretRef: {name: more}}]
                extraVolumes: [{name: tmp, emptyDir: {}}]
                extraVolumeMounts: [{name: tmp, mountPath: /tmp}]
                """;
        JsonNode pod = pod(Chart.render(Chart.NEW_CLUSTER, values));
        assertThat(pod.findValuesAsText("value")).containsExactly("true", "{{ a }}: \"#");
        assertThat(pod.at("/containers/0/envFrom/0/secretRef/name").asText()).isEqualTo("more");
        assertThat(pod.findValuesAsText("mountPath")).contains("/tmp");
        assertThat(pod.path("volumes").findValuesAsText("name")).contains("tmp");
    }
}
