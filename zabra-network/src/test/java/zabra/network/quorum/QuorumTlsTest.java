package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.network.quorum.LinkPair.assertProposal;
import static zabra.network.quorum.LinkPair.proposal;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.consensus.quorum.Member;
import zabra.network.quorum.RecordingInbox.DialFailed;
import zabra.network.quorum.RecordingInbox.Dialed;
import zabra.network.quorum.RecordingInbox.Message;
import zabra.network.quorum.RecordingInbox.Vote;
import zabra.network.quorum.TestEnsemble.Server;
import zabra.network.tls.NameRules;
import zabra.network.tls.PortMode;
import zabra.network.tls.TestStores;
import zabra.network.tls.TlsContext;
import zabra.peer.ensemble.Reach;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.NewLeader;

/** Two servers that speak TLS, or are about to. */
@Timeout(60)
@Tag("slow")
final class QuorumTlsTest {
    private static final NameRules CHECKED =
            new NameRules(true, false, List.of("zk1.example.com"), true);

    @TempDir Path directory;

    private final TestEnsemble ensemble = new TestEnsemble();
    private TestStores stores;
    private Path authority;

    @BeforeEach
    void makeAuthority() throws Exception {
        stores = new TestStores(directory);
        authority = stores.write("ca.pem", stores.authority().getCertificatePEM());
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    private TlsContext context(NameRules names, String... hosts) throws Exception {
        CertificateBuilder builder = stores.certificate("CN=server");
        for (String host : hosts) {
            builder = builder.addSanDnsName(host);
        }
        X509Bundle bundle = builder.buildIssuedBy(stores.authority());
        Path file = stores.write("of " + String.join(" ", hosts) + ".pem", bundle);
        return TlsContext.read(TestStores.mutual(file, authority, names));
    }

    private QuorumTls tls(boolean calls, PortMode accepts) throws Exception {
        TlsContext context = context(NameRules.UNCHECKED, "anywhere");
        return QuorumTls.of(() -> context, calls, accepts);
    }

    private void assertVotesPass(Server from, Server to) {
        from.vote(to.sid(), TestEnsemble.vote(7));
        assertThat(to.inbox().next(Vote.class).notification().zxid()).isEqualTo(7);
    }

    @Test
    void votesAndLongHistoriesPass() throws Exception {
        QuorumTls tls = tls(true, PortMode.TLS);
        Server leader = ensemble.start(2, tls);
        Server learner = ensemble.start(1, tls);
        LinkPair pair = LinkPair.make(learner, leader);
        pair.down().send(new Diff(3000));
        pair.down().sendHistory(0, 3000);
        for (long zxid = 3001; zxid <= 9000; zxid++) {
            pair.down().send(proposal(zxid, 1000));
        }
        pair.down().send(new NewLeader(1, null));
        leader.network().port().flush();
        learner.inbox().next(Message.class);
        for (long zxid = 1; zxid <= 3000; zxid++) {
            assertProposal(learner.inbox().next(), zxid, FakeStorage.TXN_BYTES);
            learner.inbox().next(Message.class);
        }
        for (long zxid = 3001; zxid <= 9000; zxid++) {
            assertProposal(learner.inbox().next(), zxid, 1000);
        }
        assertThat(learner.inbox().next())
                .isEqualTo(new Message(pair.up(), new NewLeader(1, null)));
        assertVotesPass(leader, learner);
        assertVotesPass(learner, leader);
    }

    /** As an ensemble changes over, one server at a time. */
    @Test
    void serversOfTwoNeighbouringStepsUnderstandOneAnother() throws Exception {
        List<QuorumTls> steps =
                List.of(
                        QuorumTls.OFF,
                        tls(false, PortMode.BOTH),
                        tls(true, PortMode.BOTH),
                        tls(true, PortMode.TLS));
        for (int i = 1; i < steps.size(); i++) {
            Server before = ensemble.start(1, steps.get(i - 1));
            Server after = ensemble.start(2, steps.get(i));
            LinkPair.make(before, after);
            LinkPair.make(after, before);
            assertVotesPass(before, after);
            assertVotesPass(after, before);
            ensemble.stop(1);
            ensemble.stop(2);
        }
    }

    @Test
    void aServerThatSpeaksPlainTextIsNotServed() throws Exception {
        Server locked = ensemble.start(2, tls(true, PortMode.TLS));
        Server plain = ensemble.start(1);
        locked.network().port().dialLeader(1);
        assertThat(locked.inbox().next(DialFailed.class).leader()).isEqualTo(1);
        plain.network().port().dialLeader(2);
        plain.inbox().next(Dialed.class).link().send(LinkPair.HELLO);
        plain.network().port().flush();
        plain.inbox().next(RecordingInbox.Closed.class);
    }

    @Test
    void aCertificateForAnotherHostIsRefusedByEitherSide() throws Exception {
        TlsContext right = context(CHECKED, "zk1.example.com", "localhost");
        TlsContext alice = context(NameRules.UNCHECKED, "alice");
        Server strict = ensemble.start(1, QuorumTls.of(() -> right, true, PortMode.TLS));
        Server other = ensemble.start(2, QuorumTls.of(() -> alice, true, PortMode.TLS));
        strict.network().port().dialLeader(2);
        assertThat(strict.inbox().next(DialFailed.class).leader()).isEqualTo(2);
        other.network().port().dialLeader(1);
        other.inbox().next(RecordingInbox.Closed.class);
    }

    /** Which address it comes from does not matter then: no name service is asked. */
    @Test
    void aCertificateForAServerOfTheListIsTaken() throws Exception {
        TlsContext strict =
                context(new NameRules(true, false, List.of("zk1.example.com"), false), "x");
        TlsContext listed = context(NameRules.UNCHECKED, "zk1.example.com");
        Server one = ensemble.start(1, QuorumTls.of(() -> strict, true, PortMode.TLS));
        Server two = ensemble.start(2, QuorumTls.of(() -> listed, true, PortMode.TLS));
        LinkPair.make(two, one);
    }

    private Server startAs(long sid, String host) throws Exception {
        TlsContext context =
                context(new NameRules(true, false, List.of("zk1.test", "zk2.test"), true), host);
        Server server = ensemble.start(sid, QuorumTls.of(() -> context, true, PortMode.TLS));
        ensemble.named(at(host, server));
        return server;
    }

    private Member at(String host, Server server) {
        ensemble.names.put(host, "127.0.0.1");
        return Member.parse(
                server.sid(),
                host + ":" + server.network().quorumPort() + ":" + server.network().electionPort());
    }

    @Test
    void aServerWithAnOutdatedAddressInDnsProvesItsConfiguredName() throws Exception {
        Server moved = startAs(1, "zk1.test");
        Server other = startAs(2, "zk2.test");
        ensemble.names.put("zk1.test", "127.0.0.2");
        assertVotesPass(moved, other);
        other.network().port().dialLeader(1);
        assertThat(other.inbox().next(Dialed.class).link()).isNotNull();
    }

    @Test
    void aProbeFailsIfTheCertificateLacksTheNameOfTheNewVoter() throws Exception {
        Server leader = startAs(1, "zk1.test");
        Server added = startAs(2, "zk2.test");
        assertThat(probe(leader, at("zk2.test", added))).isEmpty();
        assertThat(probe(leader, at("zk9.test", added)))
                .get()
                .asString()
                .contains("zk9.test", "certificate");
    }

    private static Optional<String> probe(Server from, Member to) {
        Reach result;
        do {
            result = from.network().port().probe(to);
        } while (result.equals(Reach.PENDING));
        return result.problem();
    }

    @Test
    void aCertificateOfAMemberThatWasAddedLaterIsAccepted() throws Exception {
        TlsContext strict =
                context(new NameRules(true, false, List.of(), false), "x")
                        .acceptMembers(List.of("zk4.test"));
        TlsContext added = context(NameRules.UNCHECKED, "zk4.test");
        Server one = ensemble.start(1, QuorumTls.of(() -> strict, true, PortMode.TLS));
        assertVotesPass(ensemble.start(4, QuorumTls.of(() -> added, true, PortMode.TLS)), one);
    }
}
