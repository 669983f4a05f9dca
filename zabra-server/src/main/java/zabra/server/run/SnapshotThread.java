package zabra.server.run;

import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.ImageReleasedException;
import zabra.protocol.snapshot.StateImage;
import zabra.storage.LogRoom;
import zabra.storage.PageCache;
import zabra.storage.Snapshots;

/**
 * Writes snapshots in the background, one at a time, and purges old files on its schedule. It also
 * writes saved copies.
 *
 * <p>A disk error in either does not end the server: the transaction log has everything that a
 * snapshot would hold, so both are tried again when they are due the next time.
 */
public final class SnapshotThread implements SnapshotPort, Executor {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotThread.class);

    /** Native calls are linked after this idle time, so they do not delay the start. */
    private static final long LULL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * An image, and the generation of the history that it shows.
     *
     * @param asked receives the result; null if nobody waits for it
     */
    private record Job(StateImage image, long generation, CompletableFuture<Long> asked) {}

    private record Purge(int retain, long intervalMillis) {}

    private final Snapshots snapshots;
    private volatile Purge purge;
    private final DiskStats stats;
    private final Fatal fatal;
    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final Thread thread;

    /** Images that are to be written. */
    private final AtomicInteger waiting = new AtomicInteger();

    /** Those that are neither written nor given up. */
    private final Queue<StateImage> held = new ConcurrentLinkedQueue<>();

    /** When the writer last made progress, or got its first image. */
    private volatile long progressNanos;

    private volatile long replayedTransactions;
    private volatile boolean stopping;

    /**
     * @param retain snapshots kept by the purge
     * @param purgeIntervalMillis between purges, the first at start; 0: never
     */
    public SnapshotThread(
            Snapshots snapshots,
            int retain,
            long purgeIntervalMillis,
            DiskStats stats,
            Fatal fatal) {
        this.snapshots = snapshots;
        this.purge = new Purge(retain, purgeIntervalMillis);
        this.stats = stats;
        this.fatal = fatal;
        this.thread = new Thread(this::run, "zabra-snapshot");
    }

    public void start() {
        thread.start();
    }

    /** Call it before the replica is made. */
    public void setReplayedTransactions(long count) {
        replayedTransactions = count;
    }

    @Override
    public long replayedTransactions() {
        return replayedTransactions;
    }

    /** With other values, the first purge is at once, as after a start. */
    public void changePurge(int retain, long intervalMillis) {
        Purge next = new Purge(retain, intervalMillis);
        if (!next.equals(purge)) {
            purge = next;
            wakeUp();
        }
    }

    private void wakeUp() {
        queue.add(() -> {});
    }

    /** Lets a running snapshot finish, then ends the thread. */
    public void stop() throws InterruptedException {
        stopping = true;
        wakeUp();
        thread.join();
    }

    /**
     * Runs other slow work on the files, after the snapshots that came before. A stop waits for
     * that work.
     */
    @Override
    public void execute(Runnable task) {
        queue.add(task);
    }

    @Override
    public Optional<LogRoom> logRoom() {
        return Optional.of(snapshots.room().log());
    }

    @Override
    public boolean isBusy() {
        return waiting.get() > 0;
    }

    @Override
    public boolean holdsImage() {
        return !held.isEmpty();
    }

    @Override
    public boolean giveUp(long idleMillis) {
        if (held.isEmpty()
                || System.nanoTime() - progressNanos < TimeUnit.MILLISECONDS.toNanos(idleMillis)) {
            return false;
        }
        StateImage image;
        while ((image = held.poll()) != null) {
            image.release();
        }
        return true;
    }

    @Override
    public void save(StateImage image) {
        add(image, null);
    }

    private void add(StateImage image, CompletableFuture<Long> asked) {
        if (waiting.getAndIncrement() == 0) {
            progressNanos = System.nanoTime();
        }
        held.add(image);
        Job job = new Job(image, snapshots.generation(), asked);
        queue.add(() -> {
            write(job);
            stats.filesChanged();
            held.remove(image);
            waiting.decrementAndGet();
        });
    }

    /**
     * Queues a snapshot whose result the caller needs. Replica thread only.
     *
     * @return the size of the file in bytes, or what went wrong; -1 where the history was changed
     *     meanwhile
     */
    public CompletableFuture<Long> saveAsked(StateImage image) {
        CompletableFuture<Long> asked = new CompletableFuture<>();
        add(image, asked);
        return asked;
    }

    private void run() {
        Purge planned = null;
        long nextPurge = Long.MAX_VALUE;
        long wait = LULL_NANOS;
        try {
            while (!stopping || !queue.isEmpty()) {
                Runnable job = queue.poll(wait, TimeUnit.NANOSECONDS);
                if (job == null) {
                    PageCache.link();
                } else {
                    job.run();
                }
                if (!purge.equals(planned)) {
                    planned = purge;
                    nextPurge = planned.intervalMillis > 0 ? System.nanoTime() : Long.MAX_VALUE;
                }
                if (nextPurge != Long.MAX_VALUE && System.nanoTime() - nextPurge >= 0) {
                    nextPurge += planned.intervalMillis * 1_000_000;
                    purge(planned.retain, planned.intervalMillis);
                }
                // An idle server should not wake up for nothing.
                wait = job == null ? untilPurge(nextPurge) : LULL_NANOS;
            }
        } catch (InterruptedException e) {
            fatal.end("The snapshot thread was interrupted.", e);
        } catch (RuntimeException | Error e) {
            fatal.end("The snapshot thread failed because of an internal error.", e);
        }
    }

    private static long untilPurge(long nextPurge) {
        return nextPurge == Long.MAX_VALUE ? Long.MAX_VALUE : nextPurge - System.nanoTime();
    }

    private long noteProgress() {
        long now = System.nanoTime();
        progressNanos = now;
        return now;
    }

    /** Pauses, unless the server is stopping, or the log waits for this snapshot. */
    private void rest(long nanos) {
        if (!stopping && snapshots.room().log().state() == LogRoom.State.WRITES) {
            LockSupport.parkNanos(nanos);
        }
    }

    private void write(Job job) {
        StateImage image = job.image;
        long start = System.nanoTime();
        StateImage paced = new PacedImage(image, this::noteProgress, this::rest);
        long bytes;
        try {
            bytes = snapshots.write(paced, job.generation);
            if (job.asked != null) {
                job.asked.complete(bytes);
            }
        } catch (ImageReleasedException e) {
            stats.snapshotFailed();
            if (job.asked != null) {
                job.asked.completeExceptionally(new IOException(e.getMessage(), e));
            }
            return;
        } catch (IOException e) {
            stats.snapshotFailed();
            if (job.asked != null) {
                job.asked.completeExceptionally(e);
            }
            LOG.error(
                    "A snapshot cannot be written ({}). Nothing is lost, the transaction log has"
                            + " everything, and the server goes on. But the log grows until a"
                            + " snapshot succeeds: free space or repair the disk",
                    e.toString());
            return;
        }
        if (bytes < 0) {
            LOG.info(
                    "Snapshotting: {} dropped, because the history changed in the meantime",
                    Zxid.toString(image.lastZxid()));
            return;
        }
        long nanos = System.nanoTime() - start;
        stats.snapshots().add(nanos);
        LOG.info(
                "Snapshotting: {} done, {} znodes, {} bytes, {} ms",
                Zxid.toString(image.lastZxid()),
                image.znodeCount(),
                bytes,
                nanos / 1_000_000);
    }

    private void purge(int retain, long purgeIntervalMillis) {
        try {
            int deleted = snapshots.purge(retain, damaged -> reportDamaged(stats, damaged));
            if (deleted > 0) {
                stats.filesChanged();
                LOG.info("Purged {} old files, keeping {} snapshots", deleted, retain);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Old snapshots and logs cannot be purged ({}). The next try is in {} s",
                    e.toString(),
                    purgeIntervalMillis / 1000);
        }
    }

    /** A purge has met a damaged snapshot. */
    public static void reportDamaged(DiskStats stats, String snapshot) {
        stats.snapshotsDamaged(1);
        LOG.warn("{}. It does not count as one of the snapshots kept. Check the disk", snapshot);
    }
}
