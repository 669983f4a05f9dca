package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.quorum.RecordingInbox.Dialed;
import zabra.network.quorum.RecordingInbox.Vote;
import zabra.network.quorum.TestEnsemble.Server;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.network.tls.NameRules;
import zabra.network.tls.PortMode;
import zabra.network.tls.TestStores;
import zabra.network.tls.TlsContext;

/** Servers that prove who they are by a password, over sockets. */
@Tag("slow")
final class QuorumSaslTest {
    private static final String MODULE =
            "org.apache.zookeeper.server.auth.DigestLoginModule required ";

    @TempDir Path directory;

    private final TestEnsemble ensemble = new TestEnsemble();

    @AfterEach
    void stop() {
        ensemble.close();
    }

    private QuorumSasl sasl(String password, boolean proves, boolean demands) throws IOException {
        Path jaas =
                Files.writeString(
                        directory.resolve(password),
                        "S { %1$s user_zk=\"s3cret\"; }; L { %1$s username=zk password=%2$s; };"
                                .formatted(MODULE, password));
        return QuorumSasl.of(
                QuorumLogins.start(
                        new QuorumSaslOptions(jaas, "S", "L", "", false, proves, demands, true),
                        Set::of),
                10_000);
    }

    private static void assertVotesPass(Server from, Server to) {
        from.vote(to.sid(), TestEnsemble.vote(7));
        assertThat(to.inbox().next(Vote.class).notification().zxid()).isEqualTo(7);
    }

    /** As an ensemble changes over, one server at a time. */
    private void changeOver(QuorumTls tls) throws IOException {
        List<QuorumSasl> steps =
                List.of(
                        QuorumSasl.OFF,
                        sasl("s3cret", false, false),
                        sasl("s3cret", true, false),
                        sasl("s3cret", true, true));
        for (int i = 1; i < steps.size(); i++) {
            for (boolean upwards : new boolean[] {true, false}) {
                Server one = ensemble.start(1, tls, steps.get(upwards ? i - 1 : i));
                Server two = ensemble.start(2, tls, steps.get(upwards ? i : i - 1));
                LinkPair.make(one, two);
                LinkPair.make(two, one);
                assertVotesPass(one, two);
                assertVotesPass(two, one);
                ensemble.stop(1);
                ensemble.stop(2);
            }
        }
    }

    @Test
    void serversOfTwoNeighbouringStepsUnderstandOneAnother() throws IOException {
        changeOver(QuorumTls.OFF);
    }

    @Test
    void soTheyDoInsideTls() throws Exception {
        TestStores stores = new TestStores(directory);
        Path authority = stores.write("ca.pem", stores.authority().getCertificatePEM());
        Path file =
                stores.write(
                        "server.pem",
                        stores.certificate("CN=server").buildIssuedBy(stores.authority()));
        TlsContext context =
                TlsContext.read(TestStores.mutual(file, authority, NameRules.UNCHECKED));
        changeOver(QuorumTls.of(() -> context, true, PortMode.TLS));
    }

    @Test
    void aServerWithAWrongPasswordIsNotServed() throws IOException {
        ensemble.start(2, QuorumTls.OFF, sasl("s3cret", true, true));
        Server stranger = ensemble.start(1, QuorumTls.OFF, sasl("gu3ss", true, true));
        stranger.network().port().dialLeader(2);
        stranger.inbox().next(Dialed.class).link().send(LinkPair.HELLO);
        stranger.network().port().flush();
        stranger.inbox().next(RecordingInbox.Closed.class);
    }

    @Test
    void aProbeWithAWrongPasswordNamesTheCredentials() throws IOException {
        ensemble.start(2, QuorumTls.OFF, sasl("s3cret", true, true));
        Server mistyped = ensemble.start(1, QuorumTls.OFF, sasl("gu3ss", true, true));
        CompletableFuture<String> problem = new CompletableFuture<>();

        mistyped.network().port().probeQuorumPort(2, problem::complete);

        assertThat(problem.join()).contains("rejects this server's credentials");
    }
}
