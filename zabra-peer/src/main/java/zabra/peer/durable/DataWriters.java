package zabra.peer.durable;

import java.io.IOException;
import zabra.storage.Disk;
import zabra.storage.DiskRoom;
import zabra.storage.EpochFiles;
import zabra.storage.ExclusionFile;
import zabra.storage.MembershipFiles;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.ReplacedData;
import zabra.storage.Snapshots;
import zabra.storage.StorageThreads;
import zabra.storage.TxnLog;

/**
 * Connects the parts that write a server's files: the log, the snapshots, the saved copies, the
 * epochs, the stored members, and the owner of their room. It changes no file. {@link Startup} must
 * run before anybody writes.
 */
public final class DataWriters {

    final ServerDisks disks;
    final StartOptions options;
    final StartHost host;
    final ReplacedData replaced;
    final EpochFiles epochs;
    final MembershipFiles memberships;

    /** What a restore allows; see {@link ExclusionFile#restrict}. */
    final RecoveryOptions allowed;

    private final RecoveryOptions required;
    private final Snapshots snapshots;
    private final TxnLog log;

    public DataWriters(
            ServerDisks disks, StartOptions options, StartHost host, StorageThreads threads)
            throws IOException {
        this.disks = disks;
        this.options = options;
        this.host = host;
        snapshots =
                new Snapshots(
                        disks.snapshots(),
                        disks.logs(),
                        options.compression(),
                        options.digests(),
                        threads);
        DiskRoom room = snapshots.room();
        room.reportTo(host::warn, host::snapshotDamaged);
        epochs = new EpochFiles(room.forSmallFiles());
        memberships = new MembershipFiles(room.forSmallFiles());
        replaced = new ReplacedData(snapshots, disks.copies(), host::warn);
        allowed = ExclusionFile.restrict(options.recovery(), disks.snapshots());
        required = options.member().isPresent() ? Repair.ofMember(allowed) : allowed;
        log = new TxnLog(room.forLog(), options.log(), snapshots.logListener(required));
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    public TxnLog log() {
        return log;
    }

    public DurableSteps steps() {
        return new DurableSteps(
                log,
                snapshots,
                replaced,
                epochs,
                memberships,
                recovery(disks.logs()),
                options.digests(),
                host::emptyTree);
    }

    Recovery recovery(Disk logs) {
        Disk states = disks.logs().equals(disks.snapshots()) ? logs : disks.snapshots();
        return new Recovery(states, logs, disks.aboveLogs(), required);
    }
}
