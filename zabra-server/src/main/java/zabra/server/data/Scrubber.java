package zabra.server.data;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.timer.PeriodicTask;
import zabra.peer.Peer;
import zabra.server.config.ScrubConfig;
import zabra.server.run.DamageStats;
import zabra.storage.DamageSearch;
import zabra.storage.Disk;
import zabra.storage.Snapshots;

/**
 * Checks the files in the background. After damage it starts a new log and writes a snapshot, so
 * that the next start needs no damaged file. Thread-safe.
 */
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final Duration POLL = Duration.ofMillis(200);

    /** The pause after a snapshot that failed, or that is damaged, too. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    /** The last durable transaction, and the {@link Snapshots#generation} of its history. */
    private record LogEnd(long zxid, long generation) {}

    private final PeriodicTask timer = new PeriodicTask("zabra-scrub");
    private final AtomicBoolean requested = new AtomicBoolean();
    private final AtomicLong requests = new AtomicLong();
    private final ScrubConfig config;
    private final ServerStorage storage;
    private final Snapshots files;
    private final Disk snapshots;
    private final Disk logs;
    private final DamageStats stats;
    private volatile Peer peer;

    /** The number of requests after which the files of the next start were read. */
    private volatile long answered;

    /** The damaged files of the last pass. */
    private volatile Set<String> known = Set.of();

    Scrubber(
            ScrubConfig config, ServerStorage storage, Snapshots files, Disk snapshots, Disk logs) {
        this.config = config;
        this.storage = storage;
        this.files = files;
        this.snapshots = new PacedDisk(snapshots, config.bytesPerSecond(), LockSupport::parkNanos);
        this.logs = new PacedDisk(logs, config.bytesPerSecond(), LockSupport::parkNanos);
        stats = storage.stats().damage();
    }

    /** Call it before the replica runs. */
    public void start(Peer running) {
        peer = running;
        timer.startThread();
        if (config.interval().isPositive()) {
            timer.start(config.interval(), this::run);
        }
    }

    /** Another reader has met damage, so a pass starts now. */
    void request() {
        requests.incrementAndGet();
        if (!requested.getAndSet(true)) {
            timer.runSoon(this::run);
        }
    }

    /** Whether somebody doubts the files of the next start, and no pass has read them since. */
    boolean hasOpenRequest() {
        return answered != requests.get();
    }

    /** A purge or an operator may have removed damaged files since the last pass. */
    void forgetRemovedFiles() throws IOException {
        if (!known.isEmpty()) {
            Set<String> present = new HashSet<>(snapshots.list());
            present.addAll(logs.list());
            synchronized (this) {
                present.retainAll(known);
                stats.setDamaged(present);
            }
        }
    }

    private void run() {
        requested.set(false);
        try {
            if (!storage.awaitsCopy()) {
                pass();
            } else {
                answered = requests.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | ExecutionException e) {
            throw new IllegalStateException("the files cannot be checked: " + e, e);
        }
    }

    private void pass() throws IOException, InterruptedException, ExecutionException {
        long asked = requests.get();
        // Old files may take hours, so those that a start needs come first.
        Optional<String> urgent = newestProblem();
        urgent.ifPresent(Scrubber::report);
        if (urgent.isPresent() || stats.isUnrepaired()) {
            cover();
        }
        answered = asked;
        LogEnd end = logEnd(false);
        Map<String, String> damaged = new DamageSearch(snapshots, logs, end.zxid()).inAllFiles();
        if (isRewrittenSince(end)) {
            return;
        }
        List<String> fresh =
                damaged.keySet().stream()
                        .filter(name -> !known.contains(name))
                        .filter(name -> !urgent.orElse("").contains(name + ":"))
                        .map(damaged::get)
                        .toList();
        fresh.forEach(Scrubber::report);
        if (!fresh.isEmpty()) {
            cover();
        }
        storage.countSetAside();
        synchronized (this) {
            known = damaged.keySet();
            stats.passed(known);
        }
    }

    private static void report(String problem) {
        LOG.error(
                "A data file is damaged: {}. Check the disk. The server has all data in memory, and"
                        + " writes a new snapshot",
                problem);
    }

    private Optional<String> newestProblem()
            throws IOException, InterruptedException, ExecutionException {
        while (true) {
            LogEnd end = logEnd(false);
            Optional<String> problem =
                    new DamageSearch(snapshots, logs, end.zxid()).inNewestState();
            if (!isRewrittenSince(end)) {
                return problem;
            }
        }
    }

    private void cover() throws IOException, InterruptedException, ExecutionException {
        stats.setUnrepaired(true);
        files.distrustVerified();
        for (Optional<String> problem = tryCover(); problem.isPresent(); problem = tryCover()) {
            LOG.error(
                    "No snapshot covers the damage yet: {}. The next try is in {} minutes",
                    problem.get(),
                    RETRY.toMinutes());
            Thread.sleep(RETRY);
        }
        stats.setUnrepaired(false);
        LOG.warn(
                "A new snapshot covers the damage. The server can restart without the damaged"
                        + " files");
    }

    /** Returns what went wrong. */
    private Optional<String> tryCover()
            throws IOException, InterruptedException, ExecutionException {
        LogEnd end = logEnd(true);
        try {
            while (snapshot(end.zxid()).get() < 0 || isRewrittenSince(end)) {
                Thread.sleep(POLL);
                if (isRewrittenSince(end)) {
                    end = logEnd(true);
                }
            }
        } catch (ExecutionException e) {
            return Optional.of(e.getCause().toString());
        }
        return newestProblem();
    }

    /**
     * Gives -1 if no snapshot with that transaction is possible now. Only the tree of a server that
     * serves is known to be committed.
     */
    private CompletableFuture<Long> snapshot(long zxid) {
        return CompletableFuture.supplyAsync(
                        () ->
                                peer.isServing()
                                                && !peer.isReadOnly()
                                                && !peer.isHolding()
                                                && peer.tree().lastZxid() >= zxid
                                                && !storage.snapshots().isBusy()
                                        ? storage.snapshots().saveAsked(peer.tree().image())
                                        : CompletableFuture.completedFuture(-1L),
                        peer.replica()::execute)
                .thenCompose(written -> written);
    }

    private boolean isRewrittenSince(LogEnd end) throws InterruptedException, ExecutionException {
        return logEnd(false).generation() != end.generation();
    }

    /** Asks the journal thread, so that no truncation is half done. */
    private LogEnd logEnd(boolean roll) throws InterruptedException, ExecutionException {
        CompletableFuture<LogEnd> end = new CompletableFuture<>();
        storage.journal()
                .execute(log -> {
                    if (roll) {
                        log.rollAfter(storage.durableZxid());
                    }
                    end.complete(new LogEnd(storage.durableZxid(), files.generation()));
                });
        return end.get();
    }

    @Override
    public void close() {
        timer.close();
    }
}
