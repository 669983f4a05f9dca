package zabra.server.serving.ensemble;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.ZabState;
import zabra.network.client.ClientListener;
import zabra.network.quorum.QuorumBindException;
import zabra.network.quorum.QuorumNetwork;
import zabra.network.quorum.QuorumOptions;
import zabra.network.quorum.QuorumSasl;
import zabra.network.quorum.QuorumTls;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.sasl.QuorumLogins;
import zabra.network.threads.Work;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsContext;
import zabra.peer.Peer;
import zabra.peer.ensemble.Claim;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.LiveMembership;
import zabra.peer.ensemble.MemberView;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.network.ElectionOptions;
import zabra.peer.network.LinkOptions;
import zabra.peer.network.MemberCalls;
import zabra.peer.network.NetworkOptions;
import zabra.peer.network.ProbeResult;
import zabra.peer.network.StrangerOptions;
import zabra.peer.port.Clock;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.QuorumPortsConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.ServerStorage;
import zabra.server.run.Fatal;
import zabra.server.run.Loggers;
import zabra.server.telemetry.events.QuorumMonitor;
import zabra.server.telemetry.events.ServerEvents;

/** Connects a server to its ensemble: the options of Zab, the quorum port and the election port. */
public final class EnsembleMember {
    private static final Logger LOG = Loggers.of(EnsembleMember.class);

    /** How long an election waits for the remaining votes. */
    private static final int ELECTION_WAIT_MILLIS = 200;

    /**
     * Learners that missed more are served from the log, which is usually cached. Transactions in a
     * larger window would survive young collections, be copied twice, and trigger marking of the
     * old generation.
     */
    private static final long WINDOW_BYTES_MAX = 4L << 20;

    private final EnsembleConfig member;
    private final QuorumMonitor monitor;
    private final Ensemble ensemble;
    private final QuorumNetwork network;
    private final LiveMembership live;
    private final AtomicReference<CompletableFuture<Void>> nextJoin =
            new AtomicReference<>(new CompletableFuture<>());

    public EnsembleMember(
            ServerConfig config,
            Membership configured,
            MemoryLimits memory,
            ServerStorage disks,
            TreeLock treeLock,
            ServerEvents events,
            Certificates certificates,
            Optional<QuorumLogins> logins,
            Clock clock,
            Fatal fatal)
            throws IOException {
        member = config.ensemble().orElseThrow();
        disks.tree()
                .describeEnsemble(
                        member.membership().text(),
                        member.membership().version(),
                        clock.wallMillis());
        ZabState state = disks.member().state();
        live = new LiveMembership(member.self(), configured, disks.member().memberships());
        network =
                new QuorumNetwork(
                        member.sid(),
                        live::everybody,
                        networkOptions(config, member, memory),
                        tls(member, certificates, live),
                        withHosts(logins)
                                .map(own -> QuorumSasl.of(own, silenceMillis(config, member)))
                                .orElse(QuorumSasl.OFF),
                        disks.syncStorage(member.historyShare(), treeLock, memory.linkBytesMax()),
                        fatal::end);
        network.readFutureMembersWith(() -> JoinSettings.readFutureMembers(config));
        network.admit(JoinSettings.rule(config));
        live.whenChanged(network::lookUpMembers);
        monitor =
                new QuorumMonitor(
                        clock,
                        config.sessions().tickMillis(),
                        member.sid(),
                        live::current,
                        network::contacts);
        StoredMembership.overrideNote(config, configured).ifPresent(monitor::addStartNote);
        events.watch(monitor, live);
        ensemble =
                new Ensemble(
                        zabOptions(config, member, memory),
                        state,
                        network.port(),
                        member.clients(),
                        true);
    }

    private Optional<QuorumLogins> withHosts(Optional<QuorumLogins> logins) {
        return logins.map(own -> own.withHosts(() -> hosts(live.everybody())));
    }

    /** Applies the live keys of the two ports. */
    public void change(
            ServerConfig config, Optional<QuorumLogins> logins, List<Member> futureMembers) {
        QuorumPortsConfig ports = config.ensemble().orElseThrow().ports();
        network.change(ports.tls(), withHosts(logins));
        if (ports.listedOnly()) {
            network.admitFutureMembers(futureMembers);
        }
        network.admit(JoinSettings.rule(config));
    }

    /** See {@link QuorumNetwork#hasSeenAddressOf}. */
    public CompletableFuture<Boolean> hasSeenAddressOf(long sid) {
        return network.hasSeenAddressOf(sid);
    }

    /** See {@link QuorumNetwork#probe}. */
    public CompletableFuture<ProbeResult> probe(
            long sid, Optional<QuorumTlsOptions> tls, Optional<QuorumLogins> logins) {
        return network.probe(sid, tls, withHosts(logins));
    }

    /** The same with other certificates. */
    public CompletableFuture<ProbeResult> probe(
            long sid,
            TlsContext certificates,
            QuorumTlsOptions tls,
            Optional<QuorumLogins> logins) {
        return network.probe(sid, certificates, tls, withHosts(logins));
    }

    /** See {@link QuorumNetwork#claims}. */
    public List<Claim> claims() {
        return network.claims();
    }

    /** See {@link QuorumNetwork#closeOutsiders}. */
    public void closeOutsiders() {
        network.closeOutsiders();
    }

    /** See {@link QuorumNetwork#dialVoters}. */
    public void dialVoters() {
        network.dialVoters();
    }

    /** Completes when this server next begins to serve under a leader. */
    public CompletableFuture<Void> nextJoin() {
        return nextJoin.get();
    }

    private static QuorumTls tls(
            EnsembleConfig member, Certificates certificates, LiveMembership live) {
        if (member.ports().tls().isEmpty()) {
            return QuorumTls.OFF;
        }
        QuorumTlsOptions tls = member.ports().tls().get();
        Supplier<TlsContext> context = certificates.of(tls.options());
        context.get().faults(member.ownHosts()).forEach(LOG::warn);
        return QuorumTls.of(
                () -> context.get().acceptMembers(hosts(live.everybody())),
                tls.calls(),
                tls.accepts());
    }

    private static ZabOptions zabOptions(
            ServerConfig config, EnsembleConfig member, MemoryLimits memory) {
        return new ZabOptions(
                member.sid(),
                member.membership(),
                new ZabOptions.Reconfig(
                        member.reconfiguration(),
                        member.votersMin(),
                        member.ports().multiAddress()),
                new ZabOptions.Timing(
                        config.sessions().tickMillis(),
                        member.initLimit(),
                        member.syncLimit(),
                        ELECTION_WAIT_MILLIS,
                        member.ports().failoverTimeoutMillis()),
                new ZabOptions.Sync(
                        member.windowTxns(),
                        WINDOW_BYTES_MAX,
                        memory.windowBytesMax(),
                        member.alwaysSnapshot()),
                ZabOptions.COUNTER_MAX,
                member.preference());
    }

    private static Set<String> hosts(Membership membership) {
        return membership.members().values().stream()
                .flatMap(each -> each.endpoints().stream())
                .map(each -> each.quorumAddress().host().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static int silenceMillis(ServerConfig config, EnsembleConfig member) {
        return saturated((long) config.sessions().tickMillis() * member.syncLimit());
    }

    static QuorumOptions networkOptions(
            ServerConfig config, EnsembleConfig member, MemoryLimits memory) {
        QuorumPortsConfig ports = member.ports();
        int silenceMillis = silenceMillis(config, member);
        QuorumOptions all =
                QuorumOptions.defaults(
                        silenceMillis,
                        saturated(
                                (long) config.requests().frameBytesMax()
                                        + config.requests().recordBytesExtra()));
        NetworkOptions defaults = all.connections();
        ElectionOptions election = defaults.election();
        LinkOptions links = defaults.links();

        return new QuorumOptions(
                ports.listenOnAll(),
                ports.bindRetries(),
                all.bindPauseMillis(),
                ports.connectTimeoutMillis(),
                new NetworkOptions(
                        new StrangerOptions(
                                defaults.electionStrangers().max(),
                                ports.handshakeTimeoutMillis() > 0
                                        ? ports.handshakeTimeoutMillis()
                                        : silenceMillis),
                        defaults.quorumStrangers(),
                        new ElectionOptions(
                                ports.multiAddress(),
                                ports.connectTimeoutMillis(),
                                silenceMillis,
                                election.redialMinMillis(),
                                election.redialMaxMillis(),
                                election.unknownServersMax()),
                        new LinkOptions(
                                links.linksMax(),
                                links.messageBytesMax(),
                                memory.linkBytesMax(),
                                Math.min(links.syncQueuedBytesMax(), memory.directBytes() / 4),
                                Math.min(links.unreadBytesMax(), memory.linkInputBytesMax()),
                                saturated(
                                        (long) config.sessions().tickMillis()
                                                * member.initLimit()))));
    }

    private static int saturated(long value) {
        return (int) Math.min(value, Integer.MAX_VALUE);
    }

    /** The peer's ensemble parts. */
    public Ensemble ensemble() {
        return ensemble;
    }

    public MemberCalls calls() {
        return network.calls();
    }

    /**
     * Listens for the other servers; before the replica thread runs.
     *
     * @throws QuorumBindException if one of the two ports cannot be bound
     */
    public void start(Peer peer) throws QuorumBindException {
        network.start(peer.ensemble());
        // The start must not wait for the names of other servers.
        Work.BACKGROUND.execute(this::checkOwnAddress);
    }

    private void checkOwnAddress() {
        LoopbackPorts.warning(member)
                .ifPresent(warning -> {
                    LOG.warn("{}", warning);
                    monitor.addStartNote(warning);
                });
    }

    /** Listens for the other servers at other addresses. */
    void move(Member self) {
        network.move(self);
    }

    /** Handles a role change: with {@code leaderServes=no} a leader refuses clients. */
    public void changed(MemberView view, ClientListener listener) {
        boolean alone = !member.leaderServes() && view.role() == Role.LEADING;
        if (alone && view.serving()) {
            LOG.info("Clients connect to other servers, because this one leads (leaderServes=no)");
        }
        listener.turnAway(alone);
        if (view.serving()) {
            nextJoin.getAndSet(new CompletableFuture<>()).complete(null);
            FailoverWarmUp.begin();
        }
    }

    /** Closes all connections to other servers; after the replica thread has ended. */
    public void stop() {
        network.stop();
    }
}
