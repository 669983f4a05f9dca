package zabra.server.checklist;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import zabra.peer.Peer;
import zabra.peer.durable.LogWriter;
import zabra.peer.port.Clock;
import zabra.server.capacity.CapacityKind;
import zabra.server.config.ServerConfig;
import zabra.server.data.ServerStorage;
import zabra.server.events.ServerEvents;
import zabra.server.metrics.LiveServerStatus;
import zabra.server.reports.Finding;
import zabra.server.reports.Findings;
import zabra.server.reports.ServerFacts;
import zabra.server.reports.ServerFacts.Backup;
import zabra.server.reports.ServerFacts.OwnFinding;
import zabra.server.run.DamageStats;
import zabra.server.status.CapacityWarning;
import zabra.server.status.ServerVersion;

/**
 * Collects this server's facts when somebody asks. It needs neither a quorum nor the replica
 * thread. Another thread reads the disk and the tree, at most once a second, so that a server whose
 * disk hangs still answers. Thread-safe.
 */
public final class OwnFacts {
    private static final long PAUSE_MILLIS = 1_000;

    /** A look may take this long. Then the facts are incomplete. The command waits two seconds. */
    private static final long PATIENCE_MILLIS = 1_500;

    /** A server counts as serving only while a client with this session timeout gets answers. */
    private static final int SESSION_MILLIS = 6_000;

    /** The result of the look that began at {@code millis}. It is empty if the look has failed. */
    private record Look(long millis, CompletableFuture<Optional<Seen>> result) {}

    private record Seen(Optional<Backup> backup, List<Finding> findings) {}

    private final ServerConfig config;
    private final LiveServerStatus status;
    private final Peer peer;
    private final ServerEvents events;
    private final ServerStorage disks;
    private final DamageStats damage;
    private final LogWriter journal;
    private final Clock clock;
    private final LastBackup lastBackup;
    private Optional<Look> look = Optional.empty();

    public OwnFacts(
            ServerConfig config,
            LiveServerStatus status,
            Peer peer,
            ServerEvents events,
            ServerStorage disks,
            Clock clock) {
        this.config = config;
        this.status = status;
        this.peer = peer;
        this.events = events;
        this.disks = disks;
        this.damage = disks.stats().damage();
        this.journal = disks.journal();
        this.clock = clock;
        this.lastBackup = new LastBackup(config.dirs().snapshotFiles(), clock);
    }

    void noteBackup(Backup backup) {
        lastBackup.note(backup);
        synchronized (this) {
            look = look.filter(last -> !last.result.isDone());
        }
    }

    public ServerFacts get() {
        return get(PATIENCE_MILLIS);
    }

    /** For a caller that has less time. */
    public ServerFacts get(long patienceMillis) {
        Look last = recentLook();
        long wait = Math.max(0, last.millis + patienceMillis - clock.monotonicMillis());
        Optional<Seen> seen =
                last.result
                        .copy()
                        .completeOnTimeout(Optional.empty(), wait, TimeUnit.MILLISECONDS)
                        .join();
        List<Finding> found = troubles();
        seen.ifPresent(known -> found.addAll(known.findings));
        found.addAll(SettingFindings.check(config));
        return new ServerFacts(
                status.serverId(),
                ServerVersion.CURRENT.asReference(),
                status.zone(),
                state(),
                status.member().map(member -> member.membership().text()).orElse(""),
                SettingFindings.shared(config),
                seen.flatMap(Seen::backup),
                found.stream().map(OwnFinding::of).toList(),
                seen.isPresent(),
                config.monitor().accepted());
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
            whyIdle = "no quorum confirms its leader. Look at the network between the servers.";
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
                peer.budget().limits().budgetBytes());
    }

    private synchronized Look recentLook() {
        long now = clock.monotonicMillis();
        if (look.filter(last -> !last.result.isDone() || now - last.millis < PAUSE_MILLIS)
                .isEmpty()) {
            CompletableFuture<Optional<Seen>> result =
                    CompletableFuture.supplyAsync(
                            () -> Optional.of(see()),
                            Thread.ofPlatform().daemon().name("zabra-status")::start);
            look = Optional.of(new Look(now, result.exceptionally(_ -> Optional.empty())));
        }
        return look.orElseThrow();
    }

    private Seen see() {
        try {
            List<Finding> found = new ArrayList<>(limits(status.capacityWarnings()));
            found.addAll(SavedCopies.check(config.dirs()));
            LogFindings.afterLoss(config.dirs()).ifPresent(found::add);
            found.add(OpenTree.check(config, status.rootAcl(), peer.access()));
            found.addAll(OpenTree.ofRules(peer.access()));
            return new Seen(lastBackup.read(), found);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The findings for the limits that are near. */
    public static List<Finding> limits(List<CapacityWarning> warnings) {
        if (warnings.isEmpty()) {
            return List.of(
                    Finding.ok("capacity", "No limit, full disk or end of a certificate is near."));
        }
        return warnings.stream().map(OwnFacts::limit).toList();
    }

    private static Finding limit(CapacityWarning near) {
        String id = CapacityKind.findingId(near.kind());
        Finding found =
                Finding.warning(
                        id, near.message(), near.advice() + " Details: zabra top --view capacity");
        boolean expired = id.equals(CapacityKind.CERTIFICATE.findingId()) && near.share() >= 1;
        return expired ? found.as(Finding.Severity.BLOCKER) : found;
    }

    private List<Finding> troubles() {
        List<Finding> found = new ArrayList<>();
        if (status.refusesGrowth()) {
            found.add(
                    Finding.critical(
                            "server-memory-full",
                            "The memory is full, so writes that add data are refused.",
                            "Delete znodes, or give all servers more heap."));
        }
        long busyMillis = status.isServing() ? journal.busyMillis() : 0;
        if (busyMillis > Math.max(PAUSE_MILLIS, config.storage().fsyncWarningMillis())) {
            found.add(
                    Finding.warning(
                            "server-disk-slow",
                            "The log has been waiting for the disk for "
                                    + Findings.duration(busyMillis)
                                    + ". Writes wait if the quorum needs this server.",
                            "Look at the disk of dataLogDir."));
        }
        if (events.digestMismatchCount() > 0) {
            found.add(Findings.digestMismatches(events.digestMismatchCount()));
        }
        if (disks.lacksLog()) {
            found.add(LogFindings.waiting());
        } else if (damage.damagedFiles() > 0 || damage.isUnrepaired()) {
            found.add(
                    Finding.warning(
                            "server-damaged",
                            "Snapshots or logs are damaged.",
                            "Check the disk, and read the server's log:"
                                    + " docs/operations.md#damaged-files"));
        }
        return found;
    }
}
