package zabra.peer.durable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BiPredicate;
import zabra.protocol.text.Sizes;
import zabra.storage.ClearedValues;
import zabra.storage.DiskRoom;
import zabra.storage.NoRoomException;
import zabra.storage.RoomUse;
import zabra.storage.SnapshotStream;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Brings a server back whose log has left no room for a snapshot. At its start, the server replaces
 * all its snapshots and logs by one snapshot of the recovered tree. If even that snapshot does not
 * fit, the room comes from {@link ClearedValues}.
 *
 * <p>The end of a member's log may be uncommitted. If a leader lacks that end, the member gets the
 * leader's state in place of a truncation.
 */
public final class FullLog {

    /** For the ends of the snapshot, and for the blocks that a file system keeps back. */
    private static final long SPARE_BYTES = 1 << 20;

    private FullLog() {}

    static boolean isFull(DataWriters files) throws IOException {
        return ClearedValues.exist(files.disks.logs()) || files.snapshots().room().isFilledByLog();
    }

    /** Changes nothing, and warns, if the server cannot make enough room. */
    static void replace(DataWriters files, DataTree tree) throws IOException {
        ServerDisks disks = files.disks;
        try {
            files.snapshots().install(tree.image(), true, _ -> {});
        } catch (NoRoomException e) {
            long bytes = neededBytes(tree);
            boolean cleared =
                    isOneVolume(disks)
                            && ClearedValues.clear(disks.logs(), bytes, overwrittenIn(tree));
            if (!cleared && !ClearedValues.exist(disks.logs())) {
                files.host.warn(
                        disks.logs().describe("")
                                + " is full, and the server can delete its log only after a"
                                + " snapshot. Free "
                                + Sizes.text(bytes)
                                + " in "
                                + disks.snapshots().describe("")
                                + ", or enlarge that volume");
                return;
            }
            files.snapshots().install(tree.image(), true, _ -> {});
        }
        files.host.warn(
                "The transaction log had filled "
                        + disks.logs().describe("")
                        + ". The server has replaced its snapshots and logs by a snapshot of all"
                        + " its data, so zabra undo cannot reach back before this start");
    }

    /** Whether a start would find the room for that snapshot. It changes no file. */
    public static boolean canBeReplaced(ServerDisks disks, DataTree tree) throws IOException {
        long bytes = neededBytes(tree);
        return RoomUse.of(disks.logs(), disks.snapshots(), disks.logs(), 1).currentLogBytes()
                        >= DiskRoom.BYTES_MIN
                && (disks.snapshots().freeBytes() >= bytes
                        || (isOneVolume(disks)
                                && ClearedValues.wouldFree(
                                        disks.logs(), bytes, overwrittenIn(tree))));
    }

    private static boolean isOneVolume(ServerDisks disks) {
        return disks.snapshots().volume().equals(disks.logs().volume());
    }

    private static long neededBytes(DataTree tree) throws IOException {
        return SnapshotStream.write(tree.image(), OutputStream.nullOutputStream()) + SPARE_BYTES;
    }

    private static BiPredicate<String, Long> overwrittenIn(DataTree tree) {
        ZnodeView znode = new ZnodeView();
        return (path, zxid) -> !tree.find(path, znode) || znode.mzxid() > zxid;
    }
}
