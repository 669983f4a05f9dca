package zabra.peer.durable;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Autocreate;
import zabra.protocol.Zxid;
import zabra.storage.DamagedData;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.UnfinishedCopy;
import zabra.tree.DataTree;
import zabra.tree.Writes;

/** Decides whether a member starts without data, to copy a leader's state. */
public final class Repair {
    /** What such a member starts with. It does not vote. */
    public static final Recovery.Recovered NO_DATA = new Recovery.Recovered(-1, -1, 0);

    private Repair() {}

    /** The recovery of a member fails if the member has lost one of its two directories. */
    public static RecoveryOptions ofMember(RecoveryOptions options) {
        return new RecoveryOptions(options.trustEmpty(), options.autocreate(), true);
    }

    /** The value of {@code db.autocreate} for a member with these options. */
    public static Autocreate autocreate(RecoveryOptions options, boolean agreed) {
        if (agreed) {
            return Autocreate.AGREED;
        }
        return options.autocreate() ? Autocreate.TRUE : Autocreate.FALSE;
    }

    /**
     * Returns {@link #NO_DATA} if the member has never had data, so that it may have replaced a
     * lost disk. That includes the files of a single server that has had only sessions, because a
     * package may start a new machine alone. This method deletes such files.
     */
    public static Recovery.Recovered unlessNew(
            Recovery.Recovered found,
            DataTree tree,
            Autocreate autocreate,
            Disk snapshots,
            Disk logs)
            throws IOException {
        if (autocreate == Autocreate.FALSE) {
            // Only the file initialize lets this member recover an empty tree.
            return found;
        }
        if (found.snapshotZxid() < 0 && found.txnCount() == 0) {
            return NO_DATA;
        }
        boolean ranAlone = !EpochFiles.exist(snapshots) && Zxid.epoch(found.lastZxid()) == 0;
        if (!ranAlone || tree.lastWrite() != Writes.NONE) {
            return found;
        }
        UnfinishedCopy.discardAll(snapshots, logs);
        return NO_DATA;
    }

    /** 0 if there is no snapshot. */
    public static long newestSnapshot(Disk snapshots, Disk logs) throws IOException {
        List<StoredHistory.DataFile> all = new StoredHistory(snapshots, logs).snapshots();
        return all.isEmpty() ? 0 : all.getFirst().zxid();
    }

    /**
     * Whether the member starts after this failure of its recovery. A member that is a quorum by
     * itself may have writes that nobody else has, so it cannot copy them.
     */
    public static boolean isPossible(
            StorageException failure, Disk snapshots, Membership members, long sid)
            throws IOException {
        boolean needsNoCopy = failure.kind() == StorageException.Kind.WITHOUT_LOG;
        return (needsNoCopy || !members.quorums().containsQuorum(Set.of(sid)))
                && DamagedData.isReplaceable(failure, snapshots);
    }

    /** Why the member does not vote after this failure. */
    public static Abstention abstention(StorageException failure) {
        return failure.kind() == StorageException.Kind.WITHOUT_LOG
                ? Abstention.WITHOUT_LOG
                : Abstention.DAMAGED;
    }
}
