package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import zabra.protocol.text.Sizes;

/**
 * Decides over the room for every file of a server's data. It looks at the free space just before a
 * file grows, and takes these steps, each only if the one before is not enough:
 *
 * <ol>
 *   <li>It deletes the oldest files that a {@linkplain Snapshots#purge purge} would delete.
 *   <li>It deletes the oldest of the retained snapshots, with their logs. The newest intact
 *       snapshot and the log after it always stay.
 *   <li>It empties an unfinished snapshot or saved copy, if the log needs that room.
 * </ol>
 *
 * <p>{@link LogRoom} asks for snapshots in time, so that there are always older files to delete.
 *
 * <p>Thread-safe. It has no lock of its own. A deletion takes the lock of the {@link Snapshots}, so
 * the owner of that lock writes to the plain disks, inside {@link #withRoom(DiskCall)}.
 */
public final class DiskRoom {

    /** The room for the first transactions of a log, and for the small files beside it. */
    public static final long BYTES_MIN = Volume.FLOOR_BYTES_MAX;

    /** The room for a few small logs. */
    private static final long LOGS_BYTES = 16 * BYTES_MIN;

    /** A new log, a snapshot and two small files may be created at the same time. */
    private static final int SPARE_FILES = 4;

    /**
     * @param retain the snapshots that stay while the disk has room for them, at least 3
     * @param logBytes the room to keep free for the next log
     * @param sizesLogs whether the volume decides how long a log grows; false if the user has set a
     *     size
     */
    public record Options(int retain, long logBytes, boolean sizesLogs) {
        /** What a log writes ahead of its last transaction. */
        long zerosBytes() {
            return Math.min(logBytes, TxnLog.ZERO_AHEAD);
        }
    }

    private final Snapshots files;
    private final Disk snapshots;
    private final Disk logs;
    private final StorageThreads threads;
    private final Volume snapshotVolume;
    private final Volume logVolume;
    private final LogRoom log;
    private final AtomicBoolean queued = new AtomicBoolean();
    private volatile Optional<Options> options = Optional.empty();
    private volatile Consumer<String> warnings = _ -> {};
    private volatile Consumer<String> damaged = _ -> {};

    /** The snapshots that were left when a deletion last freed too little. */
    private volatile List<StorageNames.Named> leftWithoutRoom = List.of();

    DiskRoom(Snapshots files, Disk snapshots, Disk logs, StorageThreads threads) {
        this.files = files;
        this.snapshots = snapshots;
        this.logs = logs;
        this.threads = threads;
        boolean shared = snapshots.volume().equals(logs.volume());
        logVolume = new Volume(logs, snapshots, logs);
        snapshotVolume = shared ? logVolume : new Volume(snapshots, snapshots, logs);
        log = new LogRoom(logVolume, shared, () -> options, threads);
    }

    /**
     * The room that a server needs on one volume: the retained snapshots, one more, and a few small
     * logs.
     *
     * @param snapshotBytes the size of one snapshot; 0 for a volume without snapshots
     */
    public static long neededBytes(long snapshotBytes, int retain) {
        return Math.clamp((long) ((retain + 1.0) * snapshotBytes), 0, Long.MAX_VALUE / 2)
                + LOGS_BYTES;
    }

    /** Sets who gets a line about each deletion, and about each damaged snapshot. */
    public void reportTo(Consumer<String> warnings, Consumer<String> damaged) {
        this.warnings = warnings;
        this.damaged = damaged;
    }

    /** Without options, as at first, only older series are deleted, and the log never waits. */
    public void change(Optional<Options> next) {
        options = next;
        leftWithoutRoom = List.of();
        filesChanged();
        log.plan();
    }

    public LogRoom log() {
        return log;
    }

    /** The directory of the log, for the log's writer. */
    public Disk forLog() {
        return new CheckedDisk(this, logVolume, logs, CheckedDisk.Kind.LOG);
    }

    /** The directory of the snapshots, for epochs and other small files. */
    public Disk forSmallFiles() {
        return new CheckedDisk(this, snapshotVolume, snapshots, CheckedDisk.Kind.SMALL);
    }

    /** A directory on the volume of the snapshots, for files that no write waits for. */
    Disk forLargeFiles(Disk directory) {
        return new CheckedDisk(this, snapshotVolume, directory, CheckedDisk.Kind.LARGE);
    }

    /** What the snapshots and logs take on the volume of one of the two directories. */
    public long ownBytes(Disk directory) throws IOException {
        Volume volume = directory.equals(logs) ? logVolume : snapshotVolume;
        // A command may have purged files.
        volume.filesChanged();
        return volume.use(options.map(Options::retain).orElse(1)).ownBytes();
    }

    /** Deletes what a purge would delete, as far as a volume is full. */
    public void make() {
        options.ifPresent(now -> {
            delete(snapshotVolume, snapshotVolume.floorBytes(), now.retain);
            delete(logVolume, logVolume.floorBytes(), now.retain);
        });
    }

    /** A snapshot is written. */
    void afterSnapshot() {
        // Without sized logs, the log could reach the real quota before the next snapshot.
        if (options.filter(Options::sizesLogs).isPresent()) {
            Stream.of(snapshotVolume, logVolume).distinct().forEach(Volume::assumeLargerQuota);
        }
        filesChanged();
        log.plan();
    }

    void filesChanged() {
        snapshotVolume.filesChanged();
        logVolume.filesChanged();
    }

    /**
     * The thread of the log deletes files itself only when the volume is full, because a deletion
     * first reads the snapshots that stay.
     */
    void beforeGrowth(Volume volume, long bytes, CheckedDisk.Kind kind) {
        Options now = options.orElse(null);
        if (now == null) {
            return;
        }
        long floor = volume.floorBytes();
        long reserve = Math.max(now.logBytes, floor);
        long left = volume.freeBytes() - bytes;
        if (left >= reserve || (left >= floor && hasNothingNew())) {
            return;
        }
        if (left >= floor && kind != CheckedDisk.Kind.LARGE) {
            deleteLater(volume, bytes + reserve);
            return;
        }
        delete(volume, bytes + reserve, now.retain);
        if (needsRetainedFiles(volume, bytes + floor / 2, now.retain)) {
            delete(volume, bytes + floor, 1);
        }
    }

    /**
     * Before a write has failed, retained files go only if that frees enough. Root can write even
     * when no space shows as free.
     */
    private static boolean needsRetainedFiles(Volume volume, long bytes, int retain) {
        long free = volume.freeBytes();
        try {
            return free > 0 && free < bytes && free + volume.use(retain).olderBytes() >= bytes;
        } catch (IOException e) {
            return false;
        }
    }

    private void deleteLater(Volume volume, long neededBytes) {
        if (queued.compareAndSet(false, true)) {
            threads.inBackground(() -> {
                queued.set(false);
                options.ifPresent(later -> delete(volume, neededBytes, later.retain));
            });
        }
    }

    /** Whether the snapshots are the same as at the last deletion that freed too little. */
    private boolean hasNothingNew() {
        try {
            return StorageNames.snapshots(snapshots).equals(leftWithoutRoom);
        } catch (IOException e) {
            // The deletion reports the failure.
            return false;
        }
    }

    /**
     * Repeats a change of the files while it lacks room and the server can make some. The caller
     * holds no lock of the snapshots.
     *
     * @param change may be repeated after it has failed at any step
     */
    public <T> T withRoom(DiskCall<T> change) throws IOException {
        return repeat(
                change,
                lack -> deleteOldest(lack) || giveWay(snapshotVolume) || giveWay(logVolume));
    }

    /** The same for one operation on a {@link CheckedDisk}. */
    <T> T withRoom(Volume volume, CheckedDisk.Kind kind, DiskCall<T> operation) throws IOException {
        return repeat(
                operation,
                lack -> {
                    if (lack instanceof NoRoomException noRoom && noRoom.isQuota()) {
                        metQuota(volume, 0);
                    }
                    return deleteOldest(lack)
                            || (kind != CheckedDisk.Kind.LARGE && giveWay(volume));
                });
    }

    private interface Freeing {
        /** Returns false if nothing is left to free. */
        boolean after(IOException lack) throws IOException;
    }

    /**
     * If nothing is left to free, it tries once more, because another thread may have just freed
     * room.
     */
    private <T> T repeat(DiskCall<T> call, Freeing freeing) throws IOException {
        boolean freed = true;
        while (true) {
            try {
                return call.call();
            } catch (IOException e) {
                if (options.isEmpty() && NoRoomException.isCauseOf(e) && deleteSeries(e)) {
                    continue;
                }
                if (options.isEmpty() || !NoRoomException.isCauseOf(e)) {
                    throw e;
                }
                boolean freedBefore = freed;
                freed = freeing.after(e);
                if (!freed && !freedBefore) {
                    throw e;
                }
            }
        }
    }

    /** Returns false if no older series is left. */
    private boolean deleteSeries(IOException lack) throws IOException {
        int deleted = files.purgeOldestOfSeries();
        if (deleted > 0) {
            warnings.accept(
                    "A write has failed (%s), so the server has deleted %d files named older-*, which only an undo reads"
                            .formatted(FailureText.of(lack), deleted));
        }
        return deleted > 0;
    }

    private static boolean giveWay(Volume volume) throws IOException {
        for (CheckedDisk.File file : volume.unfinished()) {
            if (file.giveWay()) {
                return true;
            }
        }
        return false;
    }

    private void metQuota(Volume volume, long spareBytes) throws IOException {
        if (options.isPresent() && volume.metQuota(spareBytes)) {
            warnings.accept(
                    "The quota for "
                            + volume.directory().describe("")
                            + " is used up. The server now keeps its snapshots and logs within that"
                            + " quota");
        }
        log.plan();
    }

    /**
     * Java cannot ask how many files a volume or a quota still allows. So the server creates a few
     * before each log. If they do not fit, only a snapshot lets older logs go.
     */
    void keepSpareFiles() throws IOException {
        if (options.isPresent() && !hasSpareFiles()) {
            log.lacksFiles();
        }
    }

    private boolean hasSpareFiles() throws IOException {
        while (true) {
            try {
                createSpareFiles();
                return true;
            } catch (NoRoomException e) {
                if (!deleteOldest(e)) {
                    return false;
                }
            }
        }
    }

    private void createSpareFiles() throws IOException {
        int created = 0;
        try {
            for (; created < SPARE_FILES; created++) {
                logs.open(StorageNames.spare(created)).close();
            }
        } finally {
            for (int number = 0; number < created; number++) {
                logs.delete(StorageNames.spare(number));
            }
        }
    }

    /** For a start: whether the log since the newest snapshot has left no room for the next one. */
    public boolean isFilledByLog() throws IOException {
        Options now = options.orElse(null);
        if (now == null) {
            return false;
        }
        if (StorageNames.logs(logs).size() > SPARE_FILES && !hasSpareFiles()) {
            return true;
        }
        if (logVolume.use(now.retain).currentLogBytes() < logVolume.floorBytes()) {
            return false;
        }
        probeQuota();
        long room = logVolume.freeBytes() + logVolume.use(now.retain).olderBytes();
        return room < log.snapshotBytes() + logVolume.floorBytes() + now.zerosBytes();
    }

    /** Only a write shows a quota. */
    private void probeQuota() throws IOException {
        String name = StorageNames.spare(0);
        try (DiskFile file = logs.open(name)) {
            file.zero(0, Math.min(logVolume.floorBytes(), logVolume.freeBytes()));
        } catch (NoRoomException e) {
            if (e.isQuota()) {
                metQuota(logVolume, logs.exists(name) ? logs.size(name) : 0);
            }
        } finally {
            if (logs.exists(name)) {
                logs.delete(name);
            }
        }
    }

    private void delete(Volume volume, long neededBytes, int retain) {
        long free = volume.freeBytes();
        if (free >= neededBytes) {
            return;
        }
        String why =
                "Only " + Sizes.text(free) + " were free in " + volume.directory().describe("");
        try {
            List<StorageNames.Named> before = StorageNames.snapshots(snapshots);
            if (!delete(why, _ -> volume.freeBytes() >= neededBytes, retain)
                    && volume.freeBytes() < neededBytes) {
                leftWithoutRoom = before;
            }
        } catch (IOException | StorageException e) {
            warnOfFailure(why, e);
        }
    }

    /** Returns false if nothing is left to delete. */
    private boolean deleteOldest(IOException lack) {
        Options now = options.orElse(null);
        String why = "A write has failed (" + FailureText.of(lack) + ")";
        try {
            return now != null
                    && (delete(why, deleted -> deleted > 0, now.retain)
                            || delete(why, deleted -> deleted > 0, 1));
        } catch (IOException | StorageException e) {
            warnOfFailure(why, e);
            return false;
        }
    }

    private boolean delete(String why, IntPredicate enough, int retain) throws IOException {
        int deleted = files.purgeUntil(enough, retain, damaged);
        if (deleted > 0) {
            warnings.accept(
                    why
                            + ", so the server has deleted its oldest snapshots and logs ("
                            + deleted
                            + " files). "
                            + (retain > 1
                                    ? "It keeps at least " + retain + " snapshots with their logs"
                                    : "The disk has no room for autopurge.snapRetainCount snapshots"
                                            + " with their logs, so fewer may be left. All data is"
                                            + " in the newest snapshot and its log"));
        }
        return deleted > 0;
    }

    private void warnOfFailure(String why, Exception failure) {
        warnings.accept(
                why + ", and old snapshots and logs cannot be deleted: " + FailureText.of(failure));
    }
}
