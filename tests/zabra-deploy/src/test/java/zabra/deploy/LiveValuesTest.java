package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.server.config.ConfigChange;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** The chart leaves the pods alone only for lines with which a server starts and reloads. */
@Tag("slow")
final class LiveValuesTest {
    private static final long SEED = Long.getLong("chart.seed", 1);
    private static final int MUTATIONS = 6;

    /**
     * Gives the real templates each case, and prints the zoo.cfg of the cases that replace no pod.
     */
    private static final String TEMPLATE =
            """
            {{- $base := .Values.config }}
            {{- $pods := include "zabra.configOfPods" . }}
            kind: Cases
            base: {{ include "zabra.config" . | toJson }}
            cases:
            {{- range $case := .Files.Get "cases.json" | fromJsonArray }}
            {{- $_ := set $.Values "config" (mergeOverwrite (deepCopy $base) $case) }}
            {{- if eq $pods (include "zabra.configOfPods" $) }}
            - {{ dict "case" $case "file" (include "zabra.config" $) | toJson }}
            {{- end }}
            {{- end }}
            """;

    /** Values that are right for some key, and values at the edges. */
    private static final List<String> VALUES =
            List.of(
                    "",
                    "0",
                    "1",
                    "-1",
                    "-2",
                    "43",
                    "500",
                    "5000",
                    "090000",
                    "999999999",
                    "2147483648",
                    "0x10000",
                    "0.5",
                    "1.5",
                    "9999d",
                    "true",
                    "false",
                    "yes",
                    "*",
                    "a\\",
                    "\\u12",
                    "listed",
                    "last-resort",
                    "z".repeat(64),
                    "digest",
                    "sasl",
                    "digestip",
                    "super:aGFzaA==");

    private static final List<String> IDENTITIES =
            List.of(
                    "sasl:ann;sasl:bob",
                    "sasl:ann,sasl:bob",
                    "ip:10.0.0.0/8",
                    "ip:10.0.0.0/33",
                    "ip:256.0.0.1",
                    "ip:10.0.0.0/8,ip:192.168.0.0/16",
                    "digest:ops",
                    "digest:ops:aGFzaA==;x509:CN=a,O=b",
                    "san:spiffe://a/b; ip:10.1.2.3",
                    "x509: ",
                    "sasl:ann;bob");

    private static final String NOISE = " ,;:=\\/.-#0x9a\r";

    @TempDir Path directory;

    private final Random random = new Random(SEED);

    private String mutated(String value) {
        int at = random.nextInt(value.length() + 1);
        int end = Math.min(value.length(), at + random.nextInt(2));
        return value.substring(0, at)
                + (random.nextInt(4) == 0 ? "" : NOISE.charAt(random.nextInt(NOISE.length())))
                + value.substring(end);
    }

    private List<Map<String, String>> cases(List<String> keys) {
        List<Map<String, String>> all = new ArrayList<>();
        for (String key : keys) {
            VALUES.forEach(value -> all.add(Map.of(key, value)));
            Stream.generate(() -> mutated(VALUES.get(random.nextInt(VALUES.size()))))
                    .limit(MUTATIONS)
                    .forEach(value -> all.add(Map.of(key, value)));
        }
        for (String value : keys.contains("load.administrators") ? IDENTITIES : List.<String>of()) {
            all.add(Map.of("load.administrators", value));
            Stream.generate(() -> mutated(value))
                    .limit(3 * MUTATIONS)
                    .forEach(other -> all.add(Map.of("load.administrators", other)));
        }
        return all;
    }

    private ServerConfig read(String text) throws Exception {
        return reader().read(write(text), List.of()).config();
    }

    private static ConfigReader reader() {
        return ConfigReader.of(
                Map.of("ZABRA_SET_MEMBER_NAME", "zabra-0", "ZABRA_SET_MEMBER_FIRST", "1"),
                new Properties());
    }

    private Path write(String text) throws Exception {
        return Files.writeString(directory.resolve("zoo.cfg"), text);
    }

    /** Returns the keys of the cases that replace no pod. */
    private Set<String> check(String values, List<Map<String, String>> cases) throws Exception {
        Path copy = Files.createDirectory(directory.resolve("chart"));
        new ObjectMapper().writeValue(copy.resolve("cases.json").toFile(), cases);
        JsonNode found =
                Chart.withTemplate(copy, TEMPLATE, values).stream()
                        .filter(object -> object.path("kind").asText().equals("Cases"))
                        .findFirst()
                        .orElseThrow();
        ServerConfig running = read(found.path("base").asText());
        Set<String> keys = new TreeSet<>();
        for (JsonNode alone : found.path("cases")) {
            assertThatCode(
                            () -> {
                                ServerConfig next =
                                        new ConfigChange(
                                                        running,
                                                        reader().read(
                                                                        write(
                                                                                alone.path("file")
                                                                                        .asText()),
                                                                        List.of()))
                                                .merge();
                                assertThat(next.requests().frameBytesMax())
                                        .as("room for a connect request")
                                        .isGreaterThan(44);
                            })
                    .as("%s, with seed %s", alone.path("case"), SEED)
                    .doesNotThrowAnyException();
            alone.path("case").fieldNames().forEachRemaining(keys::add);
        }
        return keys;
    }

    @Test
    void noWrongValueOfAnyLiveKeyLeavesThePodsAlone() throws Exception {
        Set<String> rolledOut = new TreeSet<>(ConfigChange.liveKeys());
        rolledOut.removeAll(check("auth: {usersSecret: users}", cases(ConfigChange.liveKeys())));
        assertThat(rolledOut)
                .allMatch(key ->
                        key.matches(
                                "enforce\\.auth.*|quorum\\.auth.*|sslQuorum|.*portUnification|m..SessionTimeout"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "config: {enforce.auth.schemes: ''}",
                "config: {enforce.auth.enabled: 'TRUE', enforce.auth.schemes: digest}",
                "{auth: {usersSecret: users, required: true}, config: {enforce.auth.enabled: true}}"
            })
    void norDoesAValueThatContradictsAnotherKey(String values) throws Exception {
        check(
                values,
                cases(
                        List.of(
                                "sessionRequireClientSASLAuth",
                                "enforce.auth.enabled",
                                "enforce.auth.schemes")));
    }
}
