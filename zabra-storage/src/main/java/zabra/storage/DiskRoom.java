package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import zabra.protocol.text.Sizes;

/**
 * Deletes the oldest snapshots and logs when a disk runs short, and only as many as it must. It
 * deletes nothing that a {@linkplain Snapshots#purge purge} would keep. Thread-safe.
 *
 * <p>It looks at the free space just before a file grows. So it needs no clock and no estimate of a
 * snapshot, and it does not have to know whether two directories share a file system.
 */
public final class DiskRoom {
    /** The room for the first transactions of a log, and for the small files beside it. */
    public static final long BYTES_MIN = 4L << 20;

    /** A file may grow by this much between two looks at the free space. */
    private static final int STEP_BYTES = 256 << 10;

    /**
     * @param retain the snapshots that stay, at least 3
     * @param logBytes the room to keep free for the next log
     * @param background deletes files for a log that still has some room
     * @param warnings gets a line about each deletion, and about each failure
     * @param damaged as in {@link Snapshots#purge}
     */
    public record Options(
            int retain,
            long logBytes,
            Executor background,
            Consumer<String> warnings,
            Consumer<String> damaged) {
        private long reserveBytes() {
            return Math.max(logBytes, BYTES_MIN);
        }
    }

    /** The sizes of the files that a purge would delete if all snapshots are valid. */
    public record Unneeded(long snapshotBytes, long logBytes) {}

    private final Snapshots files;
    private final Disk snapshots;
    private final AtomicBoolean queued = new AtomicBoolean();
    private volatile Optional<Options> options = Optional.empty();

    /** The snapshots that were left when a deletion last freed too little. */
    private volatile List<StorageNames.Named> leftWithoutRoom = List.of();

    DiskRoom(Snapshots files, Disk snapshots) {
        this.files = files;
        this.snapshots = snapshots;
    }

    /** Without options, as at first, nothing is deleted. */
    public void change(Optional<Options> next) {
        options = next;
        leftWithoutRoom = List.of();
    }

    /**
     * Returns the disk for files that writes wait for, such as the log. Their thread deletes files
     * itself only when less than {@link #BYTES_MIN} would be left, because a deletion first reads
     * the snapshots that stay.
     */
    public Disk forLog(Disk disk) {
        return new CheckedDisk(disk, true);
    }

    /** Returns the disk for new snapshots. Their thread keeps the room of the next log free. */
    Disk forSnapshots() {
        return new CheckedDisk(snapshots, false);
    }

    /** Deletes files now, if the disk has less room than the log needs. */
    public void make(Disk disk) {
        options.ifPresent(now -> delete(disk, now.reserveBytes(), now));
    }

    private void beforeGrowth(Disk disk, long bytes, boolean writesWait) {
        Options now = options.orElse(null);
        if (now == null) {
            return;
        }
        long left = freeBytes(disk) - bytes;
        if (left >= now.reserveBytes() || (left >= BYTES_MIN && hasNothingNew())) {
            return;
        }
        if (left < BYTES_MIN || !writesWait) {
            delete(disk, bytes + now.reserveBytes(), now);
        } else if (queued.compareAndSet(false, true)) {
            now.background.execute(() -> {
                queued.set(false);
                options.ifPresent(later -> delete(disk, bytes + later.reserveBytes(), later));
            });
        }
    }

    /** Whether a deletion would free too little again. It would read damaged snapshots in vain. */
    private boolean hasNothingNew() {
        try {
            return StorageNames.snapshots(snapshots).equals(leftWithoutRoom);
        } catch (IOException e) {
            // The deletion reports the failure.
            return false;
        }
    }

    private void delete(Disk disk, long neededBytes, Options now) {
        long free = freeBytes(disk);
        if (free >= neededBytes) {
            return;
        }
        try {
            List<StorageNames.Named> before = StorageNames.snapshots(snapshots);
            int deleted =
                    files.purgeUntil(() -> freeBytes(disk) >= neededBytes, now.retain, now.damaged);
            if (deleted > 0) {
                now.warnings.accept(
                        "Only "
                                + Sizes.text(free)
                                + " were free in "
                                + disk.describe("")
                                + ", so the server has deleted its oldest snapshots and logs ("
                                + deleted
                                + " files). It keeps at least "
                                + now.retain
                                + " snapshots with their logs");
            } else if (freeBytes(disk) < neededBytes) {
                leftWithoutRoom = before;
            }
        } catch (IOException | StorageException e) {
            now.warnings.accept(
                    disk.describe("")
                            + " is nearly full, and old snapshots and logs cannot be deleted: "
                            + FailureText.of(e));
        }
    }

    /** A disk that does not tell its free space loses no file. */
    private static long freeBytes(Disk disk) {
        try {
            return disk.freeBytes();
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }

    /** Goes by the names of the snapshots, and reads none of them. */
    public static Unneeded unneeded(Disk snapshots, Disk logs, int retain) throws IOException {
        List<StorageNames.Named> newestFirst = StorageNames.snapshots(snapshots);
        if (newestFirst.size() < retain) {
            return new Unneeded(0, 0);
        }
        long snapshotBytes = 0;
        for (StorageNames.Named old : newestFirst.subList(retain, newestFirst.size())) {
            snapshotBytes += snapshots.size(old.name());
        }
        long logBytes = 0;
        for (String old : Snapshots.logsBefore(logs, newestFirst.get(retain - 1).zxid())) {
            logBytes += logs.size(old);
        }
        return new Unneeded(snapshotBytes, logBytes);
    }

    private final class CheckedDisk extends DelegatingDisk {
        private final boolean writesWait;

        CheckedDisk(Disk disk, boolean writesWait) {
            super(disk);
            this.writesWait = writesWait;
        }

        @Override
        public DiskFile open(String name) throws IOException {
            // The name of a new file needs room, too.
            beforeGrowth(this, STEP_BYTES, writesWait);
            return new CheckedFile(this, super.open(name));
        }
    }

    /** A file that is written from its beginning. Only writes take room, because it is sparse. */
    private final class CheckedFile implements DiskFile {
        private final CheckedDisk disk;
        private final DiskFile file;
        private long checkedTo = STEP_BYTES;

        CheckedFile(CheckedDisk disk, DiskFile file) {
            this.disk = disk;
            this.file = file;
        }

        private void check(long end) {
            if (end > checkedTo) {
                beforeGrowth(disk, end + STEP_BYTES - checkedTo, disk.writesWait);
                checkedTo = end + STEP_BYTES;
            }
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) throws IOException {
            check(position + length);
            file.write(position, source, offset, length);
        }

        @Override
        public void zero(long from, long to) throws IOException {
            check(to);
            file.zero(from, to);
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            return file.read(position, target, offset, length);
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void forget(long from, long to) {
            file.forget(from, to);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
