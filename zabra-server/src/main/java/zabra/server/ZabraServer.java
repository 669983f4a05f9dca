package zabra.server;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.client.ClientListener;
import zabra.network.client.EventLoops;
import zabra.network.http.KubernetesApi;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.peer.Peer;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.exchange.TreeLock;
import zabra.peer.port.PeerPorts;
import zabra.server.admin.AdminAccess;
import zabra.server.admin.AdminPages;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.StatefulSetConfig;
import zabra.server.jmx.ServerBeans;
import zabra.server.run.DiskStats;
import zabra.server.run.Fatal;
import zabra.server.run.HeapGuard;
import zabra.server.run.ReplicaThread;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.server.run.SystemClock;
import zabra.server.scaling.VoterScaling;
import zabra.server.words.FourLetterWords;
import zabra.tree.acl.Acls;
import zabra.tree.acl.X509AuthProvider;

/** A running server. Thread-safe. */
public final class ZabraServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZabraServer.class);

    /** The time that clients have to get their last answers. */
    private static final int FINISH_MILLIS_MAX = 2_000;

    /**
     * So long a server waits at least until the leader removes it, if its pod does not come back.
     */
    private static final int REMOVAL_SECONDS = 30;

    /** Between questions to the other voters whether they can do without this one. */
    private static final int STOP_WAIT_PAUSE_MILLIS = 500;

    /** Session ids of a standalone server carry this server id. */
    private static final int STANDALONE_ID = 1;

    private final ServerConfig config;
    private final Fatal fatal;
    private final DirectoryLocks locks;
    private final ServerDisks disks;
    private final Peer peer;

    /** Null where it stands alone. */
    private final EnsembleMember member;

    private final ReplicaThread replica;
    private final EventLoops loops;
    private final ClientListener listener;
    private final PeerFacts facts;
    private final ServerPages pages;
    private final Certificates certificates;
    private final ClientPorts ports;
    private final HeapGuard heap;
    private final AdminPages admin;
    private final ServerEvents events;
    private final ServerBeans beans;
    private final Optional<ConnectionSpreader> spreader;
    private final Optional<VoterScaling> scaling;
    private final Optional<ConfigFollower> configFile;
    private Optional<OwnAddresses> addresses = Optional.empty();
    private boolean closed;

    private ZabraServer(
            ServerConfig config,
            Fatal fatal,
            ServerPages pages,
            Certificates certificates,
            ClientPorts ports,
            DirectoryLocks locks,
            ServerDisks disks,
            Peer peer,
            EnsembleMember member,
            EventLoops loops,
            ClientListener listener,
            PeerFacts facts,
            HeapGuard heap,
            AdminPages admin,
            Optional<ConnectionSpreader> spreader,
            ServerEvents events) {
        this.config = config;
        this.fatal = fatal;
        this.pages = pages;
        this.certificates = certificates;
        this.ports = ports;
        this.locks = locks;
        this.disks = disks;
        this.peer = peer;
        this.member = member;
        this.replica = new ReplicaThread(peer.replica(), fatal);
        this.loops = loops;
        this.listener = listener;
        this.facts = facts;
        this.heap = heap;
        this.admin = admin;
        this.events = events;
        this.beans = new ServerBeans(facts, config);
        this.scaling = scaling();
        this.configFile =
                config.ensemble()
                        .flatMap(ensemble ->
                                ensemble.update().map(file -> new ConfigFollower(ensemble, file)));
        this.spreader = spreader;
    }

    private Optional<VoterScaling> scaling() {
        Optional<StatefulSetConfig> set =
                config.ensemble()
                        .flatMap(EnsembleConfig::scaling)
                        .filter(pods -> pods.example().isParticipant());
        if (set.isEmpty()) {
            return Optional.empty();
        }
        EnsembleConfig ensemble = config.ensemble().get();
        try {
            return Optional.of(
                    new VoterScaling(
                            set.get(),
                            ensemble.sid(),
                            KubernetesApi.ofThisPod(System.getenv()),
                            new ScaledEnsemble(
                                    peer, facts.member().orElseThrow(), events.membership())));
        } catch (IOException e) {
            LOG.warn("member.scaling has no effect: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Starts a server: returns when it serves, or, as a member of an ensemble, when it looks for
     * the others and lets clients connect.
     *
     * @throws java.net.BindException where a port for clients cannot be bound
     * @throws zabra.network.http.HttpBindException where a port for pages cannot
     * @throws zabra.network.quorum.QuorumBindException where a port for the other servers cannot
     * @throws IOException where its data cannot be read or written
     * @throws zabra.storage.StorageException where its files are damaged, or another server has
     *     them
     */
    public static ZabraServer start(ServerConfig config) throws IOException {
        return start(config, _ -> {});
    }

    /**
     * The same for who may want to close it before it has begun.
     *
     * @param assembled is told of the server before anybody else can hear of it; from then on
     *     {@link #close} may be called, which waits for the begin
     */
    public static ZabraServer start(ServerConfig configured, Consumer<ZabraServer> assembled)
            throws IOException {
        ServerConfig config = configured;
        Fatal fatal = new Fatal();
        DiskStats stats = new DiskStats();
        SystemClock clock = new SystemClock();
        ServerEvents events = new ServerEvents(clock, config.monitor(), PeerLimits.memory(config));
        Certificates certificates = certificates(config);
        ServerPages pages = null;
        DirectoryLocks locks = null;
        boolean begun = false;
        try {
            // First of all: to read much data takes a while, and whoever waits for it asks.
            pages =
                    ServerPages.start(
                            config.http(),
                            config.tls(),
                            certificates,
                            fatal,
                            config.ensemble().map(EnsembleConfig::membership));
            locks = DirectoryLocks.take(config.dirs());
            VolumeOwner.check(config.dirs(), config.identity());
            config = StoredMembership.choose(config, LOG::info, LOG::warn);
            if (config.ensemble().isPresent()) {
                pages.checkVoters(config.ensemble().get());
            }
            ServerDisks disks = new ServerDisks(config, events, stats, fatal);
            ZabraServer server =
                    assemble(
                            config, fatal, pages, certificates, stats, clock, events, locks, disks);
            assembled.accept(server);
            server.begin();
            begun = true;
            events.audit().started(true);
            return server;
        } finally {
            if (!begun) {
                if (locks != null) {
                    locks.close();
                }
                if (pages != null) {
                    pages.close();
                }
                certificates.close();
                events.audit().started(false);
                events.close();
            }
        }
    }

    private static Certificates certificates(ServerConfig config) throws StartException {
        try {
            return Certificates.follow(config.tlsPorts());
        } catch (TlsException e) {
            throw new StartException(ServerExit.INVALID, e.getMessage(), e);
        }
    }

    private static ZabraServer assemble(
            ServerConfig config,
            Fatal fatal,
            ServerPages pages,
            Certificates certificates,
            DiskStats stats,
            SystemClock clock,
            ServerEvents events,
            DirectoryLocks locks,
            ServerDisks disks)
            throws IOException {
        TreeLock treeLock = new TreeLock();
        EnsembleMember member = null;
        if (config.ensemble().isPresent()) {
            EnsembleConfig own = config.ensemble().get();
            member =
                    new EnsembleMember(
                            config, own, disks, treeLock, events, certificates, clock, fatal);
        } else {
            disks.beginAlone();
        }
        X509AuthProvider x509 = new X509AuthProvider(config.auth().x509SuperUser());
        Acls acls = Authentication.acls(config.auth(), x509, disks.tree(), treeLock, events::meant);
        Ensemble ensemble = member == null ? null : member.ensemble();
        Peer peer = peer(config, disks, treeLock, acls, ensemble, clock, events);
        EventLoops loops = new EventLoops(peer, PeerLimits.lanes(config));
        HeapGuard heap = new HeapGuard(peer.replica()::setHeapFull, peer.budget()::storedBytes);
        PeerFacts facts = new PeerFacts(config, peer, clock, events, stats, heap);
        FourLetterWords words = new FourLetterWords(facts, config);
        ClientListener listener =
                new ClientListener(
                        loops,
                        config.connections(),
                        words,
                        x509,
                        Authentication.sasl(config.auth()));
        ClientPorts ports = new ClientPorts(config.clientPort(), config.tls(), certificates);
        facts.connect(loops, listener, ports);
        AdminAccess access =
                new AdminAccess(acls, x509, facts::rootAcl, config.http().admin().forwarded());
        PeerStateFiles files = stateFiles(config, peer, disks);
        Optional<ConnectionSpreader> spreader = spreader(config, listener, peer, events, clock);
        return new ZabraServer(
                config,
                fatal,
                pages,
                certificates,
                ports,
                locks,
                disks,
                peer,
                member,
                loops,
                listener,
                facts,
                heap,
                new AdminPages(
                        config,
                        facts,
                        words.traceMask(),
                        access,
                        files,
                        facts.adminCounts(),
                        spreader.map(clients -> clients::ask),
                        events.audit()),
                spreader,
                events);
    }

    private static Peer peer(
            ServerConfig config,
            ServerDisks disks,
            TreeLock treeLock,
            Acls acls,
            Ensemble ensemble,
            SystemClock clock,
            ServerEvents events) {
        return new Peer(
                disks.tree(),
                treeLock,
                acls,
                PeerLimits.of(config),
                config.tree().prepare(),
                sessionIdByte(config),
                ensemble,
                new PeerPorts(
                        clock,
                        disks.journal(),
                        disks.snapshots(),
                        ThreadLocalRandom.current(),
                        events));
    }

    private static Optional<ConnectionSpreader> spreader(
            ServerConfig config,
            ClientListener listener,
            Peer peer,
            ServerEvents events,
            SystemClock clock) {
        return config.ensemble()
                .map(own ->
                        new ConnectionSpreader(
                                listener, peer, events.membership(), clock, own.spread()));
    }

    private static PeerStateFiles stateFiles(ServerConfig config, Peer peer, ServerDisks disks) {
        SentSnapshot sent = new SentSnapshot(config.dirs().data(), disks::emptyTree);
        return new PeerStateFiles(peer, disks, sent, config.ensemble().isEmpty());
    }

    /** Session ids of different servers differ in their first byte. */
    private static int sessionIdByte(ServerConfig config) {
        return config.ensemble().map(member -> (int) member.sid() & 0xff).orElse(STANDALONE_ID);
    }

    private synchronized void begin() throws IOException {
        disks.journal()
                .start(
                        zxid -> {
                            disks.durable(zxid);
                            peer.replica().durable(zxid);
                        },
                        (step, outcome) -> {
                            disks.performed(step, outcome);
                            peer.replica().performed(step, outcome);
                        });
        disks.snapshots().start();
        events.watchDisk(disks.journal()::syncMillis);
        try {
            if (member == null) {
                peer.replica().execute(peer.replica()::closeOrphans);
            } else {
                events.whenChanged(this::partChanged);
                member.start(peer);
            }
            replica.start();
            ports.open(listener, peer.isServing());
            config.ensemble().ifPresent(this::followMembers);
            heap.start();
            spreader.ifPresent(ConnectionSpreader::start);
            scaling.ifPresent(VoterScaling::start);
            pages.running(loops, peer.replica(), disks.journal(), facts);
            beans.begin();
            pages.startAdmin(config.http().admin(), certificates, admin);
        } catch (IOException e) {
            shutDown();
            throw e;
        }
    }

    /** This member of an ensemble leads, follows, or looks for a leader. */
    private void partChanged() {
        member.changed(peer.view(), listener);
        beans.refresh();
    }

    private void followMembers(EnsembleConfig ensemble) {
        OwnAddresses own = new OwnAddresses(ensemble, member, ports, listener);
        addresses = Optional.of(own);
        events.whenMembersChanged(now -> {
            own.changed(now);
            configFile.ifPresent(file -> file.changed(now));
            beans.refresh();
        });
        configFile.ifPresent(file -> file.changed(ensemble.membership()));
    }

    /** The client port it listens on; -1 where it listens on none. */
    public int clientPort() {
        return listener.port();
    }

    /** The port where clients connect by TLS; -1 where there is none. */
    public int secureClientPort() {
        return listener.securePort();
    }

    /** The port of the health pages; -1 where there is none. */
    public int healthPort() {
        return pages.healthPort();
    }

    /** Where metrics are served; -1 where they are not. */
    public int metricsPort() {
        return pages.metricsPort();
    }

    /** Where the admin server listens; -1 where it does not. */
    public int adminPort() {
        return pages.adminPort();
    }

    /** Completes with the process's exit code when the server must end, a failed disk for one. */
    public CompletableFuture<Integer> exitCode() {
        return fatal.exitCode();
    }

    /**
     * Stops cleanly: leadership is handed over, what was acknowledged is on disk, the ports are
     * free. Idempotent.
     */
    @Override
    public synchronized void close() {
        if (!closed && !fatal.isEnding()) {
            LOG.info(
                    "Asked to stop: {}closing the connections of {} clients",
                    facts.mode().equals("leader") ? "handing over leadership, then " : "",
                    listener.connections().size());
        }
        shutDown();
    }

    private void shutDown() {
        if (closed) {
            return;
        }
        closed = true;
        events.audit().stopping();
        config.ensemble().ifPresent(this::awaitOtherVoters);
        pages.stopping();
        heap.close();
        spreader.ifPresent(ConnectionSpreader::close);
        scaling.ifPresent(VoterScaling::close);
        configFile.ifPresent(ConfigFollower::close);
        addresses.ifPresent(OwnAddresses::close);
        boolean interrupted = false;
        try {
            boolean orderly = !fatal.isEnding() && replica.isRunning();
            if (orderly) {
                await(peer.resign());
            }
            listener.stop();
            if (orderly) {
                int patience = peer.isServing() ? config.sessions().tickMillis() : 0;
                if (!listener.finish(Math.min(patience, FINISH_MILLIS_MAX))) {
                    LOG.info(
                            "Stopping before all requests are answered, because they took too"
                                    + " long");
                }
                await(peer.leave());
            }
            replica.stop();
            boolean written = disks.journal().stop();
            if (member != null) {
                member.stop();
            }
            loops.stop();
            if (written) {
                disks.snapshots().stop();
                locks.close();
            } else {
                LOG.error(
                        "Stopping without the last writes to the transaction log, because its disk"
                                + " stands still. Nothing that was acknowledged is lost");
            }
        } catch (IOException e) {
            LOG.warn("The data directory stays locked until the process ends", e);
        } catch (InterruptedException e) {
            interrupted = true;
            Thread.currentThread().interrupt();
        }
        beans.close();
        pages.close();
        certificates.close();
        events.close();
        LOG.info(interrupted ? "Stopped while interrupted" : "Stopped");
    }

    private void awaitOtherVoters(EnsembleConfig ensemble) {
        if (ensemble.observer() || fatal.isEnding()) {
            return;
        }
        int seconds = ensemble.stopWaitSeconds();
        scaling.ifPresent(
                voters -> voters.awaitRemoval(pauses(Math.max(REMOVAL_SECONDS, seconds))));
        if (seconds > 0) {
            pages.awaitOtherVoters(ensemble, pauses(seconds));
        }
    }

    /** Each question waits a moment; false when this time is over, or the server must end. */
    private BooleanSupplier pauses(int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return () -> !mustEnd(STOP_WAIT_PAUSE_MILLIS) && System.nanoTime() < end;
    }

    /** Whether the server has found, or finds within this time, that it must end. */
    private boolean mustEnd(int millis) {
        try {
            fatal.exitCode().get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the exit code failed", e);
        }
    }

    /** A step of letting another server lead; takes a tick at most. */
    private void await(CompletableFuture<Void> step) throws InterruptedException {
        try {
            step.get(config.sessions().tickMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.info(
                    "Stopping without handing over leadership, because no follower was ready in"
                            + " time");
        } catch (ExecutionException e) {
            throw new IllegalStateException("resigning failed", e);
        }
    }
}
