package zabra.peer.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.PastDigest;
import zabra.storage.Disk;
import zabra.storage.DurableFiles;
import zabra.storage.HistoryLocator;
import zabra.storage.HistoryRange;
import zabra.storage.PastDigests;
import zabra.storage.SnapshotStream;
import zabra.storage.Snapshots;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;

/** Reads history from the log files, and makes trees of received states. */
public final class DiskSyncStorage implements SyncStorage {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSyncStorage.class);
    private static final String PROBE = "probe";

    private final Disk snapshots;
    private final Disk logs;
    private final Snapshots files;
    private final HistoryLocator locator;
    private final LongSupplier durable;
    private final Supplier<DataTree> trees;
    private final int znodeBytesMax;
    private volatile Runnable damaged = () -> {};

    /**
     * @param files of the same disks; files that are being read must not be purged
     * @param snapshotSizeFactor as in {@link HistoryLocator}
     * @param stateBytes the same; any thread
     * @param durable the last transaction on disk; any thread
     * @param trees makes empty trees for received states; any thread
     * @param znodeBytesMax the largest znode that a received state may have
     */
    public DiskSyncStorage(
            Disk snapshots,
            Disk logs,
            Snapshots files,
            double snapshotSizeFactor,
            LongSupplier stateBytes,
            LongSupplier durable,
            Supplier<DataTree> trees,
            int znodeBytesMax) {
        this.snapshots = snapshots;
        this.logs = logs;
        this.files = files;
        this.locator = new HistoryLocator(snapshots, logs, snapshotSizeFactor, stateBytes);
        this.durable = durable;
        this.trees = trees;
        this.znodeBytesMax = znodeBytesMax;
    }

    @Override
    public History history(long after, long upTo) throws IOException {
        Snapshots.Hold hold = files.hold(after);
        try {
            return new LoggedHistory(new HistoryRange(snapshots, logs, after, upTo), hold);
        } catch (IOException | RuntimeException | Error e) {
            hold.close();
            throw e;
        }
    }

    @Override
    public long locate(long zxid) throws IOException {
        return locator.locate(zxid, durable.getAsLong(), this::reportDamage);
    }

    @Override
    public PastDigest digestAt(long zxid) throws IOException {
        StoredHistory all = new StoredHistory(snapshots, logs).withOlderSeries();
        return PastDigests.read(all.snapshotDisk(), all.logDisk(), zxid);
    }

    private void reportDamage(String damage) {
        LOG.warn(
                "The transaction log is damaged, so a learner gets a snapshot instead. Check the"
                        + " disk. {}",
                damage);
        damaged.run();
    }

    /** Sets what runs when the search for a learner's history meets a damaged log. */
    public void whenDamaged(Runnable action) {
        damaged = action;
    }

    @Override
    public void probe() throws IOException {
        DurableFiles.probe(files.room().forSmallFiles(), PROBE);
    }

    @Override
    public void writeState(StateImage image, OutputStream out) throws IOException {
        SnapshotStream.write(image, out);
    }

    @Override
    public ReceivedState readState(long zxid, InputStream in, Executor writer) throws IOException {
        DataTree tree = trees.get();
        long length =
                files.receive(zxid, in, tree, tree.load(zxid), znodeBytesMax, writer, LOG::debug);
        return new ReceivedState(tree, length);
    }

    private record LoggedHistory(HistoryRange range, Snapshots.Hold hold) implements History {
        @Override
        public boolean next() throws IOException {
            return range.next();
        }

        @Override
        public long zxid() {
            return range.zxid();
        }

        @Override
        public byte[] txn() {
            return Arrays.copyOfRange(
                    range.array(), range.offset(), range.offset() + range.length());
        }

        @Override
        public void close() throws IOException {
            try (hold) {
                range.close();
            }
        }
    }
}
