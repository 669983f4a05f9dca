package zabra.server.config;

import java.util.ArrayList;
import java.util.List;
import zabra.network.http.HttpPortOptions;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** Declares and reads the keys of the admin server. */
final class AdminKeys {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String ANY = "0.0.0.0";

    private static final List<Applied<?>> ALL = new ArrayList<>();

    private AdminKeys() {}

    static final Applied<Boolean> ENABLED =
            key("admin.enableServer", Values.trueOrFalse().or(true, "it counts as true"), true);

    /** ZooKeeper listens on all addresses by default, which exposes its reports. */
    static final Applied<String> ADDRESS = key("admin.serverAddress", Values.text(), LOOPBACK);

    static final Applied<Integer> PORT = key("admin.serverPort", Values.whole(0, 65535, ""), 8080);
    static final Applied<String> URL =
            key(
                    "admin.commandURL",
                    Values.matching("/[^?#\\s]*[^?#\\s/]", "a path such as /commands"),
                    AdminConfig.OFF.url());
    static final Applied<Boolean> SNAPSHOTS =
            key("admin.snapshot.enabled", Values.onlyTrue(), true);
    static final Applied<Boolean> RESTORES = key("admin.restore.enabled", Values.onlyTrue(), true);
    static final Applied<Integer> INTERVAL =
            key(
                    "admin.rateLimiterIntervalInMS",
                    Values.whole(0, Integer.MAX_VALUE, "(ms)"),
                    AdminConfig.OFF.intervalMillis());
    static final Applied<Boolean> BOTH = key("admin.portUnification", Values.onlyTrue(), false);
    static final Applied<Boolean> ONLY_TLS = key("admin.forceHttps", Values.onlyTrue(), false);
    static final Applied<Boolean> CERTIFICATE =
            key("admin.needClientAuth", Values.onlyTrue(), false);
    static final Applied<Boolean> FORWARDED =
            key("IPAuthenticationProvider.usexforwardedfor", Values.onlyTrue(), false);

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

    /**
     * @param tls supplies the TLS settings
     */
    static AdminConfig config(Settings settings, TlsAssembly tls) {
        if (!settings.get(ENABLED)) {
            return AdminConfig.OFF;
        }
        int port = settings.get(PORT);
        String address = settings.get(ADDRESS);
        return new AdminConfig(
                new HttpPortOptions(
                        port == 0 ? HttpPortOptions.ANY_FREE : port,
                        address.equals(ANY) ? "" : address),
                tls.adminMode(),
                tls.admin(),
                settings.get(URL),
                settings.get(SNAPSHOTS),
                settings.get(RESTORES),
                settings.get(INTERVAL),
                settings.get(FORWARDED),
                "");
    }

    private static <T> Applied<T> key(String name, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(Names.prefixed(name), values, fallback, false);
        ALL.add(key);
        return key;
    }
}
