package zabra.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.network.client.ClientPortOptions;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.tools.connect.Connector;

/**
 * Starts a server with each store and JAAS file of two tables, which also record what ZooKeeper
 * does.
 */
@Tag("slow")
final class UserFilesTest {
    private static final String SASL =
            "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n";
    @TempDir Path directory;
    private final StoreFiles stores;

    UserFilesTest() throws Exception {
        stores = new StoreFiles();
    }

    private ServerConfig config(String lines) throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("zoo.cfg"),
                        "dataDir="
                                + directory.resolve("data")
                                + "\nadmin.enableServer=false\npreAllocSize=16\n"
                                + lines);
        return ConfigReader.of(Map.of(), new Properties())
                .strict()
                .read(file, List.of())
                .config()
                .withClientPort(new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
    }

    private String outcome(String lines, Connector client, String identity) throws Exception {
        try (ZabraServer server = ZabraServer.start(config(lines))) {
            return TestClients.identities(server.clientPort(), client).contains(identity)
                    ? "serves"
                    : "refuses";
        } catch (StartException e) {
            assertThat(e.exit()).isEqualTo(ServerExit.INVALID);
            assertThat(e.getMessage()).doesNotContain("null", "Exception");
            assertThat(directory.resolve("data/version-2/snapshot.0")).doesNotExist();
            return "stops";
        }
    }

    private String byTls(String lines) throws Exception {
        return outcome(
                "client.portUnification=true\n" + lines,
                new Connector(stores.client(), true, Optional.empty()),
                "CN=zk");
    }

    @ParameterizedTest
    @CsvFileSource(resources = "stores.csv", nullValues = "none")
    void stores(
            String store,
            String format,
            String content,
            String password,
            String configured,
            String zooKeeper,
            String zabra)
            throws Exception {
        String lines =
                stores.writeBoth(directory, "ssl.")
                        + stores.write(
                                directory, "ssl." + store, format, content, password, configured);
        assertThat(byTls(lines)).as("ZooKeeper %s", zooKeeper).isEqualTo(zabra);
    }

    @ParameterizedTest
    @CsvFileSource(resources = "jaas.csv", delimiter = '|', quoteCharacter = '\'')
    void jaasFiles(String property, String text, String zooKeeper, String zabra) throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("my jaas.conf"),
                        text.replace(
                                "DIGEST", "org.apache.zookeeper.server.auth.DigestLoginModule"));
        String value =
                property.replace("PATH", file.toString())
                        .replace(
                                "RELATIVE",
                                Path.of("").toAbsolutePath().relativize(file).toString());
        Connector client = new Connector(Socket::new, false, TestClients.bob(directory));
        assertThat(outcome(SASL + "java.security.auth.login.config=" + value, client, "bob"))
                .as("ZooKeeper %s", zooKeeper)
                .isEqualTo(zabra);
    }

    @Test
    void theServerTrustStoreDecidesWhoGetsIn() throws Exception {
        String common = stores.writeBoth(directory, "ssl.");
        assertThat(
                        byTls(
                                common
                                        + stores.write(
                                                directory,
                                                "ssl.server.trustStore",
                                                "p12",
                                                "ca",
                                                "pw",
                                                "pw")))
                .isEqualTo("serves");
        assertThat(
                        byTls(
                                common
                                        + new StoreFiles()
                                                .write(
                                                        directory,
                                                        "ssl.server.trustStore",
                                                        "p12",
                                                        "ca",
                                                        "pw",
                                                        "pw")))
                .isEqualTo("refuses");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void servesMetricsByTls(boolean shared) throws Exception {
        int port = TestClients.freePort();
        ServerConfig config =
                config(
                        stores.writeBoth(directory, "metricsProvider.ssl.")
                                + "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n"
                                + "metricsProvider.httpsPort="
                                + port
                                + (shared ? "\nmetricsProvider.httpPort=" + port : ""));
        try (ZabraServer server = ZabraServer.start(config)) {
            assertThat(server.metricsPort()).isEqualTo(port);
            String page = "://127.0.0.1:" + port + "/metrics";
            assertThat(get("https" + page, stores.context(true)).orElseThrow().body())
                    .contains("znode_count");
            assertThat(get("https" + page, stores.context(false))).isEmpty();
            assertThat(get("http" + page, stores.context(false)).isPresent()).isEqualTo(shared);
        }
    }

    @Test
    void theAdminServerObeysVersionsAndCiphers() throws Exception {
        String cipher = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
        String lines =
                "admin.enableServer=true\nadmin.serverPort=0\nadmin.forceHttps=true\n"
                        + "ssl.quorum.enabledProtocols=TLSv1.2\nssl.quorum.ciphersuites="
                        + cipher;
        try (ZabraServer server =
                ZabraServer.start(config(stores.writeBoth(directory, "ssl.quorum.") + lines))) {
            SSLSession session =
                    get(
                                    "https://127.0.0.1:" + server.adminPort() + "/commands/ruok",
                                    stores.context(false))
                            .flatMap(HttpResponse::sslSession)
                            .orElseThrow();
            assertThat(session.getCipherSuite()).isEqualTo(cipher);
        }
    }

    private static Optional<HttpResponse<String>> get(String url, SSLContext tls)
            throws InterruptedException {
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            return Optional.of(
                            client.send(
                                    HttpRequest.newBuilder(URI.create(url)).build(),
                                    HttpResponse.BodyHandlers.ofString()))
                    .filter(answer -> answer.statusCode() == 200);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
