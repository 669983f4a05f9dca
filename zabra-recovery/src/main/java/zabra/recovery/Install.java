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

/**
 * Writes the new files of a server into empty directories, durably: first the content of a plan,
 * then {@link #finish}. The caller replaces the old directories afterwards.
 */
public record Install(Disk snapshots, Disk logs) {
    /** Writes the snapshot, and reads it back. */
    public void tree(NewStart start) throws IOException {
        Snapshots files = new Snapshots(snapshots, logs, Snapshots.Compression.NONE);
        files.write(start.tree().image());
        SnapshotReader.read(snapshots, files.fileName(start.zxid()), new EmptyVisitor());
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
