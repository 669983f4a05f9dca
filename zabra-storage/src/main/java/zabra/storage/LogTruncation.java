package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.protocol.snapshot.EmptyVisitor;

/**
 * Removes everything after a zxid from logs and snapshots, because the leader's history does not
 * have it. Nothing may write meanwhile, and afterwards the tree must be loaded again.
 *
 * <p>Invariant: after a crash at any step, recovery finds the old history, or a prefix of it that
 * has the zxid. It never finds a gap, or a snapshot without its log.
 */
public final class LogTruncation {
    private final Disk snapshots;
    private final Disk logs;

    public LogTruncation(Disk snapshots, Disk logs) {
        this.snapshots = snapshots;
        this.logs = logs;
    }

    /** Where the good part of the log ends; {@code file} null where no record is kept. */
    private record Cut(String file, long end, boolean marked) {}

    /**
     * Makes {@code zxid} the last of the history.
     *
     * @return false, with nothing changed, where that cannot be done: {@code zxid} is neither a
     *     logged transaction nor exactly a snapshot's state, or no snapshot is left to start from,
     *     or ZooKeeper's files overlap from there on. The leader must then send a whole snapshot
     * @throws IOException where the disk fails: final, the server must stop
     */
    public boolean truncate(long zxid, BeforeRemoval before) throws IOException {
        List<StorageNames.Named> tooNew = new ArrayList<>();
        long base = choose(zxid, tooNew);
        if (base < 0) {
            return false;
        }
        Cut cut = findCut(base, zxid);
        if (cut == null || OverlappingLogs.in(logs).overlapFrom(zxid)) {
            return false;
        }
        remove(zxid, tooNew, cut, before);
        return true;
    }

    /**
     * The same for transactions that were never applied. No snapshot has them, so this reads no
     * snapshot, and only the end of the log.
     *
     * @param log the writer of these logs, at rest
     */
    boolean truncateUnapplied(long zxid, TxnLog log, BeforeRemoval before) throws IOException {
        Optional<RecordPositions.Position> start = log.positionBefore(zxid);
        boolean namedLater =
                StorageNames.snapshots(snapshots).stream().anyMatch(each -> each.zxid() > zxid);
        Cut cut = start.isEmpty() || namedLater ? null : findCut(start.get(), zxid);
        if (cut == null) {
            return truncate(zxid, before);
        }
        remove(zxid, List.of(), cut, before);
        return true;
    }

    private void remove(long zxid, List<StorageNames.Named> tooNew, Cut cut, BeforeRemoval before)
            throws IOException {
        before.run(
                Optional.ofNullable(cut.file)
                        .map(file -> new BeforeRemoval.ShortenedLog(file, cut.end)));
        NewestLog.keepUpTo(snapshots, logs, zxid);
        for (StorageNames.Named snapshot : tooNew) {
            snapshots.delete(snapshot.name());
        }
        // A log must not be cut while a snapshot beyond the cut could still come back.
        snapshots.syncDirectory();
        deleteLogsAfter(zxid, cut);
        if (cut.file != null) {
            LogRepairs.cut(logs, cut.file, cut.end, cut.marked);
        }
    }

    /**
     * The newest snapshot that holds nothing after {@code zxid}, -1 for none; the newer ones to
     * drop. Older snapshots are not read: each was complete before the next one began.
     */
    private long choose(long zxid, List<StorageNames.Named> tooNew) throws IOException {
        long base = -1;
        for (StorageNames.Named snapshot : StorageNames.snapshots(snapshots)) {
            if (snapshot.zxid() < base) {
                break;
            }
            if (snapshot.zxid() > zxid) {
                tooNew.add(snapshot);
                continue;
            }
            try {
                SnapshotReader.Summary summary =
                        SnapshotReader.read(snapshots, snapshot.name(), new EmptyVisitor());
                // Without the last block nobody knows how far a fuzzy snapshot went.
                boolean known = summary.hasLastZxid() && summary.digestZxid() <= zxid;
                if (known && summary.lastZxid() <= zxid) {
                    base = snapshot.zxid();
                } else {
                    tooNew.add(snapshot);
                }
            } catch (StorageException e) {
                // Unreadable: it can bring nothing back.
                tooNew.add(snapshot);
            }
        }
        return base;
    }

    /**
     * The end of the record of {@code zxid}; null if the file does not have it after that place.
     */
    private Cut findCut(RecordPositions.Position start, long zxid) throws IOException {
        if (!logs.exists(start.file())) {
            return null;
        }
        try (TxnLogReader reader = new TxnLogReader(logs, start.file())) {
            reader.skipTo(start.offset());
            while (reader.next() && reader.zxid() <= zxid) {
                if (reader.zxid() == zxid) {
                    return new Cut(start.file(), reader.end(), reader.isMarked());
                }
            }
            return null;
        } catch (StorageException e) {
            return null;
        }
    }

    private Cut findCut(long base, long zxid) throws IOException {
        try (LogHistory history = LogHistory.after(logs, base, SnapshotZxids.of(snapshots))) {
            Cut cut = null;
            while (history.zxid() < zxid && history.next()) {
                if (history.zxid() > zxid) {
                    return null;
                }
                cut = new Cut(history.fileName(), history.recordEnd(), history.isMarked());
            }
            if (history.zxid() != zxid) {
                return null;
            }
            return cut == null ? cutAtBase(zxid) : cut;
        } catch (StorageException e) {
            // The log is not whole up to the zxid.
            return null;
        }
    }

    /**
     * The snapshot is exactly the state wanted; records after it may share a file with older ones.
     */
    private Cut cutAtBase(long zxid) throws IOException {
        for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
            if (log.zxid() > zxid) {
                continue;
            }
            try (TxnLogReader reader = new TxnLogReader(logs, log.name())) {
                if (reader.isUsable()) {
                    long end = LogFormat.HEADER_LENGTH;
                    while (reader.next() && reader.zxid() <= zxid) {
                        end = reader.end();
                    }
                    return new Cut(log.name(), end, reader.isMarked());
                }
            }
        }
        return new Cut(null, 0, false);
    }

    /** The newest first, each durably: a later file must never outlive an earlier one. */
    private void deleteLogsAfter(long zxid, Cut cut) throws IOException {
        for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
            if (log.zxid() > zxid && !log.name().equals(cut.file)) {
                logs.delete(log.name());
                logs.syncDirectory();
            }
        }
    }
}
