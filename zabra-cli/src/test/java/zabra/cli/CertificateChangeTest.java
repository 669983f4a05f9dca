package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.server.ServerEnvironment;
import zabra.tools.certificates.AuthorityStep;
import zabra.tools.certificates.CertificateDirectory;
import zabra.tools.certificates.Holder;
import zabra.tools.connect.ClientSettings;

/** Running servers get new certificate files. Each has its own copy, as on its own machine. */
@Tag("slow")
final class CertificateChangeTest {
    @TempDir Path home;
    private ReloadSite site;

    @BeforeEach
    void install() throws Exception {
        site = new ReloadSite(home, 3);
        for (int sid = 1; sid <= 3; sid++) {
            give(sid);
        }
        site.set(
                "tls.certificate=HOME/tlsSID/tls.crt tls.key=HOME/tlsSID/tls.key"
                        + " tls.authority=HOME/tlsSID/ca.crt client.portUnification=true"
                        + " failover.timeoutMs=15000");
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private void give(int sid) throws Exception {
        give(sid, "server-" + sid);
    }

    private void give(int sid, String holder) throws Exception {
        Path own = Files.createDirectories(home.resolve("tls" + sid));
        for (String file : List.of("tls.key", "tls.crt", "ca.crt")) {
            Files.copy(
                    home.resolve("certs").resolve(holder).resolve(file),
                    own.resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void certificates(String... options) {
        Run run =
                Run.of(
                        Stream.concat(
                                        Stream.of("certificates", home + "/certs"),
                                        Stream.of(options))
                                .toArray(String[]::new));
        assertThat(run.code()).as(run.toString()).isZero();
    }

    private String awaitStatus(String text) throws Exception {
        String[] last = {""};
        boolean seen =
                ReloadSite.eventually(() -> {
                    last[0] = site.servers.runLocally("status").out().replaceAll("\\s+", " ");
                    return last[0].contains(text);
                });
        assertThat(seen).as(last[0]).isTrue();
        return last[0];
    }

    private String authorityOf(int sid) throws Exception {
        var sockets =
                ClientSettings.read(home.resolve("certs/alice"), null)
                        .tls()
                        .orElseThrow()
                        .getSocketFactory();
        try (SSLSocket socket =
                (SSLSocket) sockets.createSocket("127.0.0.1", site.servers.clientPort(sid))) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getIssuerX500Principal()
                    .getName();
        }
    }

    @Test
    void aServerKeepsItsFilesUntilAllCanWorkWithTheNewOnes() throws Exception {
        site.start("");
        String old = authorityOf(2);
        try (ZabraClient forgotten = site.connectWithTls()) {
            forgotten.sync("/").await();
            certificates("--authority=add");
            certificates("--authority=switch");
            give(2);

            assertThat(awaitStatus("would cut it off from server 1 and server 3"))
                    .contains("restart-fails", "does not trust the authority CN=Zabra");
            assertThat(authorityOf(2)).isEqualTo(old);

            give(1);
            give(3);
            for (int sid : List.of(1, 2, 3)) {
                assertThat(ReloadSite.eventually(() -> !authorityOf(sid).equals(old))).isTrue();
            }
            awaitStatus("capacity-client-refused");
            assertThat(site.write(2, 1)).isEqualTo(ErrorCode.OK);
        }
    }

    @Test
    void theStatusAndTheCheckNameAnAuthorityThatEnds() throws Exception {
        X509Bundle authority =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=ending")
                        .setIsCertificateAuthority(true)
                        .notBefore(Instant.now().minus(Duration.ofDays(365)))
                        .notAfter(Instant.now().plus(Duration.ofDays(3)))
                        .buildSelfSigned();
        X509Bundle server =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=server")
                        .addSanIpAddress("127.0.0.1")
                        .notAfter(Instant.now().plus(Duration.ofDays(365)))
                        .buildIssuedBy(authority);
        for (int sid = 1; sid <= 3; sid++) {
            Path own = home.resolve("tls" + sid);
            Files.writeString(own.resolve("tls.key"), server.getPrivateKeyPEM());
            Files.writeString(own.resolve("tls.crt"), server.getCertificatePEM());
            Files.writeString(own.resolve("ca.crt"), authority.getCertificatePEM());
        }
        site.start("");

        String text = "The certificate of the trusted authority CN=ending, valid until";
        assertThat(awaitStatus(text)).contains("capacity-certificate");
        assertThat(site.servers.runLocally("check").out().replaceAll("\\s+", " "))
                .containsPattern(text + " \\S+ expires soon");
    }

    @Test
    void aForgottenClientIsNamedAlsoAfterItHasConnectedAgain() throws Exception {
        // Authorities have their times in whole seconds.
        new CertificateDirectory(home.resolve("certs"), Instant.now().plusSeconds(1))
                .take(AuthorityStep.ADD);
        SSLContext forgotten =
                ClientSettings.read(home.resolve("certs/alice"), null).tls().orElseThrow();
        certificates("--authority=switch");
        for (int sid : List.of(1, 2, 3)) {
            give(sid);
        }
        site.start(ServerEnvironment.system());

        try (ZabraClient renewed = site.connectWithTls()) {
            renewed.sync("/").await();
            assertThat(capacity()).doesNotContain("old authority");
        }
        try (ZabraClient client =
                ZabraClient.to(site.servers.address(1)).tls(forgotten).connect()) {
            client.sync("/").await();
            awaitStatus("capacity-client-refused");
            assertThat(capacity()).contains("CN=alice is from the old authority");
        }
    }

    @Test
    void aServerThatHasMissedTwoStepsJoinsWhenItGetsItsFiles() throws Exception {
        certificates("--authority=add");
        certificates("--authority=switch");
        give(2);
        give(3);
        site.servers.start(2, 3);
        site.servers.launch(ServerEnvironment.system().withJmx(false), 1);
        awaitStatus("which this server does not trust");

        give(1);
        assertThat(ReloadSite.eventually(() -> site.servers.ask(1, "srvr").contains("follower")))
                .isTrue();
    }

    @Test
    void filesThatAServerHoldsBackAreNoOutage() throws Exception {
        site.start("");
        assertThat(site.reload("client.portUnification=false", "--all --yes").code()).isZero();
        certificates("--authority=add");
        certificates("--authority=switch");
        give(1);

        assertThat(awaitStatus("would cut it off"))
                .contains("TLS fails with the new certificate files")
                .doesNotContain("ensemble-down", "server-down");
    }

    private String capacity() {
        return site.servers.runLocally("top --view capacity --once").out();
    }

    @Test
    void aClientsCertificateIsNoServers() throws Exception {
        site.start("");
        give(2, "alice");
        awaitStatus("is for [client.invalid], not for 127.0.0.1");
        assertThat(site.reload("", "--all").out())
                .containsOnlyOnce("The server keeps its old certificates: ");
    }

    /** The others accept such a certificate from a caller, but cannot call its server. */
    @Test
    void norIsItWithoutTheCheckOfNames() throws Exception {
        site.start("ssl.quorum.hostnameVerification=false");
        give(2, "alice");
        assertThat(awaitStatus("would refuse the new certificate")).contains("restart-fails");
    }

    @Test
    void aServerDoesNotGoAheadOfServersThatWillNotFollow() throws Exception {
        site.start("");
        certificates("--authority=add");
        certificates("--authority=switch");
        CertificateDirectory files = new CertificateDirectory(home.resolve("certs"), Instant.now());
        for (int sid : List.of(2, 3)) {
            files.issue(
                    new Holder("other" + sid, List.of("elsewhere")), Duration.ofDays(99), false);
            give(sid, "other" + sid);
        }
        awaitStatus("CN=other2 is for [elsewhere]");
        awaitStatus("CN=other3 is for [elsewhere]");

        give(1);
        awaitStatus("would cut it off from server 2 and server 3");
    }

    @Test
    void onlyAnAdministratorSeesWhoseCertificateEnds() throws Exception {
        site.start("");
        try (ZabraClient client = site.connectWithTls()) {
            client.sync("/").await();
            assertThat(awaitStatus("No limit")).doesNotContain("capacity-client");
        }
        certificates("--renew", "--valid=10m");
        try (ZabraClient client = site.connectWithTls()) {
            client.sync("/").await();
            assertThat(capacity())
                    .as("a program renews a short-lived certificate")
                    .doesNotContain("CN=alice");
        }
        Duration age = Duration.ofDays(30);
        new CertificateDirectory(home.resolve("certs"), Instant.now().minus(age))
                .issue(Holder.client("alice"), age.plusMinutes(10), true);
        try (ZabraClient client = site.connectWithTls()) {
            client.sync("/").await();
            assertThat(awaitStatus("The certificate of a connected client ends in"))
                    .doesNotContain("alice");
            assertThat(capacity()).contains("CN=alice");
        }
        awaitStatus("No limit");
    }
}
