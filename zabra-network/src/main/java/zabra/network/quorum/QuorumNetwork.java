package zabra.network.quorum;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.sasl.QuorumLogins;
import zabra.network.tls.TlsContext;
import zabra.peer.ensemble.Claim;
import zabra.peer.ensemble.Contact;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.network.ConnectionLog;
import zabra.peer.network.JoinRule;
import zabra.peer.network.MemberCalls;
import zabra.peer.network.NetworkPorts;
import zabra.peer.network.ProbeResult;
import zabra.peer.network.ServerConnections;
import zabra.peer.network.SyncStorage;
import zabra.peer.network.Wire;
import zabra.protocol.quorum.PeerAddress;
import zabra.protocol.quorum.QuorumMessage;

/**
 * The other servers, over sockets: the election port and the quorum port of this server, on one
 * event loop.
 *
 * <p>{@link #start} and {@link #stop} once each, on any thread.
 */
public final class QuorumNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumNetwork.class);

    private final long sid;
    private final Supplier<Membership> membership;
    private final QuorumOptions options;
    private final QuorumTls tls;
    private final QuorumSasl sasl;
    private final QuorumLoop loop;
    private final Transfers transfers;
    private final Resolver resolver;
    private final ServerConnections connections;
    private volatile boolean started;
    private final ServerPort electionPort;
    private final ServerPort quorumPort;

    /**
     * @param membership the ensemble's config, as of now; called on any thread; it names {@code
     *     sid}
     * @param tls with which connections begin
     * @param sasl what comes next
     */
    public QuorumNetwork(
            long sid,
            Supplier<Membership> membership,
            QuorumOptions options,
            QuorumTls tls,
            QuorumSasl sasl,
            SyncStorage storage,
            FatalErrors fatal) {
        this(sid, membership, options, tls, sasl, storage, fatal, InetAddress::getAllByName);
    }

    QuorumNetwork(
            long sid,
            Supplier<Membership> membership,
            QuorumOptions options,
            QuorumTls tls,
            QuorumSasl sasl,
            SyncStorage storage,
            FatalErrors fatal,
            HostNames names) {
        this.sid = sid;
        this.membership = membership;
        this.options = options;
        this.tls = tls;
        this.sasl = sasl;
        this.loop = new QuorumLoop(fatal);
        this.resolver = new Resolver(loop, names);
        this.transfers = new Transfers(storage, loop, fatal);
        this.connections =
                new ServerConnections(
                        sid,
                        membership,
                        options.connections(),
                        new NetworkPorts(
                                loop,
                                dialer(ServerPort.Kind.ELECTION, tls, sasl),
                                dialer(ServerPort.Kind.QUORUM, tls, sasl),
                                new BufferEncoder(),
                                transfers,
                                storage,
                                new Log()));
        this.electionPort = port(ServerPort.Kind.ELECTION, tls, sasl, connections::acceptElection);
        this.quorumPort = port(ServerPort.Kind.QUORUM, tls, sasl, connections::acceptQuorum);
        CertificateCalls calls =
                new CertificateCalls(
                        loop,
                        () -> dialer(ServerPort.Kind.ELECTION, tls.calling(), QuorumSasl.OFF),
                        this::electionAddressesOfOthers,
                        this::dialVoters);
        tls.whenCallerIsUnknown(calls::callAll);
    }

    private List<PeerAddress> electionAddressesOfOthers() {
        return membership.get().members().values().stream()
                .filter(member -> member.sid() != sid)
                .flatMap(member -> electionAddresses(member).stream())
                .toList();
    }

    private NettyDialer dialer(ServerPort.Kind port, QuorumTls tls, QuorumSasl sasl) {
        return new NettyDialer(loop, resolver, port, tls, sasl, options.connectTimeoutMillis());
    }

    private ServerPort port(
            ServerPort.Kind kind, QuorumTls tls, QuorumSasl sasl, Consumer<Wire> accepted) {
        return new ServerPort(kind, loop, resolver, options, tls, sasl, accepted);
    }

    /**
     * Listens where the config says that this server is, and reports to {@code inbox} from then on.
     *
     * @throws QuorumBindException where a port cannot be bound
     */
    public void start(EnsembleInbox inbox) throws QuorumBindException {
        Member self = membership.get().members().get(sid);
        if (self == null) {
            throw new IllegalStateException("server " + sid + " is not in its own config");
        }
        start(inbox, electionAddresses(self), quorumAddresses(self));
    }

    private static List<PeerAddress> electionAddresses(Member self) {
        return self.endpoints().stream().map(Member.Endpoint::electionAddress).toList();
    }

    private static List<PeerAddress> quorumAddresses(Member self) {
        return self.endpoints().stream().map(Member.Endpoint::quorumAddress).toList();
    }

    /** The membership has changed: this server listens at these addresses from now on. */
    public void move(Member self) {
        electionPort.move(electionAddresses(self));
        quorumPort.move(quorumAddresses(self));
    }

    /**
     * Changes the TLS modes and the logins. An argument is empty if the server has started without
     * that protection.
     */
    public void change(Optional<QuorumTlsOptions> modes, Optional<QuorumLogins> logins) {
        loop.execute(() -> {
            modes.ifPresent(tls::change);
            // Only members have proved that they have another login.
            if (logins.filter(sasl::losesUsersWith).isPresent()) {
                connections.closeOutsiders();
            }
            logins.ifPresent(sasl::change);
        });
    }

    /**
     * Opens a new connection to both ports of a member, as this server would after {@link #change}.
     */
    public CompletableFuture<ProbeResult> probe(
            long member, Optional<QuorumTlsOptions> modes, Optional<QuorumLogins> logins) {
        return probe(member, modes.map(tls::with).orElse(QuorumTls.OFF), logins);
    }

    /** The same with other certificates. */
    public CompletableFuture<ProbeResult> probe(
            long member,
            TlsContext certificates,
            QuorumTlsOptions modes,
            Optional<QuorumLogins> logins) {
        return probe(member, tls.with(certificates, modes), logins);
    }

    private CompletableFuture<ProbeResult> probe(
            long member, QuorumTls triedTls, Optional<QuorumLogins> logins) {
        QuorumSasl triedSasl =
                logins.map(own ->
                                QuorumSasl.of(
                                        own, options.connections().election().silenceMillis()))
                        .orElse(QuorumSasl.OFF);
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        connections.probePorts(
                member,
                dialer(ServerPort.Kind.ELECTION, triedTls, triedSasl),
                dialer(ServerPort.Kind.QUORUM, triedTls, triedSasl),
                result::complete);
        return result;
    }

    /** Makes the servers that are no members prove again who they are. */
    public void closeOutsiders() {
        loop.execute(connections::closeOutsiders);
    }

    /** See {@link ServerConnections#admitFutureMembers}. */
    public void admitFutureMembers(List<Member> servers) {
        loop.execute(() -> connections.admitFutureMembers(servers));
    }

    /** Connects to the voters without a connection, unless the network has not started yet. */
    public void dialVoters() {
        if (started) {
            connections.dialVoters();
        }
    }

    /** See {@link ServerConnections#admit}. */
    public void admit(JoinRule rule) {
        loop.execute(() -> connections.admit(rule));
    }

    /** See {@link ServerConnections#readFutureMembersWith}. */
    public void readFutureMembersWith(Supplier<Optional<List<Member>>> file) {
        loop.execute(() -> connections.readFutureMembersWith(file));
    }

    /** See {@link ServerConnections#hasSeenAddressOf}. */
    public CompletableFuture<Boolean> hasSeenAddressOf(long member) {
        return CompletableFuture.supplyAsync(
                () -> connections.hasSeenAddressOf(member), loop::execute);
    }

    /** Listens on these addresses, where port 0 means any. */
    void start(EnsembleInbox inbox, List<PeerAddress> election, List<PeerAddress> quorum)
            throws QuorumBindException {
        connections.open(inbox);
        loop.execute(() -> resolver.keepFresh(this::memberHosts));
        try {
            electionPort.open(election);
            quorumPort.open(quorum);
        } catch (QuorumBindException e) {
            stop();
            throw e;
        }
        started = true;
    }

    /** With {@code member.admit=listed}, a new member is refused until its address is known. */
    public void lookUpMembers() {
        loop.execute(() -> memberHosts().forEach(resolver::refresh));
    }

    private List<String> memberHosts() {
        return membership.get().members().values().stream()
                .flatMap(member -> member.endpoints().stream())
                .map(Member.Endpoint::host)
                .toList();
    }

    /** The bound port. */
    int electionPort() {
        return electionPort.number();
    }

    /** The bound port. */
    int quorumPort() {
        return quorumPort.number();
    }

    /**
     * What this server knows of its election connections: one entry for each other member, in order
     * of sid. Any thread.
     */
    public List<Contact> contacts() {
        return connections.contacts();
    }

    /** See {@link ServerConnections#claims}. */
    public List<Claim> claims() {
        return connections.claims();
    }

    /** What the replica thread uses between start and stop. */
    public EnsemblePort port() {
        return connections;
    }

    public MemberCalls calls() {
        return connections;
    }

    /** Closes everything; nothing is reported once it returns. The replica no longer calls. */
    public void stop() {
        electionPort.close();
        quorumPort.close();
        loop.execute(connections::stop);
        resolver.stop();
        loop.stop();
        transfers.stop();
    }

    private static final class Log implements ConnectionLog {
        @Override
        public void info(String message) {
            LOG.info(message);
        }

        @Override
        public void warn(String message) {
            LOG.warn(message);
        }

        @Override
        public void sending(PeerLink link, Object item) {
            Messages.sent(link, item);
        }

        @Override
        public void received(PeerLink link, QuorumMessage message) {
            Messages.received(link, message);
        }
    }
}
