package zabra.peer.durable;

import java.util.IdentityHashMap;
import java.util.function.UnaryOperator;
import zabra.storage.Disk;

/**
 * The directories of one server. Two of them are the same object if they are one directory.
 *
 * @param snapshots has the snapshots, the epochs and the stored members
 * @param logs has the transaction log
 * @param copies has the saved copies
 * @param aboveLogs is where an operator puts the file {@code initialize}
 */
public record ServerDisks(Disk snapshots, Disk logs, Disk copies, Disk aboveLogs) {

    /** For a server without directories above these two. */
    public ServerDisks(Disk snapshots, Disk logs) {
        this(snapshots, logs, snapshots, logs);
    }

    /** Wraps each directory once. */
    public ServerDisks map(UnaryOperator<Disk> wrap) {
        IdentityHashMap<Disk, Disk> wrapped = new IdentityHashMap<>();
        return new ServerDisks(
                wrapped.computeIfAbsent(snapshots, wrap),
                wrapped.computeIfAbsent(logs, wrap),
                wrapped.computeIfAbsent(copies, wrap),
                wrapped.computeIfAbsent(aboveLogs, wrap));
    }
}
