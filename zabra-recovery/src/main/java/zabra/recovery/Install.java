package zabra.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.DiskFileStreams;
import zabra.storage.EpochFiles;
import zabra.storage.ExclusionFile;
import zabra.storage.MembershipFiles;
import zabra.storage.ReplacedData;
import zabra.storage.SnapshotReader;
import zabra.storage.Snapshots;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;

/**
 * Writes the new files of a server into empty directories, durably: first the content of a plan,
 * then {@link #finish}. The caller replaces the old directories afterwards.
 */
public record Install(Disk snapshots, Disk logs) {
    /** Writes the snapshot, and reads it back. */
    public void tree(NewStart start) throws IOException {
        snapshot(start.tree());
    }

    /** Adds a snapshot with another id to an unpacked archive, whose last tree this is. */
    public void archiveWithId(DataTree last, NewId id) throws IOException {
        id.writeTo(last);
        // The archive's snapshot may have the same zxid, and another compression.
        for (StoredHistory.DataFile old : new StoredHistory(snapshots, logs).snapshots()) {
            if (old.zxid() == last.lastZxid()) {
                snapshots.delete(old.name());
            }
        }
        snapshot(last);
    }

    private void snapshot(DataTree tree) throws IOException {
        Snapshots files = new Snapshots(snapshots, logs, Snapshots.Compression.NONE);
        files.write(tree.image());
        SnapshotReader.read(snapshots, files.fileName(tree.lastZxid()), new EmptyVisitor());
    }

    /** Makes no hard links, because the server would then write into the saved copy. */
    public void savedFiles(Disk saved) throws IOException {
        for (String name : saved.list()) {
            if (EpochFiles.isName(name) || ExclusionFile.isName(name)) {
                continue;
            }
            try (DiskFile from = saved.openForRead(name);
                    DiskFile to =
                            (ReplacedData.belongsToLogs(name) ? logs : snapshots).open(name)) {
                InputStream bytes = DiskFileStreams.input(from);
                bytes.transferTo(DiskFileStreams.output(to));
                to.sync();
            }
        }
        snapshots.syncDirectory();
        logs.syncDirectory();
    }

    /** The members after a rescue. */
    public static Membership onlyVoter(NewStart start, Member self) {
        return Membership.majority(start.zxid(), List.of(self.withRole(Member.Role.PARTICIPANT)));
    }

    /** Stored members override those in the configuration. */
    public void members(Membership members) throws IOException {
        new MembershipFiles(snapshots).write(members.version(), members.lines(), Optional.empty());
    }

    /** Writes the epochs, the exclusion and the record of the restore. */
    public void finish(Plan plan) throws IOException {
        if (plan.epochs().isPresent()) {
            EpochFiles.create(snapshots, plan.epochs().get());
        }
        if (plan.exclusion().isPresent()) {
            ExclusionFile.write(snapshots, plan.exclusion().get());
        }
        if (plan.mark().isPresent()) {
            plan.mark().get().write(snapshots);
        }
    }
}
