package zabra.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;

/**
 * Brings a state back from the newest good snapshot and the log after it, or says exactly why not
 * ({@link StorageException}). Deletes leftovers of unfinished writes, and finishes what a crash
 * interrupted when a received state was to replace the history.
 */
public final class Recovery {
    /** Takes what is recovered. */
    public interface Target {
        /**
         * A snapshot is about to be read, and its parts go to the returned visitor. Called again
         * for an older one if the snapshot is damaged; the earlier parts are then invalid.
         */
        StateVisitor snapshot(long zxid);

        /**
         * The snapshot's digest, to be compared: at {@code zxid} the tree must have {@code digest}.
         */
        void snapshotDigest(long zxid, int version, long digest);

        /** A logged transaction after the snapshot, in order. It may be kept. */
        void txn(LoggedTxn txn);

        /**
         * A newer snapshot is damaged; the one used and the log after it hold the same. Told at the
         * end, once for each.
         *
         * @param message names the file, what is wrong, what was used instead, and what to do
         */
        default void passedOver(String message) {}

        /**
         * The remains of an interrupted write are removed from the log.
         *
         * @param message names the file and the offset
         */
        default void removed(String message) {}
    }

    /**
     * What was found.
     *
     * @param lastZxid the last transaction in snapshot and log; 0 for an empty database; -1 where
     *     an empty database may not be created (no vote)
     * @param snapshotZxid the snapshot used; -1 where there was none
     * @param txnCount transactions replayed
     */
    public record Recovered(long lastZxid, long snapshotZxid, long txnCount) {}

    private static final String INITIALIZE = "initialize";

    private final Disk snapshots;
    private final Disk logs;
    private final Disk home;
    private final RecoveryOptions options;
    private final Runnable beforeCut;

    /** Without a place for an {@code initialize} file. */
    public Recovery(Disk snapshots, Disk logs, RecoveryOptions options) {
        this(snapshots, logs, null, options);
    }

    /**
     * @param snapshots where snapshots are
     * @param logs where logs are; may be the same
     * @param home the directory above the logs', where an operator may put a file {@code
     *     initialize} to allow an empty database; null for none
     */
    public Recovery(Disk snapshots, Disk logs, Disk home, RecoveryOptions options) {
        this(snapshots, logs, home, options, () -> {});
    }

    private Recovery(
            Disk snapshots, Disk logs, Disk home, RecoveryOptions options, Runnable beforeCut) {
        this.snapshots = snapshots;
        this.logs = logs;
        this.home = home;
        this.options = options;
        this.beforeCut = beforeCut;
    }

    /**
     * A recovery that runs the guard after reading the log. If the guard throws, nothing is cut.
     */
    public Recovery guardedBy(Runnable guard) {
        return new Recovery(snapshots, logs, home, options, guard);
    }

    /**
     * Reads everything into {@code target}. If the result is an empty database (zxid 0), the caller
     * must write its snapshot first, because a log without any snapshot is refused at the next
     * start.
     *
     * @throws StorageException if files are damaged, misplaced or missing; the content of the
     *     target is then invalid. Only unfinished files, and files that a received state replaces,
     *     were deleted
     */
    public Recovered recover(Target target) throws IOException {
        prepare();
        Recovered recovered = read(target, isInitializeAllowed());
        removeInitialize();
        return recovered;
    }

    /** The steps of {@link #recover} before any data is read. */
    public void prepare() throws IOException {
        checkPlaces();
        removeLeftovers(snapshots);
        removeLeftovers(logs);
        DamagedData.refuseUnfinished(snapshots);
        StateInstallation.complete(snapshots, logs);
        if (options.needsBothDirectories()) {
            refuseLostSnapshots();
            Optional<StorageException> loss = NewestLog.findLoss(snapshots, logs);
            if (loss.isPresent()) {
                throw loss.get();
            }
        }
    }

    /** Even with its whole log, such a member has forgotten which epochs it has accepted. */
    private void refuseLostSnapshots() throws IOException {
        if (!options.trustEmpty()
                && StorageNames.snapshots(snapshots).isEmpty()
                && StorageNames.logs(logs).stream().anyMatch(log -> Zxid.epoch(log.zxid()) > 0)
                && EpochFiles.peek(snapshots).current() == 0) {
            throw new StorageException(
                    StorageException.Kind.WITHOUT_SNAPSHOTS,
                    logs.describe("")
                            + " has the log of a member, but "
                            + snapshots.describe("")
                            + " has no snapshot and no epoch",
                    ". If dataDir is wrong or not mounted, correct that. If the log is known to be"
                            + " the whole history, set snapshot.trust.empty=true for one start",
                    null);
        }
    }

    /**
     * Like {@link #recover}, for a running server whose log is not being written. A snapshot that
     * is being written is ignored.
     */
    public Recovered reload(Target target) throws IOException {
        return read(target, false);
    }

    private Recovered read(Target target, boolean allowed) throws IOException {
        SnapshotSearch search = new SnapshotSearch(snapshots);
        StorageNames.Named snapshot = search.newest(candidate -> load(candidate, target));
        Recovered recovered =
                replay(target, snapshot == null ? -1 : snapshot.zxid(), search, allowed);
        search.passedOver().forEach(target::passedOver);
        return recovered;
    }

    private void checkPlaces() throws IOException {
        if (snapshots.describe(INITIALIZE).equals(logs.describe(INITIALIZE))) {
            return;
        }
        for (String name : logs.list()) {
            if (StorageNames.looksLikeSnapshot(name)) {
                throw misplaced(logs.describe(name), "a snapshot", "log directory (dataLogDir)");
            }
        }
        for (String name : snapshots.list()) {
            if (StorageNames.looksLikeLog(name)) {
                throw misplaced(
                        snapshots.describe(name),
                        "a transaction log",
                        "snapshot directory (dataDir)");
            }
        }
    }

    private static StorageException misplaced(String file, String what, String where) {
        return new StorageException(
                StorageException.Kind.MISPLACED,
                file
                        + ": "
                        + what
                        + " in the "
                        + where
                        + ": dataDir and dataLogDir may have been changed or exchanged; correct"
                        + " them, or move the files to where they belong");
    }

    private static void removeLeftovers(Disk disk) throws IOException {
        boolean removed = false;
        for (String name : disk.list()) {
            if (StorageNames.isLeftover(name)) {
                try {
                    disk.delete(name);
                    removed = true;
                } catch (NoSuchFileException e) {
                    // This is a trial, and the running server has finished the file.
                }
            }
        }
        if (removed) {
            disk.syncDirectory();
        }
    }

    private boolean isInitializeAllowed() throws IOException {
        return options.autocreate() || (home != null && home.exists(INITIALIZE));
    }

    /** It allowed one beginning, not every later one. */
    private void removeInitialize() throws IOException {
        if (home != null && home.exists(INITIALIZE)) {
            home.delete(INITIALIZE);
            home.syncDirectory();
        }
    }

    private void load(StorageNames.Named snapshot, Target target) throws IOException {
        SnapshotReader.Summary summary =
                SnapshotReader.read(snapshots, snapshot.name(), target.snapshot(snapshot.zxid()));
        // A digest from before the name's zxid says nothing about the state inside.
        if (summary.digestZxid() > 0 && summary.digestZxid() >= snapshot.zxid()) {
            target.snapshotDigest(summary.digestZxid(), summary.digestVersion(), summary.digest());
        }
    }

    private Recovered replay(
            Target target, long snapshotZxid, SnapshotSearch search, boolean allowed)
            throws IOException {
        long count = 0;
        long base = Math.max(snapshotZxid, 0);
        JuteReader jute = new JuteReader();
        boolean alone = snapshotZxid < 0 && !options.trustEmpty();
        FirstTxns first = new FirstTxns();
        String begin = "";
        Runnable guard = beforeCut;
        try (LogHistory history = LogHistory.after(logs, base, SnapshotZxids.of(snapshots))) {
            do {
                while (history.next()) {
                    LoggedTxn txn = decode(history, jute);
                    if (alone && (count == 0 || !first.isWhole())) {
                        begin = count == 0 ? history.describePosition() : begin;
                        first.add(txn);
                        if (first.isImpossible()) {
                            throw logWithoutSnapshot(begin);
                        }
                    }
                    target.txn(txn);
                    count++;
                }
                guard.run();
                // A second round follows this recovery's own write, which must not alarm the guard.
                guard = () -> {};
            } while (history.settle());
            if (alone && !first.isWhole()) {
                throw logWithoutSnapshot(begin);
            }
            search.checkReached(history.zxid());
            history.removeRemains(target::removed);
            // The names of snapshot and epoch files as well: see removeRemains.
            snapshots.syncDirectory();
            boolean empty = snapshotZxid < 0 && count == 0;
            long last = empty && !allowed ? -1 : history.zxid();
            return new Recovered(last, snapshotZxid, count);
        }
    }

    private StorageException logWithoutSnapshot(String begin) {
        return new StorageException(
                StorageException.Kind.MISSING,
                begin
                        + ": the log does not begin with the first transaction of all, and there is"
                        + " no snapshot in "
                        + snapshots.describe("")
                        + ": data may be missing. Restore a snapshot, or, where the log is known to"
                        + " be the whole history, set zookeeper.snapshot.trust.empty=true for one"
                        + " start");
    }

    static LoggedTxn decode(LogHistory history, JuteReader jute) {
        try {
            // A znode's data is not copied.
            history.keep();
            return LoggedTxn.read(jute.wrap(history.array(), history.offset(), history.length()));
        } catch (MarshallingException e) {
            throw new StorageException(
                    history.describePosition()
                            + ": the checksum is right, but the transaction cannot be decoded: "
                            + e.getMessage()
                            + ". A newer server may have written it",
                    e);
        }
    }
}
