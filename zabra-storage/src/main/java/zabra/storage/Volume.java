package zabra.storage;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What {@link DiskRoom} knows about one file system: its free space, the server's files there, and
 * a quota that a write has met. Thread-safe, without a lock.
 */
final class Volume {

    /** A volume counts as full when less is free. On a small volume, the limit is lower. */
    static final long FLOOR_BYTES_MAX = 4L << 20;

    private static final int FLOORS_PER_VOLUME = 32;
    private static final int STEPS_PER_FLOOR = 16;
    private static final int QUOTA_GROWTH_PARTS = 8;
    private static final long QUOTA_GROWTH_BYTES = 64 << 10;

    /** The files were like this when the log had got so many bytes. */
    private record Measured(RoomUse use, int retain, long changes, long loggedBytes) {}

    private final Disk directory;
    private final Disk snapshots;
    private final Disk logs;

    /** The files that are being written, by their names. */
    private final Map<String, CheckedDisk.File> open = new ConcurrentHashMap<>();

    private final AtomicLong changes = new AtomicLong();
    private final AtomicLong loggedBytes = new AtomicLong();
    private volatile Measured measured;
    private volatile long floorBytes = FLOOR_BYTES_MAX;

    /** What the server's files may take within the quota, if a write has met one. */
    private volatile long quotaBytes = Long.MAX_VALUE;

    /**
     * @param directory one of the server's directories on this volume
     */
    Volume(Disk directory, Disk snapshots, Disk logs) {
        this.directory = directory;
        this.snapshots = snapshots;
        this.logs = logs;
    }

    Disk directory() {
        return directory;
    }

    /** A volume with less room counts as full. */
    long floorBytes() {
        return floorBytes;
    }

    /** A file may grow by this much between two looks at the free space. */
    long stepBytes() {
        return Math.max(1, floorBytes / STEPS_PER_FLOOR);
    }

    /** Snapshots or logs have come or gone. */
    void filesChanged() {
        changes.incrementAndGet();
        long total = Math.min(directory.totalBytes(), quotaBytes);
        floorBytes = Math.min(FLOOR_BYTES_MAX, total / FLOORS_PER_VOLUME);
    }

    void opened(CheckedDisk.File file) {
        open.put(file.name(), file);
    }

    void closed(CheckedDisk.File file) {
        open.remove(file.name(), file);
    }

    void logged(long bytes) {
        loggedBytes.addAndGet(bytes);
    }

    /** The snapshots, states and saved copies that are being written. */
    List<CheckedDisk.File> unfinished() {
        return open.values().stream()
                .filter(CheckedDisk.File::isLarge)
                .sorted(Comparator.comparing(CheckedDisk.File::name))
                .toList();
    }

    long unfinishedBytes() {
        return unfinished().stream().mapToLong(CheckedDisk.File::writtenBytes).sum();
    }

    /** A disk that does not tell its free space counts as empty, and loses no file. */
    long freeBytes() {
        try {
            long free = Math.min(directory.freeBytes(), Long.MAX_VALUE / 2);
            return quotaBytes == Long.MAX_VALUE
                    ? free
                    : Math.clamp(quotaBytes - takenBytes(), 0, free);
        } catch (IOException e) {
            return Long.MAX_VALUE / 2;
        }
    }

    private long takenBytes() throws IOException {
        Measured last = measured;
        return use(last == null ? 1 : last.retain).ownBytes() + unfinishedBytes();
    }

    /**
     * A write has met the user's quota.
     *
     * @param spareBytes what still fits
     * @return whether that is news
     */
    boolean metQuota(long spareBytes) throws IOException {
        boolean isNew = quotaBytes == Long.MAX_VALUE;
        filesChanged();
        quotaBytes = takenBytes() + spareBytes;
        filesChanged();
        return isNew;
    }

    /** Somebody may have raised the quota. If not, a write meets the quota again. */
    void assumeLargerQuota() {
        long now = quotaBytes;
        if (now != Long.MAX_VALUE) {
            long more = now / QUOTA_GROWTH_PARTS + QUOTA_GROWTH_BYTES;
            quotaBytes = more >= directory.totalBytes() - now ? Long.MAX_VALUE : now + more;
            filesChanged();
        }
    }

    /** Lists the directories only after files have come or gone. */
    RoomUse use(int retain) throws IOException {
        Measured last = measured;
        long now = changes.get();
        if (last == null || last.changes != now || last.retain != retain) {
            long logged = loggedBytes.get();
            RoomUse use = RoomUse.of(directory.volume(), snapshots, logs, retain, this::length);
            last = new Measured(use, retain, now, logged);
            measured = last;
        }
        return last.use.withLog(loggedBytes.get() - last.loggedBytes);
    }

    /** An open log is longer than its data, but only the data takes room. */
    private long length(Disk disk, String name) throws IOException {
        CheckedDisk.File file = open.get(name);
        return file == null ? disk.size(name) : file.writtenBytes();
    }
}
