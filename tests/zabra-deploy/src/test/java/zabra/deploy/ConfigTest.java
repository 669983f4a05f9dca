package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;

/** What the server makes of the configuration that the chart gives it. */
final class ConfigTest {
    @TempDir Path directory;

    private LoadedConfig read(List<JsonNode> objects, String set, int ordinal) throws Exception {
        JsonNode container =
                Deploy.find(objects, "StatefulSet", set).at("/spec/template/spec/containers/0");
        Map<String, String> environment = new TreeMap<>();
        for (JsonNode variable : container.path("env")) {
            String path = variable.at("/valueFrom/fieldRef/fieldPath").asText();
            environment.put(
                    variable.path("name").asText(),
                    switch (path) {
                        case "metadata.name" -> set + "-" + ordinal;
                        case "metadata.labels['topology.kubernetes.io/zone']" ->
                                ordinal == 0 ? "" : "zone-" + ordinal;
                        default -> variable.path("value").asText();
                    });
        }
        Path file = directory.resolve("zoo.cfg");
        Files.writeString(
                file, Deploy.find(objects, "ConfigMap", "zabra").at("/data/zoo.cfg").asText());
        return ConfigReader.of(environment, new Properties()).read(file, List.of());
    }

    private static int port(List<JsonNode> objects, String set, String name) {
        for (JsonNode port :
                Deploy.find(objects, "StatefulSet", set)
                        .at("/spec/template/spec/containers/0/ports")) {
            if (port.path("name").asText().equals(name)) {
                return port.path("containerPort").asInt();
            }
        }
        throw new AssertionError("no port " + name);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas: 3 | zabra | 2 | 3",
                "replicas: 5 | zabra | 0 | 1",
                "observers: {replicas: 2} | zabra | 0 | 1",
                "observers: {replicas: 2} | zabra-observer | 1 | 102",
                "{replicas: 1, observers: {replicas: 1}} | zabra | 0 | 1",
                "{config: {maxClientCnxns: 100000000}} | zabra | 0 | 1",
                "tls: {secret: servers, mode: allow} | zabra | 1 | 2",
                "tls: {secret: servers, mode: prefer} | zabra | 1 | 2",
                "auth: {usersSecret: users, superUser: admin} | zabra | 1 | 2",
                "tls: {secret: servers} | zabra | 1 | 2"
            })
    void aPodIsTheMemberThatItsNameSays(String values, String set, int ordinal, long sid)
            throws Exception {
        List<JsonNode> objects = Chart.render(Chart.NEW_CLUSTER, values);
        LoadedConfig loaded = read(objects, set, ordinal);
        assertThat(loaded.warnings()).isEmpty();
        var ensemble = loaded.config().ensemble().orElseThrow();
        assertThat(ensemble.sid()).isEqualTo(sid);
        assertThat(ensemble.observer()).isEqualTo(set.endsWith("observer"));
        assertThat(ensemble.mayBegin()).isTrue();
        assertThat(ensemble.self().endpoints().getFirst().quorumAddress().host())
                .isEqualTo(set + "-" + ordinal + ".zabra-headless");
        assertThat(loaded.config().identity().cluster()).isEqualTo("zabra");
        assertThat(loaded.config().http().health().port()).isEqualTo(port(objects, set, "health"));
        assertThat(loaded.config().http().metrics().port())
                .isEqualTo(port(objects, set, "metrics"));
        assertThat(loaded.config().clientPort().port()).isEqualTo(port(objects, set, "client"));
    }

    @ParameterizedTest
    @CsvSource({"'', 127.0.0.1, 2", "zk.example.com, 0.0.0.0, 3"})
    void onlyHostNamesOpenTheConsoleToTheCluster(String hosts, String address, int services)
            throws Exception {
        List<JsonNode> objects =
                Chart.render(Chart.NEW_CLUSTER, "console: {enabled: true, hosts: [" + hosts + "]}");
        var console = read(objects, "zabra", 0).config().http().console().port();
        assertThat(console.host()).isEqualTo(address);
        assertThat(console.port()).isEqualTo(8181);
        assertThat(objects)
                .filteredOn(object -> object.path("kind").asText().equals("Service"))
                .hasSize(services);
    }

    /** The first pod has no label with a zone. */
    @ParameterizedTest
    @CsvSource({"0, ''", "1, zone-1"})
    void aPodHasTheZoneOfItsLabel(int ordinal, String zone) throws Exception {
        LoadedConfig loaded = read(Chart.render(Chart.NEW_CLUSTER, ""), "zabra", ordinal);
        assertThat(loaded.config().ensemble().orElseThrow().zone()).isEqualTo(zone);
    }

    /** Such a pod has no server line: kubectl scale does not change the configuration. */
    @Test
    void aPodMoreThanTheConfigurationKnowsIsAServerThatJoins() throws Exception {
        LoadedConfig loaded = read(Chart.render(Chart.NEW_CLUSTER, ""), "zabra", 4);
        var ensemble = loaded.config().ensemble().orElseThrow();
        assertThat(ensemble.self().endpoints().getFirst().host())
                .isEqualTo("zabra-4.zabra-headless");
        assertThat(ensemble.membership().voters()).containsExactly(1L, 2L, 3L);
        assertThat(ensemble.scaling().orElseThrow().name()).isEqualTo("zabra");
        assertThat(ensemble.votersMin()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "stopWaitSeconds: 0", "terminationGracePeriodSeconds: 30"})
    void aPodThatIsDeletedHasTimeToWaitForOthersAndThenToStop(String values) throws Exception {
        List<JsonNode> objects = Chart.render(Chart.NEW_CLUSTER, values);
        int wait = read(objects, "zabra", 0).config().ensemble().orElseThrow().stopWaitSeconds();
        assertThat(wait).isEqualTo(values.startsWith("stopWait") ? 0 : 600);
        assertThat(
                        Deploy.find(objects, "StatefulSet", "zabra")
                                .at("/spec/template/spec/terminationGracePeriodSeconds")
                                .asInt())
                .isEqualTo(wait + (values.startsWith("termination") ? 30 : 60));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{replicas: 1, scaling: false} | false",
                "replicas: 1 | true",
                "replicas: 3 | true"
            })
    void aSilentLeaderIsGivenUpInLessThanThreeSeconds(String values, boolean ensemble)
            throws Exception {
        LoadedConfig loaded = read(Chart.render(Chart.NEW_CLUSTER, values), "zabra", 0);
        assertThat(loaded.config().ensemble().isPresent()).isEqualTo(ensemble);
        int tick = loaded.config().sessions().tickMillis();
        loaded.config()
                .ensemble()
                .ifPresent(member -> assertThat(member.syncLimit() * tick).isBetween(2_000, 3_000));
        assertThat(loaded.config().sessions().timeoutMillisMax()).isEqualTo(60_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "config: {maxClientCnxns: 200, maxCnxns: 900, jute.maxbuffer: 4194304} | false",
                "config: {4lw.commands.whitelist: '*'} | false",
                "config: {maxSessionTimeout: 90000} | true",
                "config: {maxClientCnxns: many} | true",
                "config: {minSessionTimeout: 20000} | true",
                "config: {member.admit: listed} | false",
                "config: {enforce.auth.enabled: true} | true",
                "config: {sessionRequireClientSASLAuth: true} | true",
                "config: {syncLimit: 6} | true"
            })
    void onlyValidLiveKeysLeaveThePodsAlone(String values, boolean replaced) throws Exception {
        List<JsonNode> after = Chart.render(Chart.NEW_CLUSTER, values);
        List<JsonNode> before = Chart.render(Chart.NEW_CLUSTER, "");
        assertThat(
                        Deploy.find(after, "StatefulSet", "zabra")
                                .equals(Deploy.find(before, "StatefulSet", "zabra")))
                .isNotEqualTo(replaced);
        assertThat(read(before, "zabra", 0).config().origin().isWatched()).isTrue();
    }
}
