package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.list;
import static zabra.server.config.Values.matching;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.port;
import static zabra.server.config.Values.text;
import static zabra.server.config.Values.trueOrFalse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import zabra.network.http.HttpPortOptions;
import zabra.network.tls.ClientAuth;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The keys of metrics, the admin server, probes, the console and logs. */
final class MonitorKeys {
    static final KeyGroup KEYS = new KeyGroup("Monitoring");
    private static final String PROMETHEUS =
            "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
    private static final String NO_METRICS =
            "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider";

    static final Applied<String> METRICS_PROVIDER =
            KEYS.plain("metricsProvider.className", metricsProvider(), NO_METRICS)
                    .showsDefault("none")
                    .provedBy(START)
                    .means(
                            "`org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider`:"
                                    + " serves the metrics of `mntr` as `/metrics`");
    static final Applied<Integer> METRICS_PORT =
            KEYS.plain("metricsProvider.httpPort", port(), 7000)
                    .provedBy(START)
                    .means("port of that page");
    static final Applied<String> METRICS_HOST =
            KEYS.plain("metricsProvider.httpHost", text(), "")
                    .showsDefault("any")
                    .provedBy(START)
                    .means("address of that port");
    static final Applied<Integer> SECURE_METRICS_PORT =
            KEYS.plain("metricsProvider.httpsPort", port(), 0)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means(
                            "TLS port of that page; 0: none. With it, `metricsProvider.httpPort` is"
                                    + " open only if you set it. Both may be the same port");
    static final StoreKeys SECURE_METRICS_KEYS =
            StoreKeys.declare(
                    KEYS,
                    "metricsProvider.ssl.keyStore.",
                    Names::plain,
                    START,
                    "`tls.certificate`",
                    "certificate and key of that port");
    static final StoreKeys SECURE_METRICS_TRUSTED =
            StoreKeys.declare(
                    KEYS,
                    "metricsProvider.ssl.trustStore.",
                    Names::plain,
                    START,
                    "`tls.authority`, else the authorities that Java trusts",
                    "authorities that sign its clients' certificates");
    static final Applied<Boolean> SECURE_METRICS_NEED =
            KEYS.plain("metricsProvider.ssl.need.client.auth", onlyTrue(), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("its clients must have a certificate");
    static final Applied<Boolean> SECURE_METRICS_WANT =
            KEYS.plain("metricsProvider.ssl.want.client.auth", onlyTrue(), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("they are asked for one");
    static final Applied<List<String>> SECURE_METRICS_PROTOCOLS =
            KEYS.plain("metricsProvider.ssl.enabledProtocols", TlsKeySet.PROTOCOLS, List.of())
                    .showsDefault("TLSv1.3, TLSv1.2")
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("its TLS versions");
    static final Applied<List<String>> SECURE_METRICS_CIPHERS =
            KEYS.plain("metricsProvider.ssl.ciphersuites", TlsKeySet.CIPHERS, List.of())
                    .showsDefault("those of Java")
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("its cipher suites");
    static final Applied<Boolean> ADMIN_ENABLED =
            KEYS.prefixed("admin.enableServer", trueOrFalse().or(true, "it counts as true"), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means(
                            "there is an admin server, see"
                                    + " [monitoring.md](monitoring.md#the-admin-server)");

    /** ZooKeeper listens on all addresses by default, which exposes its reports. */
    static final Applied<String> ADMIN_ADDRESS =
            KEYS.prefixed("admin.serverAddress", text(), "127.0.0.1")
                    .provedBy(START)
                    .means("its address; `0.0.0.0`: any");

    static final Applied<Integer> ADMIN_PORT =
            KEYS.prefixed("admin.serverPort", port(), 8080)
                    .provedBy(START)
                    .means(
                            "its port. If another process uses it, the server warns, and has no"
                                    + " admin server. 0: any free port, which the log names");
    static final Applied<String> ADMIN_URL =
            KEYS.prefixed(
                            "admin.commandURL",
                            matching("/[^?#\\s]*[^?#\\s/]", "a path such as /commands"),
                            "/commands")
                    .provedBy(START)
                    .means("the path of its commands");
    static final Applied<Boolean> ADMIN_SNAPSHOTS =
            KEYS.prefixed("admin.snapshot.enabled", onlyTrue(), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("it takes and sends snapshots");
    static final Applied<Boolean> ADMIN_RESTORES =
            KEYS.prefixed("admin.restore.enabled", onlyTrue(), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("it restores snapshots");
    static final Applied<Integer> ADMIN_INTERVAL =
            KEYS.prefixed("admin.rateLimiterIntervalInMS", atLeast(0, "(ms)"), 300_000)
                    .provedBy(START)
                    .means("least time between two snapshots, and between two restores, in ms");
    static final Applied<Boolean> ADMIN_ONLY_TLS =
            KEYS.prefixed("admin.forceHttps", onlyTrue(), false)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means(
                            "it only accepts TLS, with the certificate of"
                                    + " `ssl.quorum.keyStore.location`. With `tls.certificate` it"
                                    + " always does");
    static final Applied<Boolean> ADMIN_BOTH =
            KEYS.prefixed("admin.portUnification", onlyTrue(), false)
                    .provedBy(START)
                    .means("it accepts connections with and without TLS");
    static final Applied<Boolean> ADMIN_CERTIFICATE =
            KEYS.prefixed("admin.needClientAuth", onlyTrue(), false)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("a client that connects to it by TLS must have a certificate");
    static final Applied<Boolean> ADMIN_FORWARDED =
            KEYS.prefixed("IPAuthenticationProvider.usexforwardedfor", onlyTrue(), false)
                    .provedBy(START)
                    .means(
                            "for the scheme `ip` at the admin server, the address is the last one"
                                + " in the header `X-Forwarded-For`. Only use this behind a proxy"
                                + " that sets the header");
    static final Applied<Integer> HEALTH_PORT =
            KEYS.own("health.port", port(), 0)
                    .provedBy(START)
                    .means("port of the pages `/livez`, `/readyz` and `/startupz`; 0: none");
    static final Applied<String> HEALTH_ADDRESS =
            KEYS.own("health.address", text(), "")
                    .showsDefault("any")
                    .provedBy(START)
                    .means("address of that port");
    static final Applied<Integer> CONSOLE_PORT =
            KEYS.own("console.port", port(), 0)
                    .provedBy(START)
                    .means("port of the [console](console.md); 0: none");
    static final Applied<String> CONSOLE_ADDRESS =
            KEYS.own(
                            "console.address",
                            matching("\\S+", "an address, or 0.0.0.0 for all"),
                            "127.0.0.1")
                    .provedBy(START)
                    .means("its address; `0.0.0.0`: any");
    static final Applied<Boolean> CONSOLE_WRITE =
            KEYS.own("console.write", trueOrFalse(), false)
                    .provedBy(START)
                    .means(
                            "its users may change znodes and limits, and end sessions, if they have"
                                    + " the permission");
    static final Applied<String> CONSOLE_HOSTS =
            KEYS.own(
                            "console.hosts",
                            matching("[-\\w., ]*", "host names without ports, separated by commas"),
                            "")
                    .provedBy(START)
                    .means(
                            "host names under which browsers may open it, separated by commas."
                                    + " `localhost` and IP addresses always work");
    static final Applied<Boolean> CONSOLE_IP_IDENTITY =
            KEYS.own("console.ipIdentity", trueOrFalse(), false)
                    .provedBy(START)
                    .means(
                            "a browser's address counts for `ip` ACLs. Behind a proxy or a tunnel,"
                                    + " all users have the same address");
    static final Applied<String> CONSOLE_LINKS =
            KEYS.own(
                            "console.links",
                            matching(
                                    "(\\d{1,18}=https?://[^\\s,#]+ *(, *|$))*",
                                    "a list such as 1=https://zk1:8181/,2=https://zk2:8181/"),
                            "")
                    .provedBy(START)
                    .means(
                            "links to the consoles of the members:"
                                    + " `1=https://zk1:8181/,2=https://zk2:8181/`");
    static final Applied<List<String>> STATUS_ACCEPT =
            KEYS.own("status.accept", list("ids of findings, separated by commas"), List.of())
                    .live()
                    .provedBy(START)
                    .means(
                            "[findings](status.md#accept-a-finding) that `zabra status` and the"
                                    + " console do not count");
    static final Applied<Boolean> AUDIT =
            KEYS.prefixed("audit.enable", onlyTrue(), false)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means(
                            "the server writes an audit log, see"
                                    + " [monitoring.md](monitoring.md#the-audit-log)");
    static final Applied<Boolean> PAUSES =
            KEYS.prefixed("jvm.pause.monitor", onlyTrue(), false)
                    .provedBy(START)
                    .means(
                            "the server measures how long its process stands still:"
                                    + " `jvm_pause_time_ms`");
    static final Applied<Integer> PAUSE_SLEEP =
            KEYS.prefixed("jvm.pause.sleep.time.ms", atLeast(1, "(ms)"), 500)
                    .provedBy(START)
                    .means("interval of this measurement, in ms");
    static final Applied<Integer> PAUSE_INFO =
            KEYS.prefixed("jvm.pause.info-threshold.ms", atLeast(0, "(ms)"), 1000)
                    .provedBy(START)
                    .means("a longer pause is logged, in ms");
    static final Applied<Integer> PAUSE_WARN =
            KEYS.prefixed("jvm.pause.warn-threshold.ms", atLeast(0, "(ms)"), 10_000)
                    .provedBy(START)
                    .means("a longer pause is logged as a warning, in ms");

    private MonitorKeys() {}

    static HttpConfig http(Settings settings, TlsAssembly tls) {
        AdminConfig admin = admin(settings, tls);
        HttpPortOptions health =
                new HttpPortOptions(settings.get(HEALTH_PORT), settings.get(HEALTH_ADDRESS));
        HttpPortOptions plain = metricsPort(settings, METRICS_PORT);
        HttpPortOptions secure = metricsPort(settings, SECURE_METRICS_PORT);
        if (!settings.get(METRICS_PROVIDER).equals(PROMETHEUS)) {
            for (ConfigKey key : List.of(METRICS_PORT, METRICS_HOST, SECURE_METRICS_PORT)) {
                if (settings.has(key)) {
                    settings.warn(
                            NO_EFFECT,
                            key,
                            "no effect, because metricsProvider.className is not that of"
                                    + " Prometheus");
                }
            }
            return new HttpConfig(
                    health, HttpPortOptions.OFF, admin, Optional.empty(), console(settings));
        }
        if (!secure.isListening()) {
            return new HttpConfig(health, plain, admin, Optional.empty(), console(settings));
        }
        // The default port would serve the same metrics without TLS.
        return new HttpConfig(
                health,
                settings.has(METRICS_PORT) ? plain : HttpPortOptions.OFF,
                admin,
                tls.metrics().map(options -> new HttpConfig.SecurePort(secure, options)),
                console(settings));
    }

    private static HttpPortOptions metricsPort(Settings settings, Applied<Integer> key) {
        String host = settings.get(METRICS_HOST);
        return new HttpPortOptions(settings.get(key), host.equals("0.0.0.0") ? "" : host);
    }

    static PauseConfig pauses(Settings settings) {
        return new PauseConfig(
                settings.get(PAUSES),
                settings.get(PAUSE_SLEEP),
                settings.get(PAUSE_INFO),
                settings.get(PAUSE_WARN));
    }

    /**
     * @param tls supplies the TLS settings
     */
    private static AdminConfig admin(Settings settings, TlsAssembly tls) {
        if (!settings.get(ADMIN_ENABLED)) {
            return AdminConfig.OFF;
        }
        int port = settings.get(ADMIN_PORT);
        String address = settings.get(ADMIN_ADDRESS);
        return new AdminConfig(
                new HttpPortOptions(
                        port == 0 ? HttpPortOptions.ANY_FREE : port,
                        address.equals("0.0.0.0") ? "" : address),
                tls.adminMode(),
                tls.admin(),
                settings.get(ADMIN_URL),
                settings.get(ADMIN_SNAPSHOTS),
                settings.get(ADMIN_RESTORES),
                settings.get(ADMIN_INTERVAL),
                settings.get(ADMIN_FORWARDED));
    }

    static ConsoleConfig console(Settings settings) {
        Map<Long, String> links = new HashMap<>();
        for (String link : items(settings.get(CONSOLE_LINKS))) {
            String[] parts = link.split("=", 2);
            links.put(Long.valueOf(parts[0]), parts[1]);
        }
        ConsoleConfig console =
                new ConsoleConfig(
                        new HttpPortOptions(
                                settings.get(CONSOLE_PORT), settings.get(CONSOLE_ADDRESS)),
                        settings.get(CONSOLE_WRITE),
                        items(settings.get(CONSOLE_HOSTS)),
                        settings.get(CONSOLE_IP_IDENTITY),
                        links);
        return console.port().isListening() ? console : ConsoleConfig.OFF;
    }

    private static List<String> items(String list) {
        return Stream.of(list.split("[, ]", -1)).filter(item -> !item.isEmpty()).toList();
    }

    static ClientAuth metricsClientAuth(Settings settings) {
        if (settings.get(SECURE_METRICS_NEED)) {
            return ClientAuth.NEED;
        }
        return settings.get(SECURE_METRICS_WANT) ? ClientAuth.WANT : ClientAuth.NONE;
    }

    private static Values<String> metricsProvider() {
        String another = "org.apache.zookeeper.metrics.impl.NullMetricsProvider";
        Set<String> classes = Set.of(PROMETHEUS, NO_METRICS, another);
        return new Values<>(
                text -> {
                    if (!classes.contains(text)) {
                        throw new IllegalArgumentException("metrics provider class was not found");
                    }
                    return text;
                },
                PROMETHEUS + " or " + NO_METRICS);
    }
}
