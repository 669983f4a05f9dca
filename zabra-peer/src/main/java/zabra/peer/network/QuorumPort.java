package zabra.peer.network;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import zabra.consensus.quorum.Member;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.PeerAddress;
import zabra.protocol.txn.PastDigest;

/**
 * The quorum port: links that learners opened to us, and those that we opened to a leader. The port
 * listens from the start. The replica decides whether to keep a learner that connects. Loop only.
 */
final class QuorumPort {
    private final ServerConnections connections;
    private final NetworkPorts ports;
    private final LinkOptions options;
    private final Strangers strangers;
    private final Set<LinkConnection> links = new LinkedHashSet<>();
    private final Map<Long, Integer> joinOverflows = new HashMap<>();
    private volatile boolean stopped;

    QuorumPort(
            ServerConnections connections,
            LinkOptions options,
            StrangerOptions strangers,
            NetworkPorts ports) {
        this.connections = connections;
        this.ports = ports;
        this.options = options;
        this.strangers = new Strangers(ports.loop(), ports.log(), strangers);
    }

    /** A connection was accepted. */
    void accept(Wire wire) {
        if (stopped) {
            wire.close();
            return;
        }
        strangers.admit(wire);
        wire.receive(
                new ReceiverChoice(type -> receiver(wire, type), () -> strangers.remove(wire)));
    }

    private Receiver receiver(Wire wire, int packetType) {
        if (packetType != CallPacket.TYPE) {
            return new LinkConnection(this, wire, false);
        }
        strangers.remove(wire);
        return connections.incomingCalls().accept(wire);
    }

    /**
     * Its first message has come. Returns false if the server is not admitted, or there are too
     * many links.
     */
    boolean introduced(LinkConnection link) {
        strangers.remove(link.wire());
        if (stopped || !link.isAdmitted() || !links.stream().allMatch(link::mayJoinBeside)) {
            return false;
        }
        if (links.size() >= options.linksMax()) {
            log().warn("Closing the " + link.end() + ": there are " + links.size() + " already");
            return false;
        }
        links.add(link);
        inbox().accepted(link.end());
        return true;
    }

    void closeUnlisted() {
        List.copyOf(links).stream()
                .filter(link -> !link.isAdmitted())
                .forEach(link -> link.wire().close());
    }

    /** Closes the links of the learners with these numbers. */
    void closeLearners(LongPredicate which) {
        List.copyOf(links).stream()
                .filter(link -> link.isFrom(which))
                .forEach(link -> link.wire().close());
    }

    /** Makes one attempt to connect to a leader. */
    void dialLeader(long leader) {
        dial(leader, new Dialed(leader));
    }

    /** Makes one attempt to connect to that server's quorum port. */
    void dial(long sid, Dialer.Outcome outcome) {
        List<PeerAddress> configured = connections.listed(sid, Member.Endpoint::quorumAddress);
        new Attempt(loop(), ports.quorumDialer(), outcome)
                .start(
                        List.of(
                                connections.addresses(sid, Member.Endpoint::quorumAddress),
                                connections.connectedHost(sid, configured)));
    }

    private final class Dialed implements Dialer.Outcome {
        private final long leader;

        Dialed(long leader) {
            this.leader = leader;
        }

        @Override
        public void connected(Wire wire) {
            dialed(leader, wire);
        }

        @Override
        public void failed(String problem) {
            if (!stopped) {
                log().info("Cannot connect to leader " + leader + ": " + problem);
                inbox().dialFailed(leader);
            }
        }
    }

    private void dialed(long leader, Wire wire) {
        if (stopped) {
            wire.close();
            return;
        }
        LinkConnection link = new LinkConnection(this, wire, true);
        links.add(link);
        inbox().dialed(leader, link.end());
        wire.receive(link);
    }

    /** The connection is closed. */
    void gone(LinkConnection link, boolean announced) {
        strangers.remove(link.wire());
        links.remove(link);
        if (announced && !stopped && !link.end().isClosed()) {
            inbox().closed(link.end());
        }
    }

    /** Searches the log for this zxid, on another thread. */
    void locate(QueuedLink link, long zxid) {
        ports.threads()
                .run(
                        "locate",
                        () -> {
                            long found = locate(zxid);
                            PastDigest past = found < 0 ? digestAt(zxid) : PastDigest.UNKNOWN;
                            if (!stopped) {
                                inbox().located(link, found, past);
                            }
                        });
    }

    private long locate(long zxid) {
        try {
            return ports.storage().locate(zxid);
        } catch (IOException e) {
            log().warn(
                            "Cannot look for "
                                    + Zxid.toString(zxid)
                                    + " in the log, sending a snapshot instead: "
                                    + e);
            return -1;
        }
    }

    private PastDigest digestAt(long zxid) {
        try {
            return ports.storage().digestAt(zxid);
        } catch (IOException e) {
            // A purge may have deleted the file. At worst, the learner saves a copy.
            return PastDigest.UNKNOWN;
        }
    }

    /** For each member that runs ZooKeeper, the overflows since its last complete join. */
    Map<Long, Integer> joinOverflows() {
        return joinOverflows;
    }

    ServerConnections connections() {
        return connections;
    }

    LinkOptions options() {
        return options;
    }

    Loop loop() {
        return ports.loop();
    }

    ConnectionLog log() {
        return ports.log();
    }

    SyncThreads threads() {
        return ports.threads();
    }

    EnsembleInbox inbox() {
        return connections.inbox();
    }

    boolean isStopped() {
        return stopped;
    }

    /** Closes all links. Nothing is reported afterwards. */
    void stop() {
        stopped = true;
        new ArrayList<>(links).forEach(link -> link.wire().close());
    }
}
