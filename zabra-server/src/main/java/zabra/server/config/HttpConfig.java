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
            new HttpConfig(
                    HttpPortOptions.OFF,
                    HttpPortOptions.OFF,
                    AdminConfig.OFF,
                    Optional.empty(),
                    ConsoleConfig.OFF);

    /** An HTTP port with its own TLS settings. */
    public record SecurePort(HttpPortOptions port, TlsOptions tls) {}
}
