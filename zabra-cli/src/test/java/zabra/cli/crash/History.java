package zabra.cli.crash;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.config.DataDirs;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/** Writes the snapshots and logs of a server in epoch 1. Each transaction creates a znode. */
final class History {
    /** The data makes a file longer than a sector, so that a power cut can tear it. */
    private static final Slice DATA =
            Slice.of("data ".repeat(60).getBytes(StandardCharsets.US_ASCII));

    private final DataTree tree = new DataTree(PastTree.OPTIONS);
    private final Disk snapshots;
    private final Disk logs;
    private long zxid = Zxid.of(1, 0);
    private long timeMillis;

    History(DataDirs dirs) throws IOException {
        snapshots = new FileSystemDisk(dirs.snapshotFiles(), true);
        logs = new FileSystemDisk(dirs.logFiles(), true);
        snapshot();
    }

    static History in(String directory) throws IOException {
        return new History(new DataDirs(Path.of(directory), Path.of(directory), true));
    }

    DataTree tree() {
        return tree;
    }

    /** The time of the next transactions. */
    History at(long millis) {
        timeMillis = millis;
        return this;
    }

    History snapshot() throws IOException {
        new Snapshots(snapshots, logs, Snapshots.Compression.NONE).write(tree.image());
        return this;
    }

    /** Writes transactions into a new log file. */
    History commit(int count) throws IOException {
        try (TxnLog log = new TxnLog(logs, new TxnLogOptions(0, 0, true))) {
            for (int i = 0; i < count; i++) {
                zxid++;
                timeMillis++;
                Txn create = new Txn.Create(OpCode.CREATE, "/" + zxid, DATA, Acl.OPEN, false, -1);
                tree.apply(new LoggedTxn(1, 0, zxid, timeMillis, create), TreeListener.NONE);
                JuteWriter out = new JuteWriter();
                new LoggedTxn(1, 0, zxid, timeMillis, create, true, tree.digest()).write(out);
                log.append(zxid, Slice.of(out.toByteArray()));
            }
            log.sync();
        }
        return this;
    }

    static String text(DataTree tree) {
        return "zxid %x, %d znodes, digest %x"
                .formatted(tree.lastZxid(), tree.znodeCount(), tree.digest());
    }

    /** The tree that {@code zabra restore --from} gets from a place. */
    static String read(Object place, Moment moment) throws IOException {
        try (Source source = Source.open(place.toString(), null, Path.of("/"))) {
            return text(source.treeAt(moment, new Replay(false, _ -> {}, _ -> {})).tree());
        }
    }
}
