package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.ZabraServer;

/** What people ask a server that does TLS. */
@Tag("slow")
class CommandsByTlsTest {
    @TempDir Path directory;

    private ZabraServer server;

    @BeforeEach
    void start() throws Exception {
        Path own = certified(directory.resolve("server"), authority());
        server =
                TestServer.start(
                        directory.resolve("data"),
                        "preAllocSize=0",
                        "tls.certificate=" + own.resolve("tls.crt"),
                        "tls.key=" + own.resolve("tls.key"),
                        "tls.authority=" + own.resolve("ca.crt"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    static X509Bundle authority() throws Exception {
        return named("authority").setIsCertificateAuthority(true).buildSelfSigned();
    }

    private static CertificateBuilder named(String commonName) {
        return new CertificateBuilder().ecp256().subject("CN=" + commonName);
    }

    /** A directory as Kubernetes makes it of a secret. */
    static Path certified(Path files, X509Bundle authority) throws Exception {
        X509Bundle own =
                named(files.getFileName().toString())
                        .addSanDnsName("localhost")
                        .buildIssuedBy(authority);
        Files.createDirectory(files);
        Files.writeString(files.resolve("tls.crt"), own.getCertificatePEM());
        Files.writeString(files.resolve("tls.key"), own.getPrivateKeyPEM());
        Files.writeString(files.resolve("ca.crt"), authority.getCertificatePEM());
        return files;
    }

    private Run run(String host, String files, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--server", host + ":" + server.clientPort()));
        all.addAll(List.of("--tls", directory.resolve(files).toString()));
        return Run.of(all.toArray(String[]::new));
    }

    @Test
    void itIsAskedByItsName() {
        assertThat(run("localhost", "server", "create", "/hello", "world"))
                .isEqualTo(new Run(0, "Created /hello\n", ""));
        assertThat(run("localhost", "server", "get", "/hello").out()).isEqualTo("world\n");
        assertThat(run("localhost", "server", "ask", "srvr").out()).contains("Mode: standalone");
    }

    private Run load(String... words) {
        List<String> all = new ArrayList<>(List.of("bench"));
        all.addAll(List.of(words));
        all.addAll(List.of("--connect", "localhost:" + server.clientPort()));
        all.addAll(List.of("--tls", directory.resolve("server").toString()));
        return Run.of(all.toArray(String[]::new));
    }

    @Test
    void itIsLoaded() {
        Run run =
                load(
                        "mix",
                        "--quiet",
                        "--connections=4",
                        "--threads=2",
                        "--size=5000",
                        "--znodes=100",
                        "--operations=2000",
                        "--warmup=0");
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains(" 0 errors");
    }

    @Test
    void aCrowdComesAndComesBack() {
        Run run = load("crowd", "storm", "--sessions=20", "--rounds=2", "--patience=60");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("\"expired\": 0.000");
    }

    @Test
    void theLoadGeneratorSaysWhyItIsRefused() throws Exception {
        certified(directory.resolve("server-of-others"), authority());
        Run run =
                Run.of(
                        "bench",
                        "read",
                        "--quiet",
                        "--connections=1",
                        "--tls=" + directory.resolve("server-of-others"),
                        "--connect=localhost:" + server.clientPort());
        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("lost a connection to localhost").contains("PKIX path");
    }

    @Test
    void oneWithAnotherNameOrAuthorityIsNotBelieved() throws Exception {
        Run address = run("127.0.0.1", "server", "get", "/");
        assertThat(address.code()).isEqualTo(ExitCode.FAILED);
        assertThat(address.err()).contains("127.0.0.1");

        certified(directory.resolve("stranger"), authority());
        Run stranger = run("localhost", "stranger", "get", "/");
        assertThat(stranger.code()).isEqualTo(ExitCode.FAILED);
        assertThat(stranger.err())
                .startsWith("zabra: localhost:" + server.clientPort())
                .contains("PKIX path", "must trust the authority");
    }

    @Test
    void aFileThatIsMissingIsNamed() throws IOException {
        Files.createDirectory(directory.resolve("empty"));
        assertThat(run("localhost", "empty", "get", "/").err())
                .isEqualTo(
                        "zabra: --tls="
                                + directory.resolve("empty/tls.crt")
                                + ": it does not exist\n");
    }
}
