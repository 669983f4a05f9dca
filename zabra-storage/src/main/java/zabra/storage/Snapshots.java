package zabra.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.zip.GZIPOutputStream;
import org.xerial.snappy.SnappyOutputStream;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;

/**
 * Writes snapshot files and deletes old ones, and truncates and replaces the history, which they
 * are a part of. Thread-safe: these operations wait for each other, but writing a snapshot only for
 * a moment at its end.
 *
 * <p>Invariant: a snapshot with removed transactions never becomes a file. The caller that saves an
 * image says which {@link #generation} of the history it shows.
 */
public final class Snapshots {
    /** How a snapshot is packed; the file name's extension tells. */
    public enum Compression {
        NONE,
        GZ,
        SNAPPY;

        /**
         * Makes sure that this machine can pack and unpack so: before anything depends on it.
         *
         * @throws IOException with what to do, where it cannot
         */
        public void load() throws IOException {
            if (this == SNAPPY) {
                SnappyLibrary.load();
            }
        }
    }

    /** A file as it was when it was read through and found good. */
    private record Verified(long size, long modifiedMillis) {}

    private final Disk snapshots;
    private final Disk logs;
    private final Compression compression;
    private final boolean digests;
    private final DiskRoom room;

    /** So that a purge reads a file through once, not every time. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    /** Held while files of final names come and go. */
    private final Lock lock;

    private final StorageThreads threads;

    /** Where the ranges begin that somebody reads: under the lock. */
    private final List<Long> held = new ArrayList<>();

    private final AtomicLong generation = new AtomicLong();

    /** The highest zxid of which this object has written a snapshot. */
    private final AtomicLong highestWritten = new AtomicLong(-1);

    private volatile boolean copying;

    /** The file of the last received state, until its installation; otherwise null. */
    private final AtomicReference<IncomingSnapshot> incoming = new AtomicReference<>();

    private final AtomicLong transfers = new AtomicLong();

    /** The last log file that was begun in this generation and this process; null for none. */
    private final AtomicReference<LogStart> newestLog = new AtomicReference<>();

    /** Gets a line when the damaged files are set aside; null if there are none. */
    private volatile Consumer<String> repair;

    /** Snapshots with the image's digest inside. */
    public Snapshots(Disk snapshots, Disk logs, Compression compression) {
        this(snapshots, logs, compression, true);
    }

    /**
     * @param digests false where the tree keeps no digest: the snapshot then says so
     */
    public Snapshots(Disk snapshots, Disk logs, Compression compression, boolean digests) {
        this(snapshots, logs, compression, digests, StorageThreads.CALLER);
    }

    /** The same for a server. */
    public Snapshots(
            Disk snapshots,
            Disk logs,
            Compression compression,
            boolean digests,
            StorageThreads threads) {
        this.threads = threads;
        lock = threads.newLock("the snapshots");
        this.snapshots = snapshots;
        this.logs = logs;
        this.compression = compression;
        this.digests = digests;
        room = new DiskRoom(this, snapshots, logs, threads);
    }

    Disk directory() {
        return snapshots;
    }

    Disk logDirectory() {
        return logs;
    }

    StorageThreads threads() {
        return threads;
    }

    /** What deletes old files when a disk runs short. */
    public DiskRoom room() {
        return room;
    }

    /**
     * How often the history was changed otherwise than by growing. An image shows the generation
     * read when it was made, on the thread that makes images and asks for those changes.
     */
    public long generation() {
        return generation.get();
    }

    /**
     * Fails if the next start would load a snapshot that somebody else has added.
     *
     * @param recovered the last transaction that this process found at its start
     */
    public void checkNewestIsOwn(long recovered) throws IOException {
        for (StorageNames.Named snapshot : StorageNames.snapshots(snapshots)) {
            if (snapshot.zxid() > Math.max(recovered, highestWritten.get())) {
                throw new StorageException(
                        "a start would load "
                                + snapshots.describe(snapshot.name())
                                + ", which this server has not written. Move that file away");
            }
        }
    }

    /** What the file with the state of {@code zxid} is called. */
    public String fileName(long zxid) {
        return StorageNames.snapshot(zxid, compression);
    }

    /** As {@link #write(StateImage, long)}, of the present generation. */
    public long write(StateImage image) throws IOException {
        return write(image, generation.get());
    }

    /**
     * Writes {@code image} as {@code snapshot.<lastZxid>}: temporary file, sync, rename, directory
     * sync. On failure the temporary is removed, and no file of the final name appears unless only
     * the last step failed. It may be tried again: nothing of the failed attempt is used.
     *
     * @param shown the generation that the image shows
     * @return the file's size in bytes; -1 where the history was changed meanwhile, so that no file
     *     was written
     */
    public long write(StateImage image, long shown) throws IOException {
        return begin(image).finish(shown);
    }

    /** The first half of {@link #write(StateImage, long)}: writes and syncs the temporary file. */
    public Unfinished begin(StateImage image) throws IOException {
        String name = StorageNames.snapshot(image.lastZxid(), compression);
        Unfinished written = null;
        try {
            long size = writeTemporary(image, name + StorageNames.TMP_SUFFIX, digests);
            written = new Unfinished(name, size);
            return written;
        } finally {
            if (written == null) {
                removeQuietly(name + StorageNames.TMP_SUFFIX);
                room.log().plan();
            }
        }
    }

    /** A snapshot in its temporary file. */
    public final class Unfinished {
        private final String name;
        private final long size;

        private Unfinished(String name, long size) {
            this.name = name;
            this.size = size;
        }

        /** The second half of {@link Snapshots#write(StateImage, long)}, with its result. Once. */
        public long finish(long shown) throws IOException {
            String temporary = name + StorageNames.TMP_SUFFIX;
            boolean done = false;
            try {
                lock.lock();
                try {
                    if (shown == generation.get() && repair == null) {
                        snapshots.rename(temporary, name);
                        snapshots.syncDirectory();
                        NewestLog.advance(snapshots, Optional.ofNullable(newestLog.get()), false);
                        done = true;
                    }
                } finally {
                    lock.unlock();
                }
                if (done) {
                    planAfter(size);
                }
                return done ? size : -1;
            } finally {
                if (!done) {
                    removeQuietly(temporary);
                }
            }
        }
    }

    private void planAfter(long snapshotBytes) {
        if (compression != Compression.NONE) {
            room.log().packed(snapshotBytes);
        }
        room.afterSnapshot();
    }

    /** A start has loaded a tree of this size. From now on, the room may delete files. */
    public void loaded(long treeBytes, Optional<DiskRoom.Options> options) throws IOException {
        room.log().setTreeBytes(treeBytes);
        for (StorageNames.Named newest :
                StorageNames.snapshots(snapshots).stream().limit(1).toList()) {
            if (compression != Compression.NONE && newest.zxid() > 0) {
                room.log().packed(snapshots.size(newest.name()));
            }
        }
        room.change(options);
    }

    /**
     * Keeps the {@link NewestLog} up to date. Only the first log file is recorded at once. A later
     * one is recorded with the next snapshot, so that writes do not wait for the disk of the
     * snapshots.
     */
    public LogStart.Listener logListener(RecoveryOptions options) {
        return log -> {
            if (newestLog.getAndSet(log) == null) {
                room.withRoom(() -> record(log, options.needsBothDirectories()));
            }
        };
    }

    private boolean record(LogStart log, boolean required) throws IOException {
        lock.lock();
        try {
            NewestLog.advance(snapshots, Optional.of(log), required);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Makes {@code zxid} the last of the history; see {@link LogTruncation#truncate}. The log is at
     * rest.
     */
    public boolean truncate(long zxid, BeforeRemoval before) throws IOException {
        return truncate(truncation -> truncation.truncate(zxid, before));
    }

    /** The same for transactions that no tree of this server has had. It reads much less. */
    public boolean truncateUnapplied(long zxid, TxnLog log, BeforeRemoval before)
            throws IOException {
        return truncate(truncation -> truncation.truncateUnapplied(zxid, log, before));
    }

    private interface Truncating {
        boolean run(LogTruncation truncation) throws IOException;
    }

    private boolean truncate(Truncating step) throws IOException {
        return room.withRoom(() -> truncateLocked(step));
    }

    private boolean truncateLocked(Truncating step) throws IOException {
        lock.lock();
        try {
            boolean done = step.run(new LogTruncation(snapshots, logs));
            if (done) {
                newestLog.set(null);
                room.filesChanged();
                generation.incrementAndGet();
            }
            return done;
        } finally {
            lock.unlock();
        }
    }

    /**
     * What is there counts from now on, see {@link UnfinishedCopy}; where there is nothing, {@code
     * empty} does. The log is at rest.
     */
    public void admit(StateImage empty) throws IOException {
        if (StorageNames.snapshots(snapshots).isEmpty()) {
            // There must never be a log without any snapshot.
            write(empty);
        }
        if (repair != null) {
            NewestLog.recordFound(snapshots, logs);
            repair = null;
        } else if (UnfinishedCopy.isBegun(snapshots)) {
            NewestLog.recordReplaced(room.forSmallFiles());
        }
        UnfinishedCopy.finish(snapshots);
        DamagedData.finish(snapshots);
        copying = false;
    }

    /** Whether the server expects a repair, and no state has replaced its files yet. */
    public boolean awaitsRepair() {
        return repair != null;
    }

    /** See {@link NewestLog#findLoss}. */
    public Optional<StorageException> findLostLog() throws IOException {
        return NewestLog.findLoss(snapshots, logs);
    }

    /** Until {@link #admit}, an installed state is an {@link UnfinishedCopy}. */
    public void expectCopy() {
        copying = true;
    }

    /**
     * Like {@link #expectCopy}, for {@link DamagedData}. Until a state is installed, no snapshot is
     * written and nothing is purged.
     */
    public void expectRepair(Consumer<String> warnings) {
        expectCopy();
        repair = warnings;
    }

    /**
     * Reads a leader's state as {@link SnapshotStream#read} does, and writes it to a temporary file
     * meanwhile.
     *
     * @param tree what the loader fills. Only the installation of this very object uses the file
     * @param writer runs the work on the disk
     * @param log gets the reason if the file is given up
     */
    public long receive(
            long zxid,
            InputStream in,
            Object tree,
            StateVisitor loader,
            int znodeBytesMax,
            Executor writer,
            Consumer<String> log)
            throws IOException {
        if (compression != Compression.NONE) {
            // The leader would have to keep its image while this server compresses.
            return SnapshotStream.read(in, loader, znodeBytesMax);
        }
        discardReceived();
        String name = StorageNames.incoming(zxid, transfers.incrementAndGet());
        IncomingSnapshot unused =
                new IncomingSnapshot(
                        room.forLargeFiles(snapshots), name, tree, writer, threads, log);
        try {
            long length = SnapshotStream.read(in, loader, znodeBytesMax, unused);
            unused = incoming.getAndSet(unused);
            return length;
        } finally {
            discard(unused);
        }
    }

    /** Deletes the file of a state that was received and not installed. It does not wait. */
    public void discardReceived() {
        discard(incoming.getAndSet(null));
    }

    private static void discard(IncomingSnapshot file) {
        if (file != null) {
            file.discard();
        }
    }

    /** Installs a state that {@link #receive} has not read, and keeps no old file. */
    public void install(StateImage image, boolean exact, BeforeRemoval before) throws IOException {
        install(image, image, exact, OlderSeries.End.NONE, before);
    }

    /**
     * Replaces the whole history by {@code image}. After a crash, recovery finds either the old
     * history or the new state. The log must not be written meanwhile.
     *
     * @param tree what the image shows; see {@link #receive}
     * @param exact whether its digest is that of its last transaction; otherwise the file has none
     * @param continued the old files stay as an {@link OlderSeries} with this end
     * @throws IOException if the disk fails; the server must then stop
     */
    public void install(
            Object tree,
            StateImage image,
            boolean exact,
            OlderSeries.End continued,
            BeforeRemoval before)
            throws IOException {
        // The file may need a deletion, and a deletion needs the lock. So the file comes first.
        String temporary = writeReceived(tree, image, digests && exact);
        try {
            room.withRoom(() -> replaceHistory(temporary, image.lastZxid(), continued, before));
        } finally {
            removeQuietly(temporary);
        }
        room.log().plan();
    }

    /** Returns the name of the synced temporary file. */
    private String writeReceived(Object tree, StateImage image, boolean digest) throws IOException {
        IncomingSnapshot written = incoming.getAndSet(null);
        if (written != null && written.complete(tree, image, digest)) {
            highestWritten.accumulateAndGet(image.lastZxid(), Math::max);
            return written.name();
        }
        String temporary =
                StorageNames.received(image.lastZxid(), compression) + StorageNames.TMP_SUFFIX;
        boolean done = false;
        try {
            writeTemporary(image, temporary, digest);
            done = true;
            return temporary;
        } finally {
            if (!done) {
                removeQuietly(temporary);
            }
        }
    }

    private boolean replaceHistory(
            String temporary, long zxid, OlderSeries.End continued, BeforeRemoval before)
            throws IOException {
        lock.lock();
        try {
            // A container without a volume for its log comes here at each start. Its snapshots
            // become a saved copy, because the number of saved copies has a limit.
            if (repair != null && !DamagedData.isOnlyLogLost(snapshots, logs)) {
                String prefix = DamagedData.setAside(snapshots, logs);
                repair.accept(
                        "The leader's state replaces the damaged data. The old snapshots and logs"
                                + " are now named "
                                + prefix
                                + "*. Check the disk. If the ensemble lacks no data, delete these"
                                + " files");
            }
            repair = null;
            before.run(Optional.empty());
            if (copying) {
                UnfinishedCopy.beginKept(snapshots);
            }
            // Deletes the series whose next snapshot is gone. A user's purge script leaves those.
            purgeSeriesBefore(0);
            OlderSeries.prepare(snapshots, logs, continued, zxid);
            snapshots.rename(temporary, StorageNames.received(zxid, compression));
            StateInstallation.complete(snapshots, logs);
            verified.clear();
            newestLog.set(null);
            room.filesChanged();
            generation.incrementAndGet();
            return true;
        } finally {
            lock.unlock();
        }
    }

    private long writeTemporary(StateImage image, String temporary, boolean digest)
            throws IOException {
        highestWritten.accumulateAndGet(image.lastZxid(), Math::max);
        try (DiskFile file = room.forLargeFiles(snapshots).open(temporary)) {
            file.truncate(0);
            // Closing the packer only ends its stream; the file stays open for the sync.
            try (OutputStream out = pack(DiskFileStreams.output(file))) {
                SnapshotWriter.write(image, digest, out);
            }
            file.sync();
            return file.size();
        }
    }

    private OutputStream pack(OutputStream out) throws IOException {
        return switch (compression) {
            case NONE -> out;
            case GZ -> new GZIPOutputStream(out, 64 << 10);
            case SNAPPY -> new SnappyOutputStream(out);
        };
    }

    private void removeQuietly(String temporary) {
        try {
            if (snapshots.exists(temporary)) {
                snapshots.delete(temporary);
            }
        } catch (IOException e) {
            // The failure that brought us here is reported; recovery removes the leftover.
        }
    }

    /**
     * Keeps the {@code retain} (at least 3) newest valid snapshots, the logs needed with the oldest
     * of them, and deletes what is older. The snapshots of older series count, too. Valid is what
     * was read through to its last checksum; where there are fewer, nothing is deleted. Others may
     * delete files at the same time.
     *
     * @param damaged is told of each snapshot that is not valid: its file and what is wrong
     * @return the number of files deleted
     * @throws IOException where the disk fails: nothing is lost, and a later purge does the rest
     */
    public int purge(int retain, Consumer<String> damaged) throws IOException {
        if (retain < 3) {
            throw new IllegalArgumentException("must retain at least 3 snapshots: " + retain);
        }
        return purge(retain, damaged, oldestKept -> purgeBefore(oldestKept, false));
    }

    /**
     * The same, but it deletes one snapshot at a time, and ends as soon as that is enough.
     *
     * @param enough gets the number of files deleted so far
     * @param retain with 1, it keeps only what the next start needs, and ignores each {@link #hold}
     */
    int purgeUntil(IntPredicate enough, int retain, Consumer<String> damaged) throws IOException {
        boolean all = retain == 1;
        WholeHistory whole = new WholeHistory(snapshots, logs);
        List<StorageNames.Named> newestFirst = whole.snapshots();
        if (newestFirst.size() < retain
                || (newestFirst.size() == retain
                        && whole.before(newestFirst.getLast().zxid()).isEmpty()
                        && oldLogs(newestFirst.getLast().zxid(), all).isEmpty())) {
            return 0;
        }
        if (all) {
            // This snapshot may become the only one, and may have decayed since it was read.
            verified.remove(newestFirst.getFirst().name());
        }
        return purge(
                retain,
                damaged,
                oldestKept -> {
                    int count = 0;
                    for (StorageNames.Named next :
                            new WholeHistory(snapshots, logs).snapshots().reversed()) {
                        if (next.zxid() > oldestKept || enough.test(count)) {
                            break;
                        }
                        count += purgeBefore(next.zxid(), all);
                    }
                    return count;
                });
    }

    private interface Deleting {
        int before(long oldestKept) throws IOException;
    }

    private int purge(int retain, Consumer<String> damaged, Deleting step) throws IOException {
        long generationRead = generation.get();
        // Reading the snapshots takes long. A learner that joins must not wait for the lock
        // meanwhile.
        long oldestKept = repair == null ? oldestKept(retain, damaged) : -1;
        lock.lock();
        try {
            boolean unchanged = generationRead == generation.get() && repair == null;
            return oldestKept >= 0 && unchanged ? step.before(oldestKept) : 0;
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #purge(int, Consumer)}, for who does not ask for damage. */
    public int purge(int retain) throws IOException {
        return purge(retain, _ -> {});
    }

    /** A file has decayed. The next purge reads the snapshots again before it relies on them. */
    public void distrustVerified() {
        lock.lock();
        try {
            verified.clear();
        } finally {
            lock.unlock();
        }
    }

    /** Keeps files from being purged until it is closed; once. */
    @FunctionalInterface
    public interface Hold extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * From now on no purge removes a log that holds what follows {@code zxid}: somebody reads it. A
     * purge that runs is waited for.
     */
    public Hold hold(long zxid) {
        Long begin = zxid;
        lock.lock();
        try {
            held.add(begin);
        } finally {
            lock.unlock();
        }
        return () -> {
            lock.lock();
            try {
                held.remove(begin);
            } finally {
                lock.unlock();
            }
        };
    }

    private int purgeBefore(long oldestKept, boolean all) throws IOException {
        List<StorageNames.Named> newestFirst = StorageNames.snapshots(snapshots);
        // What is kept must be durable first: the last step of writing a snapshot may have failed.
        snapshots.syncDirectory();
        int count = purgeSeriesBefore(oldestKept);
        List<String> old = new ArrayList<>();
        // The oldest first: what a crash leaves is still a row of the newest.
        for (StorageNames.Named snapshot : newestFirst.reversed()) {
            if (snapshot.zxid() < oldestKept) {
                old.add(snapshot.name());
                verified.remove(snapshot.name());
            }
        }
        count += delete(snapshots, old);
        // A snapshot goes before the logs that it needs, or it could be recovered from without
        // them.
        List<String> oldLogs =
                oldLogs(all ? oldestKept : held.stream().reduce(oldestKept, Math::min), all);
        forgetIfLast(oldLogs);
        // A start would take the recorded log for lost if a crash left only an older log in place.
        int recorded = Math.max(0, NewestLog.name(snapshots).map(oldLogs::indexOf).orElse(0));
        count += delete(logs, oldLogs.subList(0, recorded));
        count += delete(logs, oldLogs.subList(recorded, oldLogs.size()));
        room.filesChanged();
        return count;
    }

    /** Deletes the oldest snapshot of the older series with its logs, and no present file. */
    int purgeOldestOfSeries() throws IOException {
        lock.lock();
        try {
            for (StorageNames.Named next :
                    new WholeHistory(snapshots, logs).snapshots().reversed()) {
                int count = purgeSeriesBefore(next.zxid());
                if (count > 0) {
                    room.filesChanged();
                    return count;
                }
            }
            return 0;
        } finally {
            lock.unlock();
        }
    }

    private int purgeSeriesBefore(long oldestKept) throws IOException {
        List<String> oldSnapshots = new ArrayList<>();
        List<String> oldLogs = new ArrayList<>();
        for (OlderSeries.File file : new WholeHistory(snapshots, logs).before(oldestKept)) {
            (file.isLog() ? oldLogs : oldSnapshots).add(file.stored());
            if (!snapshots.exists(file.name())) {
                verified.remove(file.name());
            }
        }
        return delete(snapshots, oldSnapshots) + delete(logs, oldLogs);
    }

    /**
     * @param all whether to include a log that ends exactly with the snapshot. A learner or a
     *     backup may want to read its last transaction
     */
    private List<String> oldLogs(long snapshot, boolean all) throws IOException {
        return logsBefore(logs, all ? snapshot + 1 : snapshot);
    }

    /**
     * Forgets the recorded log if no later log has a record. A start would report that log as lost.
     */
    private void forgetIfLast(List<String> oldLogs) throws IOException {
        if (oldLogs.isEmpty()) {
            return;
        }
        Optional<LogStart> last = LogStart.newest(logs, Long.MAX_VALUE);
        if (last.isPresent() && oldLogs.contains(last.get().name())) {
            NewestLog.forget(snapshots);
            // The log thread may have begun the next file meanwhile.
            LogStart begun =
                    newestLog.updateAndGet(
                            log -> log == null || oldLogs.contains(log.name()) ? null : log);
            NewestLog.advance(snapshots, Optional.ofNullable(begun), false);
        }
    }

    /** The zxid of the {@code retain}-th good snapshot; -1 where there are fewer. */
    private long oldestKept(int retain, Consumer<String> damaged) throws IOException {
        Disk all = WholeHistoryDisk.of(snapshots, logs).snapshotDisk();
        int good = 0;
        long last = -1;
        for (StorageNames.Named snapshot : StorageNames.snapshots(all)) {
            // One state packed in two ways is one snapshot.
            if (snapshot.zxid() != last && isGood(all, snapshot.name(), damaged)) {
                last = snapshot.zxid();
                good++;
                if (good == retain) {
                    return last;
                }
            }
        }
        return -1;
    }

    private boolean isGood(Disk all, String name, Consumer<String> damaged) throws IOException {
        try {
            Verified now = new Verified(all.size(name), all.modifiedMillis(name));
            if (!now.equals(verified.get(name))) {
                SnapshotReader.read(all, name, new EmptyVisitor());
                verified.put(name, now);
            }
            return true;
        } catch (NoSuchFileException e) {
            // Somebody else deleted it.
            return false;
        } catch (StorageException e) {
            damaged.accept(e.getMessage());
            return false;
        }
    }

    /** Logs whose records all lie at or before {@code zxid}: not the one that may go beyond it. */
    private static List<String> logsBefore(Disk logs, long zxid) throws IOException {
        OverlappingLogs all = OverlappingLogs.in(logs);
        return all.files().subList(0, all.files().size() - all.from(zxid).size()).stream()
                .map(StorageNames.Named::name)
                .toList();
    }

    private static int delete(Disk disk, List<String> names) throws IOException {
        int count = 0;
        for (String name : names) {
            try {
                disk.delete(name);
                count++;
            } catch (NoSuchFileException e) {
                // Somebody else deleted it.
            }
        }
        if (count > 0) {
            disk.syncDirectory();
        }
        return count;
    }
}
