package zabra.server.config;

import java.util.Optional;
import zabra.network.http.HttpPortOptions;
import zabra.network.tls.TlsOptions;

/**
 * The settings of the HTTP ports.
 *
 * @param health the port for health probes ({@code health.port}, {@code health.address})
 * @param metrics the port for Prometheus ({@code metricsProvider.httpPort})
 * @param admin ZooKeeper's commands ({@code admin.serverPort})
 * @param secureMetrics the TLS port for Prometheus ({@code metricsProvider.httpsPort})
 * @param console the web console ({@code console.port})
 */
public record HttpConfig(
        HttpPortOptions health,
        HttpPortOptions metrics,
        AdminConfig admin,
        Optional<SecurePort> secureMetrics,
        ConsoleConfig console) {
    public static final HttpConfig DEFAULT =
            new HttpConfig(HttpPortOptions.OFF, HttpPortOptions.OFF);

    /** Without an admin server. */
    public HttpConfig(HttpPortOptions health, HttpPortOptions metrics) {
        this(health, metrics, AdminConfig.OFF);
    }

    /** Without a separate TLS port for metrics. */
    public HttpConfig(HttpPortOptions health, HttpPortOptions metrics, AdminConfig admin) {
        this(health, metrics, admin, Optional.empty());
    }

    /** Without a console. */
    public HttpConfig(
            HttpPortOptions health,
            HttpPortOptions metrics,
            AdminConfig admin,
            Optional<SecurePort> secureMetrics) {
        this(health, metrics, admin, secureMetrics, ConsoleConfig.OFF);
    }

    public HttpConfig withConsole(ConsoleConfig changed) {
        return new HttpConfig(health, metrics, admin, secureMetrics, changed);
    }

    /** An HTTP port with its own TLS settings. */
    public record SecurePort(HttpPortOptions port, TlsOptions tls) {}
}
