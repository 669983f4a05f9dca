package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.Claim;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.PeerLink;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.InitialMessage;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerAddress;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;

/** Server 2 of three. {@code zabra-network} tests the same with sockets. */
class ElectionConnectionTest {
    private static final int REDIAL_MIN_MILLIS = 100;
    private static final int REDIAL_MAX_MILLIS = 3_000;

    private final VirtualLoop loop = new VirtualLoop();
    private final List<Dialer.Outcome> dials = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private ServerConnections connections;
    private ElectionPort port;

    @BeforeEach
    void open() {
        List<Member> members = new ArrayList<>();
        for (long sid = 1; sid <= 3; sid++) {
            members.add(Member.parse(sid, "host" + sid + ":1:2:participant"));
        }
        Membership membership = Membership.majority(0, members);
        StrangerOptions strangers = new StrangerOptions(64, 1_000);
        ElectionOptions election =
                new ElectionOptions(false, 5_000, 10_000, REDIAL_MIN_MILLIS, REDIAL_MAX_MILLIS, 64);
        NetworkPorts ports =
                new NetworkPorts(
                        loop,
                        (_, outcome) -> dials.add(outcome),
                        null,
                        null,
                        null,
                        null,
                        new Log());
        connections =
                new ServerConnections(
                        2,
                        () -> membership,
                        new NetworkOptions(strangers, strangers, election, null),
                        ports);
        connections.open(new Votes());
        port = new ElectionPort(connections, 2, election, strangers, ports);
    }

    private static Notification vote() {
        return Notification.of(PeerState.LOOKING, 2, 0, 1, 0, "");
    }

    @Test
    void whereAProxyAcceptsForAServerThatIsNotThereItIsAskedLessAndLess() {
        port.send(1, vote());
        for (int i = 0; i < 10; i++) {
            acceptAndClose();
            loop.pass(REDIAL_MAX_MILLIS);
        }
        acceptAndClose();
        loop.pass(REDIAL_MAX_MILLIS - 1);
        assertThat(dials).as("not yet").isEmpty();
        loop.pass(1);
        assertThat(dials).hasSize(1);
    }

    private void acceptAndClose() {
        FakeWire wire = new FakeWire("proxy");
        dials.removeFirst().connected(wire);
        wire.end();
    }

    /** The leader counts the answer to a ping for every sync that it takes in the same turn. */
    @Test
    void aPingLeavesOnlyAtTheEndOfTheTurn() {
        connections.sendLease(1, new LeaseMessage.Ping(1, 1));
        loop.pass(0);
        assertThat(dials).isEmpty();
        connections.flush();
        loop.pass(0);
        assertThat(dials).hasSize(1);
    }

    /** Its votes have no configuration. */
    @Test
    void aServerOfZooKeeper34IsNamedOnce() {
        FakeWire wire = new FakeWire("third");
        ElectionConnection third =
                port.introduced(wire, InitialMessage.of(3, port.configured(3), false));
        third.received(wire, vote());
        assertThat(warnings).isEmpty();
        Notification old = new Notification(PeerState.LOOKING, 3, 0, 1, 0, 0, null);
        third.received(wire, old);
        third.received(wire, old);
        assertThat(warnings).hasSize(1).first().asString().contains("Server 3 runs ZooKeeper 3.4");
    }

    private ElectionConnection introduce(long sid, FakeWire wire) {
        return port.introduced(
                wire, InitialMessage.of(sid, List.of(new PeerAddress("host" + sid, 2)), false));
    }

    @Test
    void theMembersOfAVoteAreKeptWhileItsSenderIsConnected() {
        FakeWire wire = new FakeWire("stranger");
        ElectionConnection stranger = introduce(9, wire);
        stranger.received(wire, vote());
        assertThat(port.claims())
                .containsExactly(new Claim.Members(9, "stranger", vote().config()));
        stranger.closed(wire);
        assertThat(port.claims()).isEmpty();
    }

    @Test
    void aServerWithThisServersNumberIsNotedButNeverDialed() {
        introduce(2, new FakeWire("copy"));
        introduce(2, new FakeWire("copy"));
        assertThat(port.claims()).containsExactly(new Claim.OwnNumber(List.of("copy")));
        for (int host = 0; host < 100; host++) {
            introduce(2, new FakeWire("stranger" + host));
        }
        assertThat(dials).as("a dial can replace a healthy connection").isEmpty();
        loop.pass(120_000);
        assertThat(port.claims()).isEmpty();
    }

    @Test
    void aServerMayMoveButTwoMachinesMustNotTakeTurns() {
        for (String host : List.of("a", "a", "b", "b", "a")) {
            introduce(3, new FakeWire(host));
            assertThat(port.claims()).isEmpty();
        }
        introduce(3, new FakeWire("b"));
        assertThat(port.claims()).containsExactly(new Claim.TwoHosts(3, "a", "b"));
    }

    /** This server calls server 1 back at its line, which may be the address of a proxy. */
    @ParameterizedTest
    @CsvSource({
        "host1, 5, LOOKING, false",
        "host1, 5, FOLLOWING, true",
        "host1, 2, FOLLOWING, false",
        "localhost, 2, LOOKING, false",
        "localhost, 5, LOOKING, false",
        "staging, 2, FOLLOWING, false",
        "staging, 3, FOLLOWING, true"
    })
    void aCallerIsACopyIfAnotherServerAnswersAtItsLine(
            String named, int calls, PeerState atLine, boolean copy) {
        for (int i = 0; i < calls; i++) {
            port.introduced(
                    new FakeWire("caller"),
                    InitialMessage.of(1, List.of(new PeerAddress(named, 2)), false));
            FakeWire line = new FakeWire("line");
            dials.getLast().connected(line);
            JuteWriter out = new JuteWriter();
            Notification.of(atLine, 3, 0, 1, 0, "").write(out);
            line.receiver()[0].bytes(out.array(), out.position());
        }
        assertThat(port.claims().contains(new Claim.TwoHosts(1, "caller", "line"))).isEqualTo(copy);
    }

    private final class Log implements ConnectionLog {
        @Override
        public void info(String message) {}

        @Override
        public void warn(String message) {
            warnings.add(message);
        }
    }

    /** Nobody counts them here. */
    private static final class Votes implements EnsembleInbox {
        @Override
        public void vote(long from, Notification notification) {}

        @Override
        public void leaseMessage(long from, LeaseMessage message) {}

        @Override
        public void reachable(long sid, boolean reachable) {}

        @Override
        public void accepted(PeerLink link) {}

        @Override
        public void dialed(long leader, PeerLink link) {}

        @Override
        public void dialFailed(long leader) {}

        @Override
        public void messages(PeerLink link, List<QuorumMessage> messages) {}

        @Override
        public void progress(PeerLink link) {}

        @Override
        public void snapshotReceived(PeerLink link, DataTree tree) {}

        @Override
        public void closed(PeerLink link) {}

        @Override
        public void located(PeerLink link, long found, PastDigest past) {}
    }
}
