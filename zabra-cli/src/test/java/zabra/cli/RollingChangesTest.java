package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.cli.ReloadSite.DEMANDS;
import static zabra.cli.ReloadSite.PROVES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.cli.RestartSite.Answer;
import zabra.cli.RestartSite.Kind;

/**
 * The manual's changes get a yes on each server in turn, without {@code --accept}. The same changes
 * in a wrong order get no yes.
 */
@Tag("slow")
@Timeout(600)
final class RollingChangesTest {
    private static final List<Kind> ALL = List.of(Kind.values());

    @TempDir Path home;
    private RestartSite site;

    @AfterEach
    void stop() {
        site.close();
    }

    private void start(String lines, List<Kind> kinds) throws Exception {
        site = new RestartSite(home, lines);
        site.work(1, kinds);
    }

    private void roll(String lines, List<Kind> kinds) throws Exception {
        site.files.set(lines);
        for (int sid = 1; sid <= 3; sid++) {
            Answer answer = site.ask(sid, "restart-differs");
            assertThat(answer.isYes() && answer.checkPasses()).as(lines + answer).isTrue();
            assertThat(site.restart(sid, kinds)).as(lines).isEmpty();
        }
    }

    private void assertRefused(String status, String text) throws Exception {
        Answer answer = site.ask(1, text);
        assertThat(answer.text()).contains(text);
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.checkPasses()).as(answer.text()).isFalse();
    }

    @Test
    void anOpenEnsembleBecomesSecure() throws Exception {
        start("", List.of(Kind.DIGEST));
        roll(
                ReloadSite.BOTH
                        + "sslQuorum=false load.administrators=x509:CN=alice "
                        + RestartSite.LOGINS,
                List.of(Kind.DIGEST));
        roll("sslQuorum=true " + PROVES, List.of(Kind.CERTIFICATE));
        roll("portUnification client.portUnification " + DEMANDS, List.of(Kind.CERTIFICATE));
    }

    @Test
    void theServersGetARenewalANewPasswordAndLargerLimits() throws Exception {
        start(RestartSite.SECURED, ALL);
        assertThat(Run.of("certificates", home + "/certs", "--renew").code()).isZero();
        Files.createSymbolicLink(home.resolve("renewed"), home.resolve("certs"));
        site.files.writeJaas(
                "user_alice=secret user_bob=secret",
                "user_zk=one user_next=two",
                "username=zk password=one");
        roll(ReloadSite.TLS.replace("/certs/", "/renewed/"), ALL);
        site.files.writeJaas(
                "user_alice=secret user_bob=secret",
                "user_zk=one user_next=two",
                "username=next password=two");
        roll("jute.maxbuffer=2000000 syncLimit=12 extendedTypesEnabled=true", ALL);
        site.files.writeJaas(
                "user_alice=secret user_bob=secret", "user_next=two", "username=next password=two");
        roll("snapCount=50000", ALL);
    }

    @Test
    void aStepInTheWrongOrderGetsNoYes() throws Exception {
        start(RestartSite.SECURED, ALL);
        site.files.writeJaas("user_alice=secret", "user_zk=two", "username=zk password=two");
        assertRefused("no", "rejects this server's credentials");
        site.files.writeJaas("user_alice=secret", "user_next=two", "username=next password=two");
        assertRefused("no", "restart-fails");
        site.files.writeJaas("user_alice=other", "user_zk=one", "username=zk password=one");
        assertRefused("unknown", "have another password");
        site.files.writeJaas("user_alice=secret", "user_zk=one", "username=zk password=one");
        site.files.set("1:client.portUnification");
        assertRefused("unknown", "lately connected without TLS");
        site.files.set("1:client.portUnification=true 1:tickTime=1000");
        assertRefused("unknown", "nothing proves the change of tickTime");
        assertThat(site.files.servers.runLocally("check --accept=restart-unknown").code()).isZero();
    }

    @Test
    void aThresholdOfZeroIsTheStrictest() throws Exception {
        start("largeRequestMaxBytes=10000", List.of(Kind.DIGEST));
        site.files.set("1:largeRequestThreshold=0");
        assertRefused("unknown", "nothing proves the change of largeRequestThreshold");
    }

    @Test
    void certificateFilesThatHaveJustChangedGetNoYes() throws Exception {
        start(RestartSite.SECURED, ALL);
        for (String name : List.of("tls.key", "tls.crt")) {
            Files.write(
                    home.resolve("certs/server-1/" + name),
                    Files.readAllBytes(home.resolve("others/server-1/" + name)));
        }
        // An answer that names this key has seen the certificate files, too.
        site.files.set("1:snapCount=50000");
        String[] status = new String[1];
        ReloadSite.eventually(() -> {
            status[0] = site.files.servers.runLocally("status").out();
            return status[0].contains("snapCount") || status[0].contains("restart-fails");
        });
        assertThat(status[0]).contains("restart-fails");
    }

    @Test
    void aFourthServerLineGetsOneAnswer() throws Exception {
        start("", List.of(Kind.DIGEST));
        site.files.set(
                "1:server.4="
                        + site.files.servers.quorumAddress(4)
                        + ";"
                        + site.files.servers.address(4));
        assertRefused("no", "ensemble-members-differ");
    }
}
