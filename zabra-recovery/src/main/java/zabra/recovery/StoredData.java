package zabra.recovery;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.ExclusionFile;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/**
 * What the files of a server, or a saved copy of them, say.
 *
 * @param oldestSnapshot its zxid; empty if the files have no snapshot
 * @param epochs empty for a single server, which has no epoch files
 * @param last empty if the files have no transaction
 * @param mark the record of the last restore
 */
public record StoredData(
        OptionalLong oldestSnapshot,
        boolean hasLog,
        Optional<EpochFiles.Epochs> epochs,
        Optional<LastWrite> last,
        Optional<RestoreMark> mark,
        Optional<Exclusion> exclusion) {
    /** A server without files. */
    public static final StoredData NONE =
            new StoredData(
                    OptionalLong.empty(),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());

    /** Damaged files count as far as they can be read, because a restore must replace them. */
    public static StoredData read(Disk snapshots, Disk logs) throws IOException {
        StoredHistory files = new StoredHistory(snapshots, logs);
        return new StoredData(
                files.snapshots().stream().mapToLong(StoredHistory.DataFile::zxid).min(),
                !files.logs().isEmpty(),
                EpochFiles.exist(snapshots) ? Optional.of(epochs(files)) : Optional.empty(),
                LastWrite.in(snapshots, logs),
                RestoreMark.read(snapshots),
                ExclusionFile.read(snapshots));
    }

    private static EpochFiles.Epochs epochs(StoredHistory files) throws IOException {
        try {
            return new EpochFiles.Epochs(files.acceptedEpoch(), files.currentEpoch());
        } catch (StorageException damaged) {
            return new EpochFiles.Epochs(0, 0);
        }
    }

    public boolean hasSnapshot() {
        return oldestSnapshot.isPresent();
    }

    public long lastZxid() {
        return last.map(LastWrite::zxid).orElse(0L);
    }

    /** Whether the files are those of a member of an ensemble. */
    boolean isMember() {
        return epochs.isPresent();
    }

    /** The newest epoch whose history the server has. */
    long currentEpoch() {
        return Math.max(Zxid.epoch(lastZxid()), epochs.map(EpochFiles.Epochs::current).orElse(0L));
    }

    /** The newest epoch that the server has promised to a leader. */
    long acceptedEpoch() {
        return Math.max(currentEpoch(), epochs.map(EpochFiles.Epochs::accepted).orElse(0L));
    }

    HistoryEnd end() {
        return new HistoryEnd(currentEpoch(), lastZxid());
    }

    /** Whether the files are one snapshot that the server has never served. */
    public boolean isUnusedSnapshot() {
        return hasSnapshot() && !hasLog && currentEpoch() == Zxid.epoch(lastZxid());
    }

    /** Whether the server still has the tree of its last restore, and has never served it. */
    boolean isUnusedRestore() {
        return mark.filter(each -> each.isUnused(lastZxid(), currentEpoch())).isPresent();
    }
}
