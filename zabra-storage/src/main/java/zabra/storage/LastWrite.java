package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * How far the files of a server reach, for people who compare two states. Damaged files count as
 * far as they can be read.
 *
 * @param timeMillis of the last transaction. If only a snapshot has that, it is the time of its
 *     newest znode. 0 if it is unknown
 * @param damaged whether a damaged record follows it in the log
 */
public record LastWrite(long zxid, long timeMillis, boolean damaged) {
    public LastWrite(long zxid, long timeMillis) {
        this(zxid, timeMillis, false);
    }

    /** Empty if the files have no transaction. */
    public static Optional<LastWrite> in(Disk snapshots, Disk logs) throws IOException {
        List<StorageNames.Named> all = StorageNames.snapshots(snapshots);
        long snapshotZxid = all.isEmpty() ? 0 : all.getFirst().zxid();
        LastWrite last = new LastWrite(0, 0);
        boolean damaged = false;
        boolean needed = true;
        OverlappingLogs files = OverlappingLogs.in(logs);
        for (StorageNames.Named log : files.files().reversed()) {
            last = ofLog(logs, log.name());
            damaged |= needed && last.damaged;
            if (last.zxid > 0) {
                last = inOverlappingLogs(files, snapshotZxid, log, last);
                damaged |= last.damaged && last.zxid > snapshotZxid;
                break;
            }
            // Damage in older files does not matter if the snapshot has all their transactions.
            needed = log.zxid() > snapshotZxid + 1;
        }
        if (snapshotZxid > last.zxid) {
            last = ofSnapshot(snapshots, all.getFirst());
        }
        return last.zxid > 0
                ? Optional.of(new LastWrite(last.zxid, last.timeMillis, damaged))
                : Optional.empty();
    }

    /** Returns a later write of an earlier file that a start reads, if there is one. */
    private static LastWrite inOverlappingLogs(
            OverlappingLogs all, long snapshotZxid, StorageNames.Named newest, LastWrite last)
            throws IOException {
        int end = all.byName(newest.zxid());
        int first = all.searchNear(all.byName(snapshotZxid + 1), end, last.zxid);
        LastWrite latest = last;
        boolean damaged = last.damaged;
        for (StorageNames.Named log : all.files().subList(first, end)) {
            LastWrite other = ofLog(all.logs(), log.name());
            latest = other.zxid > latest.zxid ? other : latest;
            damaged |= other.damaged;
        }
        return new LastWrite(latest.zxid, latest.timeMillis, damaged);
    }

    private static LastWrite ofLog(Disk logs, String name) {
        long zxid = 0;
        long time = 0;
        try (TxnLogReader reader = new TxnLogReader(logs, name)) {
            while (reader.next()) {
                if (reader.zxid() > zxid) {
                    zxid = reader.zxid();
                    time =
                            LogFormat.getLong(
                                    reader.array(), reader.offset() + LogCursor.TIME_IN_PAYLOAD);
                }
            }
            return new LastWrite(zxid, time, reader.liveTail().kind() == LogTail.Kind.DAMAGED);
        } catch (IOException | StorageException e) {
            // Damage must not prevent the restore that replaces it.
            return new LastWrite(zxid, time, true);
        }
    }

    private static LastWrite ofSnapshot(Disk snapshots, StorageNames.Named snapshot) {
        NewestZnode newest = new NewestZnode();
        try {
            SnapshotReader.read(snapshots, snapshot.name(), newest);
            return new LastWrite(snapshot.zxid(), newest.timeMillis);
        } catch (IOException | StorageException e) {
            return new LastWrite(snapshot.zxid(), 0);
        }
    }

    private static final class NewestZnode extends EmptyVisitor {
        private long timeMillis;

        @Override
        public void znode(ZnodeRecord record) {
            timeMillis = Math.max(timeMillis, record.mtime);
        }
    }
}
