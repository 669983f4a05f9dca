package zabra.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes valid values for each key of the catalog, from the type of the key alone. */
public final class OtherValues {
    /** Stands for a port that nobody uses. */
    public static final String FREE_PORT = "FREE";

    private static final List<String> NUMBERS = List.of("1", "0", "100000", "16777216");
    private static final List<String> CHOICES =
            List.of(
                    "true",
                    "false",
                    "yes",
                    "no",
                    "agreed",
                    "none",
                    "want",
                    "need",
                    "observer",
                    "kubernetes",
                    "listed",
                    "any",
                    "last-resort",
                    "gz",
                    "JKS",
                    "OPENSSL",
                    "RULE:[1:other]");
    private static final List<String> TEXTS =
            List.of(
                    "other",
                    "other-1",
                    "digest:other:b3RoZXI=",
                    "TLSv1.2",
                    "SHA-256",
                    "/other",
                    "1=https://other/",
                    "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");

    /** The values that the type of a key does not suggest. */
    private static final Map<String, String> BY_NAME =
            Map.of(
                    "ciphersuites", "TLS_AES_128_GCM_SHA256",
                    "enabledProtocols", "TLSv1.2",
                    "Address", "localhost",
                    ".address", "localhost",
                    "httpHost", "localhost",
                    "login.config", "HOME/other.conf",
                    "keyStore.location", "HOME/others/server-1/tls.crt",
                    "tls.certificate", "HOME/others/server-1/tls.crt",
                    "tls.key", "HOME/others/server-1/tls.key",
                    "identityPattern", "URI:other");

    /** The test ensembles set these keys, or a line with the default has an effect of its own. */
    private static final String WITH_DEFAULT =
            "sslQuorum|client.portUnification|quorum.auth.*|fips-mode|.*hostnameVerification|forceSync";

    private OtherValues() {}

    /** Each key has at least one value. A path begins with HOME. */
    public static Map<String, List<String>> ofAllKeys() {
        Map<String, List<String>> all = new LinkedHashMap<>();
        KeyCatalog.applied().forEach(key -> all.put(key.names().key(), of(key)));
        return all;
    }

    private static List<String> of(ConfigKey.Applied<?> key) {
        String name = key.names().key();
        for (Map.Entry<String, String> special : BY_NAME.entrySet()) {
            if (name.endsWith(special.getKey())) {
                return List.of(special.getValue());
            }
        }
        if (name.matches(".*[pP]ort")) {
            return List.of(FREE_PORT, "0");
        }
        Object sample = key.fallback() != null ? key.fallback() : parse(key, "16777216").orElse("");
        List<String> values =
                switch (sample) {
                    case Number _, Duration _ -> distinct(key, NUMBERS);
                    case Path _ ->
                            List.of(name.endsWith("Dir") ? "HOME/empty" : "HOME/others/ca.crt");
                    default ->
                            parse(key, "other").filter(OtherValues::isText).isPresent()
                                    ? List.of("other")
                                    : distinct(key, CHOICES);
                };
        return values.isEmpty() ? distinct(key, TEXTS).stream().limit(1).toList() : values;
    }

    private static boolean isText(Object value) {
        return value instanceof String || value instanceof List<?>;
    }

    /** The valid texts, without those that mean the same as an earlier one. */
    private static List<String> distinct(ConfigKey.Applied<?> key, List<String> texts) {
        Map<Object, String> byValue = new LinkedHashMap<>();
        texts.forEach(
                text -> parse(key, text).ifPresent(value -> byValue.putIfAbsent(value, text)));
        List<String> found = new ArrayList<>(byValue.values());
        found.remove("16777216");
        if (!key.names().key().matches(WITH_DEFAULT)) {
            found.remove(byValue.get(key.fallback()));
        }
        return found.isEmpty() ? List.copyOf(byValue.values()) : found;
    }

    private static Optional<Object> parse(ConfigKey.Applied<?> key, String text) {
        try {
            return Optional.ofNullable(key.values().parse().apply(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
