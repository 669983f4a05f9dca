package zabra.server.selfcheck.capacity;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import zabra.network.client.ClientListener;
import zabra.network.timer.PeriodicTask;
import zabra.network.tls.Certificates;
import zabra.peer.Peer;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.WatchLimit;
import zabra.peer.port.Clock;
import zabra.server.config.ServerConfig;
import zabra.server.data.DataFiles;
import zabra.server.data.ServerStorage;

/**
 * Measures how near a running server is to its limits. Its own thread measures the disks, so a
 * report never waits for one. Thread-safe.
 */
public final class CapacityMonitor implements AutoCloseable {
    private static final Duration DISK_PAUSE = Duration.ofSeconds(5);

    private final Supplier<ServerConfig> config;
    private final Peer peer;
    private final SessionCapacity sessions;
    private final Certificates certificates;
    private final ClientCapacity clients;
    private final ServerStorage storage;
    private final Clock clock;
    private final PeriodicTask timer = new PeriodicTask("zabra-capacity");
    private volatile List<Usage> disks;

    /** The last measurement, which stays while the tree is unloaded. */
    private volatile List<Usage> znodes = List.of();

    public CapacityMonitor(
            Supplier<ServerConfig> config,
            Peer peer,
            ClientListener listener,
            Certificates certificates,
            ServerStorage storage,
            Clock clock) {
        this.storage = storage;
        this.config = config;
        this.peer = peer;
        this.certificates = certificates;
        this.clock = clock;
        sessions = new SessionCapacity(peer, listener);
        clients = new ClientCapacity(listener);
        listener.observe(clients);
        disks = measureDisks();
    }

    private List<Usage> measureDisks() {
        ServerConfig now = config.get();
        return DiskCapacity.measure(
                now.dirs(), Optional.of(now), storage.nextSnapshotBytes(), storage::ownBytes);
    }

    public ClientCapacity clients() {
        return clients;
    }

    /** Also renews these listings, because the log grows and other programs may change files. */
    public void start(DataFiles files) {
        timer.start(
                DISK_PAUSE,
                () -> {
                    files.measureSoon();
                    disks = measureDisks();
                });
    }

    /** Holds the tree lock only to look up the znodes that it names. */
    public CapacityReport report() {
        MemoryBudget budget = peer.budget();
        long requestBytesMax =
                Math.min(config.get().requests().frameBytesMax(), budget.requestBytesMax());
        List<Usage> all = new ArrayList<>(disks);
        List<Usage> measured =
                peer.readTree(tree ->
                        tree.isUnloaded()
                                ? znodes
                                : TreeCapacity.measure(
                                        tree, requestBytesMax, config.get().tree().prepare()));
        znodes = measured;
        all.addAll(measured);
        // Leaked watches do not count, because their client is disconnected before creates fail.
        long stored = new WatchLimit(peer.watches(), budget).storedBytesWithoutLeak();
        all.add(TreeCapacity.memory(stored, budget.limits().storedBytesMax()));
        all.addAll(sessions.measure(requestBytesMax));
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        certificates
                .inUse()
                .forEach(each ->
                        all.add(
                                CertificateCapacity.measure(
                                        CapacityKind.CERTIFICATE,
                                        Certificates.describe(each),
                                        each,
                                        now)));
        certificates.signers().forEach(each -> all.add(CertificateCapacity.ofSigner(each, now)));
        all.addAll(clients.measure(now));
        return new CapacityReport(all);
    }

    @Override
    public void close() {
        timer.close();
    }
}
