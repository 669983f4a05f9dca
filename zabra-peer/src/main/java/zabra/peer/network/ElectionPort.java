package zabra.peer.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import zabra.consensus.quorum.Member;
import zabra.peer.ensemble.Claim;
import zabra.peer.ensemble.Contact;
import zabra.peer.ensemble.Contacts;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.InitialMessage;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerAddress;

/**
 * The election port. There is at most one connection between two servers, and the server with the
 * larger number opens it. If the other one connects, it only introduces itself and closes, and the
 * one with the larger number calls back. Loop only, unless a method says otherwise.
 *
 * <p>Servers that are not in the configuration may connect, for example observers and new servers.
 * They learn here who leads.
 */
final class ElectionPort {
    private final ServerConnections connections;
    private final long sid;
    private final ElectionOptions options;
    private final NetworkPorts ports;
    private final Strangers strangers;
    private final Contacts contacts = new Contacts();
    private final Claims claims;
    private final TreeMap<Long, ElectionConnection> bySid = new TreeMap<>();
    private boolean stopped;
    private volatile long queryMillis;
    private final AtomicLong renewals = new AtomicLong();

    ElectionPort(
            ServerConnections connections,
            long sid,
            ElectionOptions options,
            StrangerOptions strangers,
            NetworkPorts ports) {
        this.connections = connections;
        this.sid = sid;
        this.options = options;
        this.ports = ports;
        this.claims = new Claims(sid, ports.loop()::nanos);
        this.strangers = new Strangers(ports.loop(), ports.log(), strangers);
    }

    /** A connection was accepted. */
    void accept(Wire wire) {
        if (stopped) {
            wire.close();
            return;
        }
        strangers.admit(wire);
        wire.receive(new ElectionReceiver(this, wire, null));
    }

    /**
     * Sends a vote, and connects first if necessary. The vote is lost if that server is not known.
     */
    void send(long to, Notification notification) {
        known(to).ifPresent(connection -> connection.send(notification));
    }

    void send(long to, LeaseMessage message) {
        known(to).ifPresent(connection -> connection.send(message));
    }

    /** See {@link zabra.peer.ensemble.EnsemblePort#expectAnswersWithin}. Any thread. */
    void setQueryMillis(long millis) {
        queryMillis = millis;
        renewals.incrementAndGet();
    }

    /** Grows while a leader works, because each lease sets the time for a query. */
    long renewals() {
        return renewals.get();
    }

    long queryMillis() {
        return queryMillis;
    }

    private Optional<ElectionConnection> known(long other) {
        return stopped
                ? Optional.empty()
                : Optional.ofNullable(isMember(other) ? connection(other) : bySid.get(other));
    }

    /** Connects to the voters without a connection. */
    void dialVoters() {
        if (stopped) {
            return;
        }
        for (long voter : connections.membership().voters()) {
            if (voter != sid) {
                connection(voter).dialUnlessOpen();
            }
        }
    }

    /**
     * The state of the connections to the other members, in the order of their numbers. Any thread.
     */
    List<Contact> contacts() {
        return contacts.of(connections.membership(), sid);
    }

    /**
     * The server that connected has introduced itself.
     *
     * @return the connection that gets its notifications; null if it is not kept
     */
    ElectionConnection introduced(Wire wire, InitialMessage message) {
        strangers.remove(wire);
        long from = message.sid();
        if (stopped) {
            wire.close();
            return null;
        }
        if (from == sid) {
            claims.ownNumber(wire.remoteHost());
            wire.close();
            return null;
        }
        if (from < 0 || from == InitialMessage.ANONYMOUS) {
            refuse(wire, "no other server in the configuration has the number " + from);
            return null;
        }
        if (!admits(from, wire.remoteHost())) {
            wire.close();
            return null;
        }
        ElectionConnection connection = bySid.get(from);
        if (connection == null) {
            if (!isMember(from) && unknownCount() >= options.unknownServersMax()) {
                refuse(wire, "too many servers that are not in the configuration");
                return null;
            }
            connection = connection(from);
        }
        List<PeerAddress> line = connections.listed(from, Member.Endpoint::electionAddress);
        if (line.size() == 1) {
            claims.introduced(
                    from,
                    wire.remoteHost(),
                    connection.remoteHost(),
                    !line.containsAll(message.addresses()));
        }
        if (from < sid) {
            wire.close();
            connection.callBack(elsewhere(wire.remoteHost(), message));
            return null;
        }
        connection.opened(wire);
        return connection;
    }

    /** What the other servers say about who is who. Any thread. */
    List<Claim> claims() {
        return claims.all();
    }

    /**
     * Places where a server that connected may be, besides its address in the configuration. A
     * restarted server may have a new address while its name still leads to the old one, so the
     * first place is the address that it connected from, with the port that it named. The address
     * that it named comes last, because many servers call themselves "localhost".
     */
    private List<List<PeerAddress>> elsewhere(String host, InitialMessage message) {
        List<PeerAddress> named = message.addresses();
        List<PeerAddress> ports =
                named.isEmpty()
                        ? connections.listed(message.sid(), Member.Endpoint::electionAddress)
                        : named;
        return List.of(at(host, ports), named.stream().filter(each -> !each.isWildcard()).toList());
    }

    private static List<PeerAddress> at(String host, List<PeerAddress> ports) {
        return host.isEmpty()
                ? List.of()
                : ports.stream().map(each -> new PeerAddress(host, each.port())).toList();
    }

    /**
     * The address at the other end of that server's election connection, if it is not one of these.
     */
    List<PeerAddress> connectedHost(long of, List<PeerAddress> configured) {
        ElectionConnection connection = bySid.get(of);
        return connection == null ? List.of() : at(connection.remoteHost(), configured);
    }

    /** Tests the way to a member's port. Only a line without a host needs an open connection. */
    void probe(long to, Dialer dialer, Consumer<ProbeResult> result) {
        List<PeerAddress> named = configured(to);
        dialer.dial(
                named.isEmpty()
                        ? connectedHost(
                                to, connections.listed(to, Member.Endpoint::electionAddress))
                        : named,
                new PortProbe(loop(), to, InitialMessage.probeBy(sid)::write, result));
    }

    private void refuse(Wire wire, String why) {
        log().warn("Closing the election connection from " + wire + ": " + why);
        wire.close();
    }

    /** Anybody may ask who leads, but nobody may pass for a member. */
    boolean admits(long other, String address) {
        return !isMember(other) || connections.gate().admits(other, address);
    }

    void closeUnlisted() {
        List.copyOf(bySid.values()).stream()
                .filter(each ->
                        !each.remoteHost().isEmpty() && !admits(each.sid(), each.remoteHost()))
                .forEach(ElectionConnection::stop);
    }

    void vote(long from, String host, Notification notification) {
        contacts.answered(from);
        claims.voted(from, host, notification);
        if (connections.gate().takesVote(from, notification)) {
            connections.inbox().vote(from, notification);
        }
    }

    void leaseMessage(long from, LeaseMessage message) {
        connections.inbox().leaseMessage(from, message);
    }

    void reachable(long of) {
        contacts.connected(of);
        connections.inbox().reachable(of, true);
    }

    void unreachable(long of, String problem) {
        contacts.disconnected(of, problem);
        claims.disconnected(of);
        connections.inbox().reachable(of, false);
    }

    /** Sends the first message on a connection that we open. */
    void introduce(Wire wire, Runnable sent) {
        Member self = connections.membership().members().get(sid);
        if (self == null) {
            throw new IllegalStateException("server " + sid + " is not in its own config");
        }
        JuteWriter out = new JuteWriter();
        InitialMessage.of(sid, electionAddresses(self), options.multiAddress()).write(out);
        wire.send(out.array(), out.position(), sent);
    }

    /** The addresses of a server in the configuration; empty if it is not there. */
    List<PeerAddress> configured(long of) {
        return connections.addresses(of, Member.Endpoint::electionAddress);
    }

    private static List<PeerAddress> electionAddresses(Member member) {
        return member.endpoints().stream().map(Member.Endpoint::electionAddress).toList();
    }

    boolean isMember(long of) {
        return connections.membership().members().containsKey(of);
    }

    boolean isVoter(long of) {
        return connections.membership().isVoter(of);
    }

    long sid() {
        return sid;
    }

    ElectionOptions options() {
        return options;
    }

    Loop loop() {
        return ports.loop();
    }

    Dialer dialer() {
        return ports.electionDialer();
    }

    ConnectionLog log() {
        return ports.log();
    }

    Strangers strangers() {
        return strangers;
    }

    boolean isStopped() {
        return stopped;
    }

    /**
     * There is no connection to that server, and no attempt. It is only remembered if it is in the
     * configuration.
     */
    void idle(ElectionConnection connection) {
        if (!isMember(connection.sid())) {
            bySid.remove(connection.sid(), connection);
            contacts.forget(connection.sid());
            claims.forget(connection.sid());
        }
    }

    private ElectionConnection connection(long to) {
        return bySid.computeIfAbsent(to, other -> new ElectionConnection(this, other));
    }

    private long unknownCount() {
        return bySid.keySet().stream().filter(other -> !isMember(other)).count();
    }

    /** Closes all connections. Nothing is reported afterwards. */
    void stop() {
        stopped = true;
        new ArrayList<>(bySid.values()).forEach(ElectionConnection::stop);
    }
}
