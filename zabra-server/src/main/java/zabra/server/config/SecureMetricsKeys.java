package zabra.server.config;

import java.util.ArrayList;
import java.util.List;
import zabra.network.tls.ClientAuth;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The keys that serve metrics by TLS. */
final class SecureMetricsKeys {
    private static final String PREFIX = "metricsProvider.";
    private static final List<Applied<?>> ALL = new ArrayList<>();

    private SecureMetricsKeys() {}

    static final Applied<Integer> PORT = key("httpsPort", Values.whole(0, 65535, ""), 0);
    static final StoreKeys KEYS = StoreKeys.declare(PREFIX + "ssl.keyStore.", Names::plain, ALL);
    static final StoreKeys TRUSTED =
            StoreKeys.declare(PREFIX + "ssl.trustStore.", Names::plain, ALL);
    static final Applied<Boolean> NEED = key("ssl.need.client.auth", Values.onlyTrue(), true);
    static final Applied<Boolean> WANT = key("ssl.want.client.auth", Values.onlyTrue(), true);
    static final Applied<List<String>> PROTOCOLS =
            key(
                    "ssl.enabledProtocols",
                    Values.list("TLS versions, separated by commas"),
                    List.of());
    static final Applied<List<String>> CIPHERS =
            key("ssl.ciphersuites", Values.list("cipher suites, separated by commas"), List.of());

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

    static ClientAuth clientAuth(Settings settings) {
        if (settings.get(NEED)) {
            return ClientAuth.NEED;
        }
        return settings.get(WANT) ? ClientAuth.WANT : ClientAuth.NONE;
    }

    private static <T> Applied<T> key(String name, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(Names.plain(PREFIX + name), values, fallback, false);
        ALL.add(key);
        return key;
    }
}
