package zabra.tools.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.storage.StoredHistory;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/**
 * Writes a data directory as a server would. Each transaction creates one znode, a second after the
 * last.
 */
public final class ScriptedServer {
    private final DataTree tree = new DataTree(PastTree.OPTIONS);
    private final FileSystemDisk disk;
    private long time;

    public ScriptedServer(Path data, long startMillis) throws IOException {
        disk = new FileSystemDisk(data.resolve("version-2"), true);
        time = startMillis;
        snapshot();
    }

    public StoredHistory files() {
        return new StoredHistory(disk, disk);
    }

    public Path file(String name) {
        return disk.directory().resolve(name);
    }

    public void snapshot() throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(tree.image());
    }

    /** Lets time pass before the next transaction. */
    public void sleep(long millis) {
        time += millis;
    }

    /** Applies transactions, and writes them into a new log file. */
    public void commit(long first, long last) throws IOException {
        log(first, last, tree, null);
    }

    /** The same for one transaction with data. */
    public void commit(long zxid, byte[] data) throws IOException {
        log(zxid, zxid, tree, Slice.of(data));
    }

    /** Applies any transaction, and writes it into a new log file. */
    void apply(long zxid, Txn txn) throws IOException {
        try (TxnLog log = newLog()) {
            append(log, zxid, tree, txn);
        }
    }

    /** Logs transactions that are never applied. Their digests are wrong. */
    public void propose(long first, long last) throws IOException {
        log(first, last, new DataTree(PastTree.OPTIONS), null);
    }

    private void log(long first, long last, DataTree target, Slice data) throws IOException {
        try (TxnLog log = newLog()) {
            for (long zxid = first; zxid <= last; zxid++) {

                Txn create =
                        new Txn.Create(
                                OpCode.CREATE,
                                "/" + Long.toHexString(zxid),
                                data,
                                Acl.OPEN,
                                false,
                                -1);
                append(log, zxid, target, create);
            }
        }
    }

    private TxnLog newLog() throws IOException {
        return new TxnLog(disk, new TxnLogOptions(4096, 0, false));
    }

    private void append(TxnLog log, long zxid, DataTree target, Txn txn) throws IOException {
        time += 1000;
        target.apply(new LoggedTxn(1, 0, zxid, time, txn), TreeListener.NONE);
        JuteWriter out = new JuteWriter();
        new LoggedTxn(1, 0, zxid, time, txn, true, target.digest()).write(out);
        log.append(zxid, Slice.of(out.toByteArray()));
        log.sync();
    }

    public static PastTree<DataTree> treeAt(Path place, String moment) throws IOException {
        try (Source source = Source.open(place.toString(), null, null)) {
            return source.treeAt(
                    Moment.parse(moment, Instant.EPOCH.plusSeconds(3600).atZone(ZoneOffset.UTC)),
                    new Replay(false, _ -> {}, _ -> {}));
        }
    }

    public static boolean verifies(Path place) throws IOException {
        try (Source source = Source.open(place.toString(), null, null)) {
            return Verification.of(source, _ -> {}).stream().allMatch(Verification::isGood);
        }
    }

    /** A search for all changes. */
    public static LogSearch search(Source source, List<String> paths, List<String> warnings) {
        return new LogSearch(
                source,
                new LogFilter(
                        _ -> true, new Moment(Moment.Kind.ZXID, 0), Moment.END, Set.of(), Set.of()),
                change -> paths.add(change.path()),
                warnings::add,
                _ -> {});
    }

    public static void damage(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }
}
