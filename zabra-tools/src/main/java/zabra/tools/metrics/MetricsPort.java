package zabra.tools.metrics;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpLimits;
import zabra.network.http.HttpPortOptions;
import zabra.network.http.HttpServer;
import zabra.server.views.prometheus.PrometheusReport;

/** What {@code --metrics-port} and {@code --metrics-address} do. */
public final class MetricsPort {
    private MetricsPort() {}

    /**
     * @param port 0 for none
     * @throws IllegalArgumentException says which option is wrong
     */
    public static HttpPortOptions options(int port, @Nullable String address) {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("--metrics-port must be a port number");
        }
        if (address != null && (port == 0 || address.isBlank())) {
            throw new IllegalArgumentException(
                    "--metrics-address needs an address, and --metrics-port");
        }
        return new HttpPortOptions(port, Objects.requireNonNullElse(address, ""));
    }

    /** Serves the text at {@code /metrics} until the result is closed. */
    public static HttpServer serve(HttpPortOptions port, Supplier<String> text) throws IOException {
        HttpServer server = new HttpServer(HttpLimits.DEFAULT);
        try {
            server.start(
                    "--metrics-port",
                    port,
                    Optional.empty(),
                    Map.of(
                            "/metrics",
                            _ -> new HttpAnswer(200, PrometheusReport.CONTENT_TYPE, text.get())));
            return server;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }
}
