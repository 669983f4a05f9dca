package zabra.tools.recovery;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.SnapshotReader;
import zabra.storage.Snapshots;
import zabra.tools.history.PastTree;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/**
 * A past tree without its sessions, under a zxid above all old ones. Servers with this state tell
 * old clients that their sessions have expired.
 *
 * @param sessions how many sessions were closed
 * @param ephemerals how many znodes ended with them
 */
public record NewStart(PastTree<DataTree> past, long zxid, int sessions, int ephemerals) {
    static final long EPOCH_STEP = 1000;
    private static final long EPOCH_MAX = 1L << 30;
    private static final Instant CLOCK_START = Instant.parse("2026-01-01T00:00:00Z");

    /**
     * Leaves room for elections that the files do not show. Servers whose files differ by a few
     * epochs nearly always get the same result.
     */
    public static long epochAfter(long epoch) {
        return (epoch / EPOCH_STEP + 2) * EPOCH_STEP;
    }

    /**
     * Counts ten seconds as one epoch. So it is above the epochs of an earlier plan, and of the
     * elections after that, even if no file shows them.
     */
    static long epochAt(Instant now) {
        return Duration.between(CLOCK_START, now).toSeconds() / 10;
    }

    /** Changes the tree. The same tree and epoch give the same result on every server. */
    static NewStart of(PastTree<DataTree> past, long epoch) throws IOException {
        if (past.point().zxid() == 0) {
            throw new IOException(past.source() + " holds an empty database at that moment");
        }
        if (epoch > EPOCH_MAX) {
            throw new IOException("the epoch must be at most " + EPOCH_MAX);
        }
        DataTree tree = past.tree();
        // Servers compare only zxids. So different trees must not get the same one.
        long hash = (past.point().zxid() * 31 + tree.digest()) * 0x9E3779B97F4A7C15L;
        long zxid = Zxid.of(epoch, 1 + (hash >>> 36));
        NewStart start = new NewStart(past, zxid, tree.sessions().size(), tree.ephemeralCount());
        Set<Long> owners = new TreeSet<>(tree.sessions().keySet());
        tree.forEachEphemeralOwner((owner, _) -> owners.add(owner));
        for (long owner : owners) {
            tree.apply(
                    new LoggedTxn(owner, 0, zxid, 0, new Txn.CloseSession(null)),
                    TreeListener.NONE);
        }
        // This sets the zxid if there was no session.
        tree.apply(new LoggedTxn(0, 0, zxid, 0, Txn.Failed.of(ErrorCode.OK)), TreeListener.NONE);
        tree.forgetEnsemble();
        return start;
    }

    /** Writes the state of a member into empty directories, and reads it back. */
    void write(Disk snapshots, Disk logs) throws IOException {
        writeSnapshot(snapshots, logs);
        new EpochFiles(snapshots).load(zxid);
    }

    /** The same without the epoch files, which mark a directory as that of a member. */
    void writeSnapshot(Disk snapshots, Disk logs) throws IOException {
        Snapshots files = new Snapshots(snapshots, logs, Snapshots.Compression.NONE);
        files.write(past.tree().image());
        SnapshotReader.read(snapshots, files.fileName(zxid), new EmptyVisitor());
    }

    /** A hash of the moment and the tree, for {@code --tree}. */
    public String treeHash() {
        return Long.toHexString(Zxid.counter(zxid));
    }

    public String text() {
        return "Znodes: "
                + past.tree().znodeCount()
                + ". Sessions that expire: "
                + sessions
                + ". Ephemerals that end with them: "
                + ephemerals
                + ". New zxid: "
                + Zxid.toString(zxid)
                + ".";
    }

    public JsonObject json() {
        return new JsonObject()
                .put("moment", past.point().json())
                .put("source", past.source())
                .put("verified", past.verified())
                .put("lastZxid", Zxid.toString(zxid))
                .put("epoch", Zxid.epoch(zxid))
                .put("tree", treeHash())
                .put("znodes", past.tree().znodeCount())
                .put("sessions", sessions)
                .put("ephemerals", ephemerals);
    }
}
