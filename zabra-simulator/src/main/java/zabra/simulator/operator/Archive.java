package zabra.simulator.operator;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.recovery.LaterWrites;
import zabra.recovery.SourceFacts;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.StoredTree;
import zabra.simulator.world.Dice;
import zabra.storage.Backup;
import zabra.storage.Disk;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/** An archive of {@code zabra backup}, and the trees that it gives. */
final class Archive {
    private final byte[] bytes;
    private final long lastZxid;

    Archive(Disk snapshots, Disk logs) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        lastZxid = Backup.write(snapshots, logs, false, "", out, _ -> {}).lastZxid();
        bytes = out.toByteArray();
    }

    /** The backup of another ensemble, whose epoch is near that of ours or far above. */
    static Archive ofOtherCluster(Dice dice) throws IOException {
        DataTree tree = new DataTree(MachineOptions.TREE);
        long zxid = Zxid.of(dice.between(1, dice.oneIn(2) ? 5 : 5_000), dice.between(1, 100));
        Txn create = new Txn.Create(OpCode.CREATE, "/other", null, Acl.OPEN, false, -1);
        tree.apply(new LoggedTxn(1, 1, zxid, 1, create), TreeListener.NONE);
        SimulatedDisk disk = new SimulatedDisk("other");
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(tree.image());
        return new Archive(disk, disk);
    }

    long lastZxid() {
        return lastZxid;
    }

    void unpack(Disk snapshots, Disk logs) throws IOException {
        Backup.restore(new ByteArrayInputStream(bytes), snapshots, logs);
    }

    /** The zxids of the moments that it covers, in order. */
    List<Long> moments() throws IOException {
        return replay(lastZxid).moments();
    }

    DataTree treeAt(long zxid) throws IOException {
        return replay(zxid).tree();
    }

    OptionalLong timeOf(long zxid) throws IOException {
        SimulatedDisk disk = new SimulatedDisk("unpacked");
        unpack(disk, disk);
        return LaterWrites.timeIn(new StoredHistory(disk, disk), zxid);
    }

    SourceFacts facts(DataTree tree) {
        return new SourceFacts(tree.lastZxid(), tree.digest(), Zxid.epoch(lastZxid));
    }

    private StoredTree replay(long zxid) throws IOException {
        SimulatedDisk disk = new SimulatedDisk("unpacked");
        unpack(disk, disk);
        return StoredTree.until(zxid, disk, disk);
    }
}
