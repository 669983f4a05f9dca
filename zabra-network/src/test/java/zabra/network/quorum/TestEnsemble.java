package zabra.network.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.fixtures.OwnPorts;
import zabra.peer.network.ElectionOptions;
import zabra.peer.network.LinkOptions;
import zabra.peer.network.NetworkOptions;
import zabra.peer.network.StrangerOptions;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerAddress;
import zabra.protocol.quorum.PeerState;

/**
 * Some servers' networks in one process, on the loopback and on free ports. Which those are the
 * others learn from the config, which is always that of now.
 */
final class TestEnsemble implements AutoCloseable {
    static final QuorumOptions OPTIONS = options(10_000, 64, 64L << 20, 64L << 20);
    private static final String HOST = "127.0.0.1";

    private final Map<Long, Member> members = new ConcurrentSkipListMap<>();
    final FakeHostNames names = new FakeHostNames();
    private final Map<Long, Server> servers = new TreeMap<>();

    /** One server. The test's thread is its replica's. */
    record Server(
            long sid,
            QuorumNetwork network,
            RecordingInbox inbox,
            FakeStorage storage,
            RecordedBugs fatal) {
        void vote(long to, Notification notification) {
            network.port().sendVote(to, notification);
            network.port().flush();
        }

        Socket connectElection() throws IOException {
            return new Socket(InetAddress.getLoopbackAddress(), network.electionPort());
        }

        Socket connectQuorum() throws IOException {
            return new Socket(InetAddress.getLoopbackAddress(), network.quorumPort());
        }
    }

    /** Every second question that gets no answer in between is one too many. */
    static final QuorumOptions IMPATIENT = options(10_000, 5000, 0, 64, 64L << 20, 64L << 20);

    static QuorumOptions options(
            int introductionMillis, int strangersMax, long queuedMax, long syncQueuedMax) {
        return options(introductionMillis, 5000, 60_000, strangersMax, queuedMax, syncQueuedMax);
    }

    /** Does not wait for a larger server to connect. */
    static QuorumOptions withoutPatience() {
        return options(10_000, 1, 60_000, 64, 64L << 20, 64L << 20);
    }

    private static QuorumOptions options(
            int introductionMillis,
            int callBackMillis,
            int silenceMillis,
            int strangersMax,
            long queuedMax,
            long syncQueuedMax) {
        return new QuorumOptions(
                false,
                1,
                1,
                5000,
                new NetworkOptions(
                        new StrangerOptions(strangersMax, introductionMillis),
                        new StrangerOptions(strangersMax, introductionMillis),
                        new ElectionOptions(false, callBackMillis, silenceMillis, 1, 10, 4),
                        new LinkOptions(
                                16, 1 << 20, queuedMax, syncQueuedMax, 1 << 20, silenceMillis)));
    }

    /** Listens on all addresses of the machine. */
    static QuorumOptions everywhere() {
        return new QuorumOptions(true, 1, 1, 5000, OPTIONS.connections());
    }

    /** A vote that can be told from others by its zxid. */
    static Notification vote(long zxid) {
        return Notification.of(PeerState.LOOKING, 1, zxid, 1, 0, "version=0");
    }

    /** Names a server that does not run, and listens nowhere. */
    void absent(long sid) {
        played(sid, freePort(), freePort());
    }

    /** Names a server that listens on these ports, played by the test. */
    void played(long sid, int electionPort, int quorumPort) {
        members.put(sid, member(sid, quorumPort, electionPort));
    }

    /** Names a server that the test does not run. */
    void named(Member member) {
        members.put(member.sid(), member);
    }

    Server start(long sid) {
        return start(sid, OPTIONS);
    }

    Server start(long sid, QuorumOptions options) {
        return start(sid, options, QuorumTls.OFF, QuorumSasl.OFF);
    }

    Server start(long sid, QuorumTls tls) {
        return start(sid, tls, QuorumSasl.OFF);
    }

    Server start(long sid, QuorumTls tls, QuorumSasl sasl) {
        return start(sid, OPTIONS, tls, sasl);
    }

    private Server start(long sid, QuorumOptions options, QuorumTls tls, QuorumSasl sasl) {
        Member known = members.get(sid);
        if (known == null) {
            // A server is in its own configuration from the start. Its real ports follow below.
            played(sid, 1, 2);
        }
        RecordingInbox inbox = new RecordingInbox();
        FakeStorage storage = new FakeStorage();
        RecordedBugs fatal = new RecordedBugs();
        QuorumNetwork network =
                new QuorumNetwork(sid, this::membership, options, tls, sasl, storage, fatal, names);
        try {
            network.start(
                    inbox,
                    List.of(known == null ? any() : known.endpoints().getFirst().electionAddress()),
                    List.of(known == null ? any() : known.endpoints().getFirst().quorumAddress()));
        } catch (QuorumBindException e) {
            throw new UncheckedIOException(e);
        }
        members.put(sid, member(sid, network.quorumPort(), network.electionPort()));
        Server server = new Server(sid, network, inbox, storage, fatal);
        servers.put(sid, server);
        return server;
    }

    /** Ends it; its ports are kept in the config, and used again when it starts again. */
    void stop(long sid) {
        servers.remove(sid).network().stop();
    }

    Membership membership() {
        return Membership.majority(0, members.values());
    }

    private static PeerAddress any() {
        return new PeerAddress(HOST, freePort());
    }

    private static Member member(long sid, int quorumPort, int electionPort) {
        return Member.parse(sid, HOST + ":" + quorumPort + ":" + electionPort);
    }

    private static int freePort() {
        try {
            return OwnPorts.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        List.copyOf(servers.keySet()).forEach(this::stop);
    }
}
