package zabra.server.config;

import zabra.network.http.HttpPortOptions;

/**
 * The settings of the HTTP ports.
 *
 * @param health the port for health probes ({@code health.port}, {@code health.address})
 * @param metrics the port for Prometheus ({@code metricsProvider.httpPort})
 * @param admin ZooKeeper's commands ({@code admin.serverPort})
 */
public record HttpConfig(HttpPortOptions health, HttpPortOptions metrics, AdminConfig admin) {
    public static final HttpConfig DEFAULT =
            new HttpConfig(HttpPortOptions.OFF, HttpPortOptions.OFF);

    /** Without an admin server. */
    public HttpConfig(HttpPortOptions health, HttpPortOptions metrics) {
        this(health, metrics, AdminConfig.OFF);
    }
}
