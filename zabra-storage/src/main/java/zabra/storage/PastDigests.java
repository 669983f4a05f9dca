package zabra.storage;

import java.io.IOException;
import java.util.Optional;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.TxnCodec;

/**
 * Reads an earlier digest of the tree from the files. It usually reads a part of one log, and never
 * a whole snapshot. Any thread that may wait for a disk.
 */
public final class PastDigests {
    private PastDigests() {}

    /** The digest after the last transaction up to {@code zxid} that the files have. */
    public static PastDigest read(Disk snapshots, Disk logs, long zxid) throws IOException {
        Optional<StorageNames.Named> snapshot =
                StorageNames.snapshots(snapshots).stream()
                        .filter(each -> each.zxid() <= zxid)
                        .findFirst();
        long floor = snapshot.map(StorageNames.Named::zxid).orElse(-1L);
        long last = floor;
        try {
            for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
                if (log.zxid() > zxid) {
                    continue;
                }
                LogEnd end = readLog(logs, log.name(), zxid);
                if (end.zxid() >= 0 && end.zxid() < floor) {
                    // The transactions between this log and the snapshot are missing.
                    break;
                }
                last = Math.max(last, end.zxid());
                if (end.digest().isPresent()) {
                    return known(last, end.digest().get());
                }
            }
            return snapshot.isEmpty()
                    ? PastDigest.UNKNOWN
                    : known(last, readSnapshot(snapshots, snapshot.get()));
        } catch (StorageException | MarshallingException e) {
            // The search for the learner's history reports damage.
            return PastDigest.UNKNOWN;
        }
    }

    private static PastDigest known(long zxid, long digest) {
        return digest == 0 ? PastDigest.UNKNOWN : new PastDigest(zxid, digest);
    }

    /**
     * @param zxid -1 if the log has no record
     * @param digest empty if the log has only refused requests, which leave the digest as it was
     */
    private record LogEnd(long zxid, Optional<Long> digest) {}

    private static LogEnd readLog(Disk logs, String name, long upTo) throws IOException {
        long last = -1;
        long position = -1;
        try (TxnLogReader reader = new TxnLogReader(logs, name)) {
            while (last < upTo && reader.next() && reader.zxid() <= upTo) {
                last = reader.zxid();
                if (!LoggedTxn.isFailed(payload(reader))) {
                    position = reader.recordPosition();
                }
            }
        }
        if (position < 0) {
            return new LogEnd(last, Optional.empty());
        }
        try (TxnLogReader reader = new TxnLogReader(logs, name)) {
            reader.skipTo(position);
            long digest =
                    reader.next() ? LoggedTxn.read(new JuteReader(payload(reader))).digest() : 0;
            return new LogEnd(last, Optional.of(digest));
        }
    }

    private static Slice payload(TxnLogReader reader) {
        return new Slice(reader.array(), reader.offset(), reader.length());
    }

    /** Returns 0 unless the file ends with the digest of the transaction in its name. */
    private static long readSnapshot(Disk snapshots, StorageNames.Named snapshot)
            throws IOException {
        byte[] end = new byte[SnapshotFormat.DIGEST_LENGTH + SnapshotFormat.LAST_ZXID_LENGTH];
        try (DiskFile file = snapshots.openForRead(snapshot.name())) {
            if (StorageNames.compression(snapshot.name()) != Snapshots.Compression.NONE
                    || file.size() < end.length
                    || file.read(file.size() - end.length, end, 0, end.length) < end.length) {
                return 0;
            }
        }
        JuteReader in = new JuteReader(end);
        boolean exact = in.readLong() == snapshot.zxid() && in.readInt() == TxnCodec.DIGEST_VERSION;
        return exact ? in.readLong() : 0;
    }
}
