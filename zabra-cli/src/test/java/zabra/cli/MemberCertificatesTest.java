package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.ServerEnvironment;

/**
 * Servers have ZooKeeper's key stores, and one authority also signs an application's certificate.
 */
@Tag("slow")
@Timeout(120)
final class MemberCertificatesTest {
    private static final String RIGHT = "127.0.0.1";

    @TempDir Path home;
    private ReloadSite site;
    private X509Bundle authority;

    @BeforeEach
    void install() throws Exception {
        authority =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=authority")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        Files.writeString(home.resolve("trust.pem"), authority.getCertificatePEM());
        site = new ReloadSite(home, 3);
        site.set(
                "sslQuorum=true ssl.quorum.keyStore.location=HOME/keysSID.pem"
                        + " ssl.quorum.trustStore.location=HOME/trust.pem");
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private X509Bundle issue(String name) throws Exception {
        return new CertificateBuilder().ecp256().subject("CN=" + name).buildIssuedBy(authority);
    }

    private void give(int sid, String name) throws Exception {
        X509Bundle own = issue(name);
        Files.writeString(
                home.resolve("keys" + sid + ".pem"),
                own.getPrivateKeyPEM() + own.getCertificatePathPEM());
    }

    private void giveAll(String... names) throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            give(sid, names[sid - 1]);
        }
    }

    /** With TLS 1.2, the handshake fails if the server refuses the certificate. */
    private boolean accepts(int sid, String name) throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(
                issue(name).toKeyManagerFactory().getKeyManagers(),
                authority.toTrustManagerFactory().getTrustManagers(),
                null);
        try (SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(RIGHT, site.servers.electionPort(sid))) {
            try {
                socket.startHandshake();
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1, 127.0.0.1, TLSv1.3",
        "shared, shared, shared, TLSv1.3",
        "one, two, three, TLSv1.2",
        "127.0.0.1, two, 127.0.0.1, TLSv1.3"
    })
    void theMembersJoinAndAnApplicationDoesNot(
            String first, String second, String third, String protocol) throws Exception {
        giveAll(first, second, third);
        site.start("ssl.quorum.protocol=" + protocol);
        for (int sid = 1; sid <= 3; sid++) {
            assertThat(accepts(sid, "application.example")).isFalse();
            assertThat(accepts(sid, RIGHT)).isTrue();
        }
    }

    /** No voter calls an observer with a higher number by itself. */
    @Test
    void anObserverWithAWrongNameJoins() throws Exception {
        giveAll(RIGHT, RIGHT, "three");
        site.servers.lines.compute(3, (_, line) -> line.replace(";", ":observer;"));
        site.servers.start(ServerEnvironment.system().withJmx(false), 1, 2);
        site.servers.start(ServerEnvironment.system().withJmx(false), 3);
        assertThat(site.servers.ask(3, "srvr")).contains("observer");
    }

    @Test
    void aMemberComesBackWithAnotherWrongName() throws Exception {
        giveAll("one", "two", "three");
        site.start("");
        site.servers.stop(1);
        give(1, "renamed");
        site.servers.start(ServerEnvironment.system().withJmx(false), 1);
        assertThat(site.servers.ask(1, "srvr")).contains("follower");
    }

    @Test
    void theKeySwitchesTheCheckOff() throws Exception {
        giveAll("one", "two", "three");
        site.start("ssl.quorum.hostnameVerification=false");
        assertThat(accepts(1, "application.example")).isTrue();
    }

    @Test
    void aWrongNameBlocksTheCheckOnlyIfAKeyDemandsTheRightOne() throws Exception {
        giveAll("one", "two", "three");
        assertThat(site.servers.runLocally("check --offline").out())
                .contains("[one]", "No blocking problems.");
        for (String line : List.of("fips-mode=false", "ssl.quorum.hostnameVerification=true")) {
            assertThat(site.servers.runLocally("check --offline --json --set=" + line).out())
                    .contains("config-host-names", "\"free\":false");
        }
    }
}
