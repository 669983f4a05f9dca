package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.network.http.HttpBindException;
import zabra.network.http.HttpPortOptions;
import zabra.server.config.AdminConfig;
import zabra.server.config.ConsoleConfig;
import zabra.server.config.HttpConfig;
import zabra.server.config.ServerConfig;

/** The pages of a whole server in this process. */
final class HttpPortsTest {
    private static final HttpPortOptions ANY =
            new HttpPortOptions(HttpPortOptions.ANY_FREE, "127.0.0.1");

    @TempDir Path directory;

    private ServerConfig config(HttpConfig http) {
        return ServerConfig.standalone(directory, ClientPortOptions.ANY_FREE).withHttp(http);
    }

    private static HttpResponse<String> ask(int port, String page) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://127.0.0.1:" + port + page);
            return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        }
    }

    @Test
    void tellsThatItIsStartedAliveAndReady() throws Exception {
        try (ZabraServer server =
                ZabraServer.start(
                        config(
                                new HttpConfig(
                                        ANY,
                                        HttpPortOptions.OFF,
                                        AdminConfig.OFF,
                                        Optional.empty(),
                                        ConsoleConfig.OFF)))) {
            for (String page : new String[] {"/startupz", "/livez", "/readyz"}) {
                assertThat(ask(server.healthPort(), page).statusCode()).as(page).isEqualTo(200);
            }
            assertThat(ask(server.healthPort(), "/metrics").statusCode()).isEqualTo(404);
            assertThat(server.metricsPort()).isEqualTo(-1);
        }
    }

    @Test
    void tellsItsMetrics() throws Exception {
        try (ZabraServer server =
                ZabraServer.start(
                        config(
                                new HttpConfig(
                                        HttpPortOptions.OFF,
                                        ANY,
                                        AdminConfig.OFF,
                                        Optional.empty(),
                                        ConsoleConfig.OFF)))) {
            HttpResponse<String> metrics = ask(server.metricsPort(), "/metrics");
            assertThat(metrics.headers().firstValue("content-type"))
                    .contains("text/plain; version=0.0.4; charset=utf-8");
            assertThat(metrics.body())
                    .contains("\n# TYPE znode_count gauge\nznode_count 5.0\n")
                    .contains("\nis_serving 1.0\n")
                    .contains("\n# TYPE op_count_total counter\nop_count_total 0.0\n")
                    .contains("\n# TYPE heap_in_use_ratio gauge\nheap_in_use_ratio 0.")
                    .contains("\n# TYPE heap_refuses_growth gauge\nheap_refuses_growth 0.0\n")
                    .contains("\n# TYPE fsynctime summary\nfsynctime{quantile=\"0.5\"} ")
                    .contains("\n# TYPE response_bytes counter\nresponse_bytes 0.0\n")
                    .contains("\n# TYPE write_stage_duration_seconds histogram\n")
                    .contains("\njvm_memory_bytes_used{area=\"heap\"} ");
            assertThat(server.healthPort()).isEqualTo(-1);
        }
    }

    @Test
    void aPortThatIsTakenIsNamedAndNothingIsLeftBehind() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HttpPortOptions port = new HttpPortOptions(taken.getLocalPort(), "127.0.0.1");
            assertThatExceptionOfType(HttpBindException.class)
                    .isThrownBy(() ->
                            ZabraServer.start(
                                    config(
                                            new HttpConfig(
                                                    port,
                                                    HttpPortOptions.OFF,
                                                    AdminConfig.OFF,
                                                    Optional.empty(),
                                                    ConsoleConfig.OFF))))
                    .withMessageContaining("health.port 127.0.0.1:" + taken.getLocalPort());
        }
        startsAndStops();
    }

    private void startsAndStops() throws IOException {
        try (ZabraServer server = ZabraServer.start(config(HttpConfig.DEFAULT))) {
            assertThat(server.clientPort()).isPositive();
        }
    }
}
