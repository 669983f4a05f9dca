package zabra.server.selfcheck.checklist;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.Backup;
import zabra.admin.reports.ServerFacts.LogSpan;
import zabra.admin.reports.ServerFacts.OwnFinding;
import zabra.admin.verdict.Findings;
import zabra.network.client.ClientListener;
import zabra.network.tls.Certificates;
import zabra.network.tls.PortMode;
import zabra.peer.Peer;
import zabra.peer.durable.LogWriter;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.text.DurationText;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.data.ServerStorage;
import zabra.server.run.DamageStats;
import zabra.server.run.SharedRead;
import zabra.server.selfcheck.capacity.CapacityKind;
import zabra.server.selfcheck.capacity.Usage;
import zabra.server.selfcheck.forecast.Forecast;
import zabra.server.selfcheck.metrics.LiveServerStatus;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.telemetry.events.ServerEvents;
import zabra.server.telemetry.status.CapacityWarning;
import zabra.server.telemetry.status.ServerVersion;
import zabra.storage.FileSystemDisk;
import zabra.storage.StoredHistory;

/**
 * Collects this server's facts when somebody asks. It needs neither a quorum nor the replica
 * thread. Other threads read the disk and the tree, at most once a second, so that a server whose
 * disk hangs still answers. Thread-safe.
 */
public final class OwnFacts {
    private static final long SLOW_MILLIS = 1_000;
    private static final int NAMES_MAX = 5;

    /** A server counts as serving only while a client with this session timeout gets answers. */
    private static final int SESSION_MILLIS = 6_000;

    private record Measured(List<CapacityWarning> capacity, List<Acl> rootAcl) {}

    private record Seen(Optional<Backup> backup, List<LogSpan> log, List<Finding> findings) {}

    private final Supplier<ServerConfig> config;
    private final LiveServerStatus status;
    private final Peer peer;
    private final ServerEvents events;
    private final ServerStorage disks;
    private final DamageStats damage;
    private final LogWriter journal;
    private final Clock clock;
    private final Forecast forecast;
    private final Certificates certificates;
    private final ClientPorts clientPorts;
    private final Supplier<ServerFacts.Connections> connections;
    private final LastBackup lastBackup;
    private final SharedRead<Seen> disk;
    private final SharedRead<Measured> tree;

    public OwnFacts(
            Supplier<ServerConfig> config,
            LiveServerStatus status,
            Peer peer,
            ServerEvents events,
            ServerStorage disks,
            Forecast forecast,
            Certificates certificates,
            ClientListener listener,
            ClientPorts clientPorts,
            Clock clock) {
        connections =
                () ->
                        ServerFacts.Connections.of(
                                listener.connectionsByAddress(),
                                listener.connectionsMax(),
                                listener.connectionsOfAddressMax());
        this.certificates = certificates;
        this.clientPorts = clientPorts;
        this.forecast = forecast;
        this.config = config;
        this.status = status;
        this.peer = peer;
        this.events = events;
        this.disks = disks;
        this.damage = disks.stats().damage();
        this.journal = disks.journal();
        this.clock = clock;
        this.lastBackup = new LastBackup(config.get().dirs().snapshotFiles(), clock);
        this.disk = new SharedRead<>(this::readDisk, clock);
        this.tree =
                new SharedRead<>(
                        () -> new Measured(status.capacityWarnings(), status.rootAcl()), clock);
    }

    public void noteBackup(Backup backup) {
        lastBackup.note(backup);
        disk.forget();
    }

    public void noteStore(ServerFacts.Store store) {
        lastBackup.note(store);
    }

    /** Takes the age of the oldest moment in the store of a backup. */
    public void noteReach(long millis) {
        lastBackup.noteReach(millis);
    }

    /**
     * For each finding that predicts a failure, whether it is open and not accepted. It does not
     * wait.
     */
    public Map<String, Boolean> hiddenFaults() {
        List<String> found =
                forecast.isStarting()
                        ? List.of()
                        : forecast.findings().stream().map(Finding::id).toList();
        Map<String, Boolean> open = new TreeMap<>();
        Stream.of(FindingKind.RESTART_FAILS.id(), FindingKind.SERVER_DISK_FAILS.id())
                .forEach(id -> open.put(id, found.contains(id)));
        open.put(
                FindingKind.ENSEMBLE_LINK.id(),
                forecast.links().stream().anyMatch(ServerFacts.Link::fails));
        open.put(
                FindingKind.BACKUP_UNRESTORABLE.id(),
                lastBackup.store().filter(store -> !store.restorable()).isPresent());
        config.get().monitor().accepted().forEach(id -> open.replace(id, false));
        Map<String, Boolean> byKey = new TreeMap<>();
        // Readers of mntr take no dash in a name.
        open.forEach((id, isOpen) -> byKey.put(id.replace('-', '_'), isOpen));
        return byKey;
    }

    /** The facts are incomplete if the disk or the tree takes longer than the timeout. */
    public ServerFacts get(long timeoutMillis) {
        return get(timeoutMillis, () -> forecast.refresh(timeoutMillis));
    }

    /** The same with the last evidence for links and restarts, which the forecast keeps recent. */
    public ServerFacts withoutNewEvidence() {
        return get(Forecast.HANGING_MILLIS, () -> {});
    }

    private ServerFacts get(long timeoutMillis, Runnable renewEvidence) {
        var reading = disk.within(timeoutMillis);
        var measuring = tree.within(timeoutMillis);
        renewEvidence.run();
        ServerFacts.Connections open = connections.get();
        Optional<Measured> ofTree = measuring.join();
        Optional<Seen> seen = reading.join();
        List<Finding> found = troubles();
        boolean diskWaits = found.stream().anyMatch(one -> one.is(FindingKind.SERVER_DISK_SLOW));
        forecast.findings().stream()
                .filter(one -> !diskWaits || one.severity() != Finding.Severity.OK)
                .forEach(found::add);
        ofTree.ifPresent(known -> found.addAll(limits(known.capacity)));
        // Near a limit on connections, the ok line would be wrong. The judge decides on a warning.
        found.removeIf(one -> one.is(FindingKind.CAPACITY) && open.share() >= Usage.WARNING_SHARE);
        seen.ifPresent(known -> found.addAll(known.findings));
        ofTree.ifPresent(
                known -> found.add(OpenTree.check(config.get(), known.rootAcl, peer.access())));
        found.addAll(
                OpenTree.ofRules(
                        peer.access(),
                        sid ->
                                status.member()
                                        .filter(own -> own.membership().members().containsKey(sid))
                                        .isPresent()));
        found.addAll(SettingFindings.check(config.get()));
        return new ServerFacts(
                status.serverId(),
                ServerVersion.CURRENT.asReference(),
                status.zone(),
                state(),
                status.member().map(member -> member.membership().text()).orElse(""),
                SettingFindings.shared(config.get()),
                new ServerFacts.Evidence(
                        seen.flatMap(Seen::backup),
                        lastBackup.store(),
                        forecast.links(),
                        forecast.followers(),
                        Optional.of(logWaitMillis()),
                        config.get().ensemble().map(own -> own.self().toString()).orElse(""),
                        Optional.of(open),
                        Optional.of(true),
                        events.abstains(),
                        seen.map(Seen::log)),
                found.stream().map(OwnFinding::of).toList(),
                seen.isPresent() && ofTree.isPresent(),
                config.get().monitor().accepted().stream()
                        .filter(id -> FindingKind.of(id).isPresent())
                        .toList());
    }

    private ServerFacts.Ports ports() {
        PortMode mode = config.get().tls().clientPort();
        Optional<Integer> first = Optional.of(status.clientPort()).filter(port -> port > 0);
        return new ServerFacts.Ports(
                first.filter(_ -> mode.takesPlain()),
                Optional.of(status.secureClientPort())
                        .filter(port -> port > 0)
                        .or(() -> first.filter(_ -> mode.takesTls())),
                Optional.of(certificates.hasWaitingFiles()));
    }

    private ServerFacts.State state() {
        long writeMillis = peer.replica().stats().lastTxnMillis();
        String role = status.isServing() ? status.mode() : "looking";
        String whyIdle = "";
        if (!status.isServing() || status.isReadOnly()) {
            whyIdle = status.whyIdle();
        } else if (!peer.lease().allows(SESSION_MILLIS, clock.monotonicMillis())) {
            // A server that is cut off keeps its role until syncLimit.
            role = "looking";
            whyIdle = events.whyUnconfirmed();
        }
        return new ServerFacts.State(
                role,
                status.lastZxid(),
                status.connectionCount(),
                status.packetsReceived(),
                whyIdle,
                writeMillis == 0
                        ? Optional.empty()
                        : Optional.of(Math.max(0, clock.wallMillis() - writeMillis)),
                status.uptimeMillis(),
                peer.budget().limits().budgetBytes(),
                Optional.of(ports()),
                Optional.of(clock.wallMillis()));
    }

    private Seen readDisk() throws IOException {
        List<Finding> found = new ArrayList<>(SavedCopies.check(config.get().dirs()));
        LogFindings.afterLoss(config.get().dirs()).ifPresent(found::add);
        return new Seen(lastBackup.read(), logSpans(), found);
    }

    private List<LogSpan> logSpans() throws IOException {
        DataDirs dirs = config.get().dirs();
        long now = clock.wallMillis();
        return new StoredHistory(
                        FileSystemDisk.unchecked(dirs.snapshotFiles()),
                        FileSystemDisk.unchecked(dirs.logFiles()))
                .spans().stream()
                        .limit(LogSpan.COUNT_MAX)
                        .map(span ->
                                new LogSpan(
                                        span.after(),
                                        Math.max(0, now - span.beginMillis()),
                                        Optional.of(span.last())
                                                .filter(last -> last < Long.MAX_VALUE)))
                        .toList();
    }

    /** The findings for the limits that are near. */
    public static List<Finding> limits(List<CapacityWarning> warnings) {
        if (warnings.isEmpty()) {
            return List.of(
                    FindingKind.CAPACITY.fine(
                            "No limit, full disk or end of a certificate is near."));
        }
        return warnings.stream().map(OwnFacts::limit).toList();
    }

    private static Finding limit(CapacityWarning near) {
        FindingKind kind = CapacityKind.of(near.kind()).finding();
        Finding found =
                kind.found(
                        near.message(),
                        near.advice() + " Details: zabra top zoo.cfg --view capacity");
        boolean expired = kind == FindingKind.CAPACITY_CERTIFICATE && near.share() >= 1;
        return expired ? found.as(Finding.Severity.BLOCKER) : found;
    }

    /** A server that does not serve may be installing a snapshot, which is no wait. */
    private long logWaitMillis() {
        return status.isServing() ? journal.busyMillis() : journal.syncMillis();
    }

    private List<Finding> troubles() {
        List<Finding> found = new ArrayList<>();
        if (status.refusesGrowth()) {
            found.add(
                    FindingKind.SERVER_MEMORY_FULL.found(
                            "The memory is full, so writes that add data are refused."));
        }
        slowDisk().ifPresent(found::add);
        clientPorts.crowdFinding().ifPresent(found::add);
        ReadCrowd.finding(peer.connections().longReplies()).ifPresent(found::add);
        long readMillis = disk.runningMillis();
        if (readMillis > Forecast.HANGING_MILLIS) {
            found.add(
                    FindingKind.SERVER_DISK_FAILS.found(
                            "A read of dataDir has been waiting for the disk for "
                                    + DurationText.words(readMillis)
                                    + ".",
                            "Look at the disk of dataDir."));
        }
        if (events.digestMismatchCount() > 0) {
            found.add(Findings.digestMismatches(events.digestMismatchCount()));
        }
        if (disks.lacksLog()) {
            found.add(LogFindings.waiting());
        } else if (damage.damagedFiles() > 0 || damage.isUnrepaired()) {
            found.add(damaged());
        }
        return found;
    }

    /** A disk on which each sync is slow is also slow when a sync has just begun. */
    private Optional<Finding> slowDisk() {
        long slowMillis = Math.max(SLOW_MILLIS, config.get().storage().fsyncWarningMillis());
        long busyMillis = logWaitMillis();
        long lastMillis = disks.stats().recentSyncMillis();
        if (Math.max(busyMillis, lastMillis) <= slowMillis) {
            return Optional.empty();
        }
        return Optional.of(
                FindingKind.SERVER_DISK_SLOW.found(
                        (busyMillis > slowMillis
                                        ? "The log has been waiting for the disk for "
                                                + DurationText.words(busyMillis)
                                        : "The last sync of the log has taken "
                                                + DurationText.words(lastMillis))
                                + ". Writes wait if the quorum needs this server."));
    }

    private Finding damaged() {
        List<String> names = damage.damagedNames();
        if (damage.isUnrepaired() || names.isEmpty()) {
            return FindingKind.SERVER_DAMAGED.found(
                    "Snapshots or logs are damaged. The server's log names the files.");
        }
        List<String> snapshots =
                names.stream().filter(name -> name.startsWith("snapshot.")).toList();
        return FindingKind.SERVER_DAMAGED.found(
                "These files are damaged: "
                        + firstOf(names)
                        + ". The server does not need them for a restart.",
                "Check the disk."
                        + (snapshots.isEmpty()
                                ? ""
                                : " Delete " + firstOf(snapshots) + " in version-2 of dataDir.")
                        + (snapshots.size() == names.size()
                                ? ""
                                : " Delete no log file: the purge removes it later."));
    }

    private static String firstOf(List<String> names) {
        return names.stream()
                .limit(NAMES_MAX)
                .collect(Collectors.joining(", ", "", names.size() > NAMES_MAX ? ", ..." : ""));
    }
}
