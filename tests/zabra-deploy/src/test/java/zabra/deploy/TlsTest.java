package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** That servers find their certificate, and others what it is for. */
final class TlsTest {
    @TempDir Path copy;

    private static Properties config(List<JsonNode> objects) throws IOException {
        Properties keys = new Properties();
        keys.load(
                new StringReader(
                        Deploy.find(objects, "ConfigMap", "zabra").at("/data/zoo.cfg").asText()));
        return keys;
    }

    private static JsonNode named(JsonNode list, String name) {
        return list.valueStream()
                .filter(one -> one.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + list));
    }

    private static void assertMounted(JsonNode pod, String secret, String directory) {
        JsonNode mount = named(pod.at("/containers/0/volumeMounts"), "tls");
        assertThat(mount.path("mountPath").asText()).isEqualTo(directory);
        // A part of a volume would not be renewed.
        assertThat(mount.has("subPath")).isFalse();
        assertThat(named(pod.path("volumes"), "tls").at("/secret/secretName").asText())
                .isEqualTo(secret);
        assertThat(named(pod.at("/containers/0/env"), "ZABRA_TLS").path("value").asText())
                .isEqualTo(directory);
    }

    @Test
    void theSecretIsWhereTheConfigSaysAndWhereCommandsLook() throws IOException {
        String values = "tls: {secret: servers}\nobservers: {replicas: 1}\n";
        List<JsonNode> objects = Chart.render(Chart.NEW_CLUSTER, values);
        Properties keys = config(objects);
        assertThat(keys)
                .containsEntry("tls.certificate", "/tls/tls.crt")
                .containsEntry("tls.key", "/tls/tls.key")
                .containsEntry("tls.authority", "/tls/ca.crt");
        for (String set : List.of("zabra", "zabra-observer")) {
            assertMounted(
                    Deploy.find(objects, "StatefulSet", set).at("/spec/template/spec"),
                    "servers",
                    "/tls");
        }
        assertMounted(Chart.test(copy, values).path("spec"), "servers", "/tls");
    }

    @Test
    void theCertificateNamesEveryServerAndService() throws IOException {
        List<JsonNode> objects =
                Chart.render(
                        Chart.NEW_CLUSTER,
                        "tls: {certManager: {issuer: ours}}\nobservers: {replicas: 2}");
        JsonNode certificate = Deploy.find(objects, "Certificate", "zabra").path("spec");
        List<String> names = new ArrayList<>();
        certificate.path("dnsNames").forEach(name -> names.add(name.asText()));
        Properties keys = config(objects);
        List<String> servers =
                keys.stringPropertyNames().stream()
                        .filter(key -> key.startsWith("server."))
                        .map(key -> keys.getProperty(key).replaceAll(":.*", ""))
                        .toList();
        assertThat(servers).hasSize(5);
        assertThat(names)
                .doesNotHaveDuplicates()
                .containsAll(servers)
                .contains("localhost", "zabra", "zabra.default.svc.cluster.local")
                .contains("*.zabra-headless", "*.zabra-headless.default.svc.cluster.local");
        assertThat(certificate.path("usages").valueStream().map(JsonNode::asText))
                .as("a server connects to others, too")
                .contains("server auth", "client auth");
        assertMounted(
                Deploy.find(objects, "StatefulSet", "zabra").at("/spec/template/spec"),
                certificate.path("secretName").asText(),
                "/tls");
    }

    @ParameterizedTest
    @CsvSource({
        "allow, true, false, ''",
        "prefer, true, , HTTPS",
        "require, , , HTTPS",
    })
    void eachStepUnderstandsTheOneBeforeIt(String mode, String both, String speaks, String scheme)
            throws IOException {
        List<JsonNode> objects =
                Chart.render(
                        Chart.NEW_CLUSTER,
                        "tls: {secret: servers, mode: "
                                + mode
                                + "}\nmetrics: {podMonitor: {enabled: true}}");
        Properties keys = config(objects);
        assertThat(keys.getProperty("client.portUnification")).isEqualTo(both);
        assertThat(keys.getProperty("portUnification")).isEqualTo(both);
        assertThat(keys.getProperty("sslQuorum")).isEqualTo(speaks);
        JsonNode container =
                Deploy.find(objects, "StatefulSet", "zabra").at("/spec/template/spec/containers/0");
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            assertThat(container.at("/" + probe + "/httpGet/scheme").asText()).isEqualTo(scheme);
        }
        assertThat(
                        Deploy.find(objects, "PodMonitor", "zabra")
                                .at("/spec/podMetricsEndpoints/0/scheme")
                                .asText())
                .isEqualToIgnoringCase(scheme);
    }

    @Test
    void anExternalIssuerAndAClusterThatChoosesTheUserAreAccepted() throws Exception {
        var objects =
                Chart.render(
                        Chart.NEW_CLUSTER,
                        "tls: {certManager: {issuer: ours, kind: StepIssuer, group:"
                                + " certmanager.step.sm}}\n"
                                + "user: auto\n"
                                + "config: {fips-mode: true}");
        assertThat(
                        Deploy.find(objects, "Certificate", "zabra")
                                .at("/spec/issuerRef/group")
                                .asText())
                .isEqualTo("certmanager.step.sm");
        assertThat(
                        Deploy.find(objects, "StatefulSet", "zabra")
                                .at("/spec/template/spec/securityContext")
                                .toString())
                .contains("runAsNonRoot")
                .doesNotContain("10001");
    }
}
