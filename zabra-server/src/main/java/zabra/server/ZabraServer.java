package zabra.server;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.admin.operations.Operations;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Survey;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ClientListener;
import zabra.network.client.EventLoops;
import zabra.network.sasl.SaslServers;
import zabra.network.threads.Work;
import zabra.network.tls.Certificates;
import zabra.peer.Peer;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerPorts;
import zabra.server.administration.access.AccessMonitor;
import zabra.server.administration.control.Caller;
import zabra.server.administration.control.Dispatcher;
import zabra.server.administration.control.Handlers;
import zabra.server.administration.control.LocalEntrance;
import zabra.server.administration.control.MemberRequests;
import zabra.server.administration.control.QuorumEntrance;
import zabra.server.administration.control.Rights;
import zabra.server.administration.control.WordEntrance;
import zabra.server.administration.control.ZnodeEntrance;
import zabra.server.administration.load.SessionControl;
import zabra.server.administration.load.TenantLimitLog;
import zabra.server.administration.reload.CertificateTrial;
import zabra.server.administration.reload.ClientRestartProof;
import zabra.server.administration.reload.ClientShutOut;
import zabra.server.administration.reload.ConnectedClients;
import zabra.server.administration.reload.FileWatch;
import zabra.server.administration.reload.MemberProofs;
import zabra.server.administration.reload.MemberRestartProof;
import zabra.server.administration.reload.Privileges;
import zabra.server.administration.reload.Reloader;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.console.Console;
import zabra.server.console.TreeBrowser;
import zabra.server.data.AdminSnapshots;
import zabra.server.data.DataFiles;
import zabra.server.data.DataVolumes;
import zabra.server.data.DirectoryIdentity;
import zabra.server.data.DirectoryLocks;
import zabra.server.data.ServerStorage;
import zabra.server.data.WatchedLog;
import zabra.server.run.Fatal;
import zabra.server.run.HeapMonitor;
import zabra.server.run.ReplicaThread;
import zabra.server.selfcheck.capacity.CapacityMonitor;
import zabra.server.selfcheck.checklist.OwnFacts;
import zabra.server.selfcheck.forecast.ChangeProofs;
import zabra.server.selfcheck.forecast.ContradictionWatch;
import zabra.server.selfcheck.forecast.Forecast;
import zabra.server.selfcheck.forecast.NextProcess;
import zabra.server.selfcheck.forecast.NextStart;
import zabra.server.selfcheck.metrics.ChartSamples;
import zabra.server.selfcheck.metrics.LiveServerStatus;
import zabra.server.selfcheck.verdict.MemberProbes;
import zabra.server.selfcheck.verdict.OpenFindings;
import zabra.server.selfcheck.verdict.SingleServers;
import zabra.server.serving.ensemble.ClientRebalancer;
import zabra.server.serving.ensemble.ConfigFileUpdater;
import zabra.server.serving.ensemble.EnsembleMember;
import zabra.server.serving.ensemble.PortRebinder;
import zabra.server.serving.ports.AuthProviders;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.serving.ports.HttpPorts;
import zabra.server.serving.ports.LocalAccess;
import zabra.server.serving.scaling.ScalingAdapter;
import zabra.server.serving.scaling.VoterScaling;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartInputs;
import zabra.server.serving.start.StartTrial;
import zabra.server.serving.start.TakenPorts;
import zabra.server.telemetry.events.ServerEvents;
import zabra.server.views.admin.AdminAccess;
import zabra.server.views.admin.AdminPages;
import zabra.server.views.jmx.ServerBeans;
import zabra.server.views.words.FourLetterWords;
import zabra.storage.OptionalCalls;
import zabra.tree.acl.Acls;
import zabra.tree.acl.X509AuthProvider;

/**
 * A running server. It changes no setting of the JVM and does not configure logging, so an
 * application can embed it. Thread-safe.
 */
public final class ZabraServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZabraServer.class);

    /** Session ids of a standalone server carry this server id. */
    private static final int STANDALONE_ID = 1;

    /** Without the stored members. */
    private final ServerConfig configured;

    /** As at the start, for the keys that are not live. */
    private final ServerConfig config;

    private final PresentSettings settings;
    private final ServerEnvironment environment;
    private final CloseStack parts;
    private final Fatal fatal = new Fatal();
    private final ServerEvents events;
    private final HttpPorts pages;
    private final WatchedLog watched;
    private final ServerStorage disks;
    private final DataFiles files;

    /** Null in a standalone server. */
    private final EnsembleMember member;

    private final Peer peer;
    private final EventLoops loops;
    private final ClientListener listener;
    private final ClientPorts ports;
    private final HeapMonitor heap;
    private final CapacityMonitor capacity;
    private final LiveServerStatus status;
    private final Optional<ClientRebalancer> rebalancer;
    private final Certificates certificates;
    private final ConnectedClients connected;
    private final Forecast forecast;
    private final OwnFacts facts;

    private final Optional<MemberProofs> memberProofs;
    private final MemberProbes probes;
    private final OpenFindings findings;
    private final ChartSamples samples;
    private final AdminPages admin;
    private final MemberRequests members;
    private final Dispatcher dispatcher;
    private final AccessMonitor access;
    private final Optional<Console> console;
    private boolean closed;

    /**
     * Loads the data and connects the parts. Only the health and metrics ports are open after it.
     */
    private ZabraServer(
            ServerConfig configured,
            ServerEnvironment environment,
            ServerEvents events,
            CloseStack parts)
            throws IOException {
        this.configured = configured;
        this.environment = environment;
        this.events = events;
        this.parts = parts;
        watched = new WatchedLog(configured.dirs());
        NextProcess process = new NextProcess(configured);
        Clock clock = environment.clock();
        certificates = StartInputs.certificates(configured);
        parts.push(certificates);
        // Loading much data takes a while, and supervisors ask for health meanwhile.
        pages = new HttpPorts(configured, certificates, fatal);
        parts.push(pages);
        pages.open();
        StartInputs inputs = claimDirectories();
        config = inputs.config();
        settings = new PresentSettings(inputs);
        disks = new ServerStorage(config, environment.disks(), watched, events, fatal);
        parts.push(disks::stopSnapshots);

        MemoryLimits memory = PeerLimits.memory(config, environment);
        TreeLock lock = new TreeLock();
        if (config.ensemble().isPresent()) {
            member = newMember(memory, lock, certificates, inputs);
        } else {
            member = null;
        }
        X509AuthProvider x509 =
                new X509AuthProvider(config.auth().x509SuperUser(), config.auth().altNamePattern());
        Acls acls = AuthProviders.acls(config.auth(), x509, disks.tree(), lock, events::meant);
        peer = newPeer(lock, acls, memory);
        loops = new EventLoops(peer, PeerLimits.lanes(config, PeerLimits.heapBytes(environment)));
        parts.push(loops::stop);
        if (member != null) {
            parts.push(member::stop);
        }

        heap = newHeapMonitor();
        files = measureFiles();
        status = new LiveServerStatus(settings, peer, clock, events, disks.stats(), files, heap);
        FourLetterWords words = new FourLetterWords(status, settings);
        SaslServers sasl = inputs.logins().clients().orElse(null);
        TreeBrowser browser = new TreeBrowser(peer.tree(), peer.treeLock(), acls, peer.access());
        members = newMemberRequests();
        dispatcher = newDispatcher(browser);
        WordEntrance entrance = new WordEntrance(words, dispatcher);
        listener = new ClientListener(loops, config.connections(), entrance, x509, sasl);
        parts.push(listener::stop);
        ports = new ClientPorts(config.clientPort(), config.tls(), certificates);
        capacity = new CapacityMonitor(settings, peer, listener, certificates, disks, clock);
        connected = newConnectedClients();
        memberProofs = newMemberProofs();
        forecast = newForecast(process);
        facts = newFacts();
        probes = newProbes();
        findings = new OpenFindings(facts::withoutNewEvidence, probes::judgeAllAnswers, clock);
        status.connect(loops, listener, ports, capacity, facts::hiddenFaults, findings);
        rebalancer = config.ensemble().map(this::newRebalancer);
        admin = newAdmin(words, acls, x509);
        samples = new ChartSamples(status, peer.replica().stats().writes(), clock);
        access = newAccess();
        console = newConsole(browser);
        settings.applyWith(liveParts(x509)::apply);
    }

    /**
     * Starts a server in {@link ServerEnvironment#system}. A standalone server serves when this
     * returns. A member of an ensemble has opened its ports, and looks for a leader.
     *
     * @throws java.net.BindException if a port for clients cannot be bound
     * @throws zabra.network.http.HttpBindException if an HTTP port cannot
     * @throws zabra.network.quorum.QuorumBindException if a port for the other servers cannot
     * @throws IOException if its data cannot be read or written
     * @throws zabra.storage.StorageException if its files are damaged, or another server has them
     */
    public static ZabraServer start(ServerConfig config) throws IOException {
        return start(config, _ -> {});
    }

    /** Like {@link #start(ServerConfig)}, with the caller's clock, disks and memory. */
    public static ZabraServer start(ServerConfig config, ServerEnvironment environment)
            throws IOException {
        return start(config, environment, _ -> {});
    }

    /**
     * Like {@link #start(ServerConfig)}, for a caller that may have to stop the server early.
     *
     * @param assembled receives the server before clients or other servers can reach it. From then
     *     on {@link #close} may be called
     */
    public static ZabraServer start(ServerConfig config, Consumer<ZabraServer> assembled)
            throws IOException {
        return start(config, ServerEnvironment.system(), assembled);
    }

    /** Like {@link #start(ServerConfig, Consumer)}, with the caller's clock, disks and memory. */
    public static ZabraServer start(
            ServerConfig config, ServerEnvironment environment, Consumer<ZabraServer> assembled)
            throws IOException {
        config.origin().warnings().forEach(LOG::warn);
        PeerLimits.warnings(config, PeerLimits.heapBytes(environment)).forEach(LOG::warn);
        config.origin().applied().forEach(setting -> LOG.info(setting.line()));
        MemoryLimits memory = PeerLimits.memory(config, environment);
        ServerEvents events = new ServerEvents(environment.clock(), config.monitor(), memory);
        CloseStack parts = new CloseStack();
        parts.push(events::close);
        boolean started = false;
        try {
            parts.push(Work.reserve(config.ensemble().isPresent()));
            Survey.useThreads(Work.ASK, Work.AWAIT);
            OptionalCalls.avoidUnderAFilter();
            ZabraServer server = new ZabraServer(config, environment, events, parts);
            assembled.accept(server);
            server.begin();
            started = true;
            return server;
        } finally {
            events.audit().started(started);
            if (!started) {
                parts.close();
            }
        }
    }

    /** Runs the steps of a start, and marks new directories as this server's. */
    private StartInputs claimDirectories() throws IOException {
        StartTrial steps =
                StartTrial.ofStart(configured, environment.disks(), certificates, this::lock, LOG);
        StartInputs inputs = new StartInputs(steps.require(), steps.logins().orElseThrow());
        DirectoryIdentity.check(configured.dirs(), configured.identity());
        inputs.logins().clients().ifPresent(_ -> events.audit().loggedIn());
        return inputs;
    }

    private void lock(ServerConfig next) throws IOException {
        TakenPorts.refuseStart(next, environment.disks());
        DataVolumes.makeRoom(next, environment.disks());
        DirectoryLocks locks = DirectoryLocks.take(next.dirs(), watched, LOG::warn);
        parts.push(() -> unlock(locks));
    }

    private void unlock(DirectoryLocks locks) {
        try {
            if (disks == null || !disks.isWriting()) {
                locks.close();
            }
        } catch (IOException e) {
            LOG.warn("The data directory stays locked until the process ends", e);
        }
    }

    private EnsembleMember newMember(
            MemoryLimits memory, TreeLock lock, Certificates certificates, StartInputs inputs)
            throws IOException {
        return new EnsembleMember(
                config,
                configured.ensemble().orElseThrow().membership(),
                memory,
                disks,
                lock,
                events,
                certificates,
                inputs.logins().servers(),
                environment.clock(),
                fatal);
    }

    private Peer newPeer(TreeLock lock, Acls acls, MemoryLimits memory) {
        // Session ids of different servers differ in their first byte.
        int serverId = config.ensemble().map(own -> (int) own.sid() & 0xff).orElse(STANDALONE_ID);
        return new Peer(
                disks.tree(),
                lock,
                acls,
                PeerLimits.of(config, memory),
                PeerLimits.prepare(config, memory),
                serverId,
                member == null ? null : member.ensemble(),
                new PeerPorts(
                        environment.clock(),
                        disks.journal(),
                        disks.snapshots(),
                        // Other threads draw from it, and each must ask for its own generator.
                        () -> ThreadLocalRandom.current().nextLong(),
                        events));
    }

    private ClientRebalancer newRebalancer(EnsembleConfig own) {
        return new ClientRebalancer(
                listener, peer, events.membership(), environment.clock(), own.spread());
    }

    private AdminPages newAdmin(FourLetterWords words, Acls acls, X509AuthProvider x509) {
        return new AdminPages(
                config,
                status,
                words.traceMask(),
                new AdminAccess(
                        acls,
                        x509,
                        status::rootAcl,
                        peer.access()::restricts,
                        identities -> peer.access().of(identities).isAdministrator(),
                        status::pathsFor,
                        config.http().admin().forwarded()),
                new AdminSnapshots(config, peer, disks, files),
                status.adminCounts(),
                rebalancer.map(clients -> clients::ask),
                events.audit());
    }

    private LiveParts liveParts(X509AuthProvider x509) {
        return new LiveParts(
                environment,
                peer,
                listener,
                x509,
                disks,
                ports,
                pages,
                Optional.ofNullable(member));
    }

    private ConnectedClients newConnectedClients() {
        return new ConnectedClients(
                listener,
                settings,
                new Privileges(peer.connections()::administratorsOf),
                capacity.clients());
    }

    /** Empty unless the servers use TLS with each other. */
    private Optional<CertificateTrial> newCertificateTrial(ReportSource others) {
        return status.member()
                .filter(_ -> config.ensemble().orElseThrow().ports().tls().isPresent())
                .map(own -> new CertificateTrial(settings, member, own, others, certificates));
    }

    private Optional<MemberProofs> newMemberProofs() {
        ReportSource others = dispatcher.membersFor(Caller.localUser());
        return status.member()
                .map(own ->
                        new MemberProofs(
                                settings, member, peer, own, others, newCertificateTrial(others)));
    }

    private void followCertificates() {
        Optional<CertificateTrial> certificateTrial =
                memberProofs.flatMap(MemberProofs::certificateTrial);
        certificateTrial.ifPresent(CertificateTrial::start);
        certificates.whenChanged(() -> {
            forecast.reloaded();
            connected.review();
            certificateTrial.ifPresent(CertificateTrial::filesTaken);
        });
    }

    private Reloader newReloader() {
        return new Reloader(
                members.ownId(),
                settings,
                forecast,
                memberProofs,
                new ClientShutOut(listener, pages, settings),
                connected,
                certificates,
                next -> PeerLimits.warnings(next, PeerLimits.heapBytes(environment)));
    }

    private Forecast newForecast(NextProcess process) {
        ChangeProofs proofs =
                new ChangeProofs(
                        memberProofs.map(others -> new MemberRestartProof(others, certificates)),
                        new ClientRestartProof(
                                new ClientShutOut(listener, pages, settings), certificates));
        NextStart next = new NextStart(settings, status, disks, certificates, process, proofs);
        Optional<ContradictionWatch> contradictions =
                config.ensemble()
                        .map(own ->
                                new ContradictionWatch(
                                        own,
                                        events.membership()::current,
                                        member::claims,
                                        environment.clock()));
        return new Forecast(
                peer,
                status,
                disks,
                next,
                contradictions,
                config.sessions().tickMillis(),
                environment.clock());
    }

    private DataFiles measureFiles() {
        DataFiles measured = DataFiles.of(config.dirs(), environment.clock());
        parts.push(measured);
        disks.stats().whenFilesChange(measured::measureSoon);
        return measured;
    }

    private HeapMonitor newHeapMonitor() {
        return new HeapMonitor(
                environment.heapPolicy(), peer.replica()::setHeapFull, peer.budget()::storedBytes);
    }

    private OwnFacts newFacts() {
        return new OwnFacts(
                settings,
                status,
                peer,
                events,
                disks,
                forecast,
                certificates,
                listener,
                ports,
                environment.clock());
    }

    private MemberProbes newProbes() {
        return new MemberProbes(
                settings,
                status,
                members.ownId(),
                dispatcher.membersFor(Caller.MEMBER),
                certificates,
                environment.clock());
    }

    private Dispatcher newDispatcher(TreeBrowser browser) {
        Rights rights =
                new Rights(settings, peer.connections()::isAdministrator, browser::showsMembers);
        return new Dispatcher(rights, status, events.audit(), members);
    }

    private MemberRequests newMemberRequests() {
        return new MemberRequests(
                config.ensemble().map(EnsembleConfig::sid).orElse((long) STANDALONE_ID),
                member == null ? null : member.calls());
    }

    private AccessMonitor newAccess() {
        return new AccessMonitor(
                peer,
                listener,
                status,
                dispatcher.membersFor(Caller.MEMBER),
                events.timeline(),
                config.dirs().snapshotFiles(),
                environment.clock());
    }

    private Optional<Console> newConsole(TreeBrowser browser) {
        if (!config.http().console().port().isListening()) {
            return Optional.empty();
        }

        return Optional.of(
                new Console(
                        settings,
                        status,
                        listener,
                        browser,
                        members,
                        dispatcher,
                        probes,
                        environment.clock()));
    }

    /** Starts the threads and opens the ports. Each step pushes what undoes it. */
    private synchronized void begin() throws IOException {
        if (closed) {
            return;
        }
        watched.refuseWriter();
        events.sessionFile().start(config.dirs().snapshotFiles());
        parts.push(events.sessionFile());
        startReports();
        ServerBeans beans = new ServerBeans(status, settings);
        parts.push(beans);
        events.audit()
                .watch(() ->
                        fatal.end(
                                "The audit log takes no entries, and no change may be missing in"
                                        + " it. Check its disk, or the program that reads it.",
                                null));
        ReplicaThread replica = new ReplicaThread(peer.replica(), fatal);
        disks.start(peer.replica());
        parts.push(disks::stopJournal);
        disks.scrubber().start(peer);
        parts.push(disks.scrubber());
        events.watchDisk(disks.journal()::syncMillis);
        if (member == null) {
            peer.replica().execute(peer.replica()::closeOrphans);
        } else {
            events.whenChanged(() -> {
                member.changed(peer.view(), listener);
                beans.refresh();
            });
            member.start(peer);
        }
        replica.start();
        parts.push(replica::stop);
        GracefulStop stop = new GracefulStop(config, fatal);
        parts.push(() -> stop.handOverAndDrain(peer, listener));
        openLocalAccess();
        ports.open(listener, peer.isServing());
        ports.whenMoved(connected::review);
        config.ensemble().ifPresent(ensemble -> followMembers(ensemble, beans));
        if (disks.isEmpty()) {
            parts.push(
                    new SingleServers(
                            disks::isEmpty,
                            probes::singleServersWithData,
                            peer.replica().member()::singleServers));
        }
        forecast.start();
        parts.push(forecast);
        heap.start();
        parts.push(heap);
        rebalancer.ifPresent(ClientRebalancer::start);
        rebalancer.ifPresent(parts::push);
        Optional<VoterScaling> scaling = config.ensemble().flatMap(this::newScaling);
        scaling.ifPresent(VoterScaling::start);
        scaling.ifPresent(parts::push);
        pages.running(loops, peer.replica(), disks.journal(), status);
        parts.push(pages::stopping);
        if (environment.jmx()) {
            beans.begin();
        }
        if (console.isPresent()) {
            console.get().start();
            parts.push(console.get());
            pages.startConsole(config, console.get().pages());
        }
        pages.startAdmin(admin);
        parts.push(() -> stop.awaitOtherVoters(scaling, pages, probes));
        parts.push(events.audit()::stopping);
    }

    private Optional<VoterScaling> newScaling(EnsembleConfig own) {
        return ScalingAdapter.scaling(
                own, peer, status, events.membership(), member.ensemble().port(), probes::judge);
    }

    private void startReports() {
        capacity.start(files);
        parts.push(capacity);
        if (member != null || console.isPresent()) {
            samples.start();
        }
        parts.push(samples);
        access.start();
        parts.push(access);
        new TenantLimitLog(peer.limits(), events.timeline()).start();
        bindOperations();
        if (pages.metricsPort() > 0) {
            findings.start();
        }
        parts.push(findings);
    }

    private void bindOperations() {
        Clock clock = environment.clock();
        Handlers handlers = new Handlers(dispatcher, peer, events.timeline());
        handlers.bindStatus(facts, capacity, samples);
        handlers.bindLoad(new SessionControl(peer, listener, clock), clock);
        handlers.bindAccess(access);
        handlers.bindGiveUp(events);
        followCertificates();
        Reloader reloader = newReloader();
        handlers.bindReload(reloader, forecast);
        if (config.origin().isWatched()) {
            FileWatch watch =
                    new FileWatch(
                            settings,
                            reloader,
                            () ->
                                    dispatcher.audit(
                                            Caller.localUser(), Operations.RELOAD.call(), true));
            watch.start();
            parts.push(watch);
        }
        handlers.bindDiagnostics(settings, status, clock);
        peer.connections()
                .administer(new ZnodeEntrance(dispatcher), config.monitor().administrators());
        new QuorumEntrance(dispatcher).addTo(members);
    }

    private void openLocalAccess() {
        if (config.monitor().localAccess()) {
            LocalAccess.open(
                            listener,
                            config.dirs(),
                            events.audit(),
                            new LocalEntrance(dispatcher)::answer)
                    .ifPresent(parts::push);
        }
    }

    private void followMembers(EnsembleConfig ensemble, ServerBeans beans) {
        PortRebinder own = new PortRebinder(ensemble, member, ports, listener);
        parts.push(own);
        Optional<ConfigFileUpdater> configFile =
                ensemble.update()
                        .map(file ->
                                new ConfigFileUpdater(configured.ensemble().orElseThrow(), file));
        configFile.ifPresent(parts::push);
        Consumer<Membership> changed =
                now -> {
                    own.changed(now);
                    configFile.ifPresent(file -> file.changed(now));
                    beans.refresh();
                };
        configFile.ifPresent(file -> file.changed(ensemble.membership()));
        peer.replica().execute(() -> events.whenMembersChanged(changed));
    }

    Peer peer() {
        return peer;
    }

    EventLoops loops() {
        return loops;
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

    /** The admin server's port; -1 if there is none. */
    public int adminPort() {
        return pages.adminPort();
    }

    /** The console's port; -1 if there is none. */
    public int consolePort() {
        return pages.consolePort();
    }

    /** Completes with the process's exit code when the server must end, as after a disk error. */
    public CompletableFuture<Integer> exitCode() {
        return fatal.exitCode();
    }

    /**
     * Stops cleanly: leadership is handed over, what was acknowledged is on disk, the ports are
     * free. Idempotent.
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (!fatal.isEnding()) {
            LOG.info(
                    "Asked to stop: {}closing the connections of {} clients",
                    status.mode().equals("leader") ? "handing over leadership, then " : "",
                    listener.connections().size());
        }
        parts.close();
        LOG.info("Stopped");
    }
}
