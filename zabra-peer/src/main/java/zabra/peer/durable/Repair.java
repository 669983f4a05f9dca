package zabra.peer.durable;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Abstention;
import zabra.storage.DamagedData;
import zabra.storage.Disk;
import zabra.storage.Recovery;
import zabra.storage.StorageException;

/**
 * Decides whether a member whose recovery has failed starts without data, to copy a leader's state.
 */
public final class Repair {
    /** What such a member starts with. It does not vote. */
    public static final Recovery.Recovered NO_DATA = new Recovery.Recovered(-1, -1, 0);

    private Repair() {}

    /** The others must be able to elect a leader without this member. */
    public static boolean isPossible(
            StorageException failure, Disk snapshots, Membership members, long sid)
            throws IOException {
        Set<Long> others = new TreeSet<>(members.voters());
        others.remove(sid);
        return members.quorums().containsQuorum(others)
                && DamagedData.isReplaceable(failure, snapshots);
    }

    /** Why the member does not vote after this failure. */
    public static Abstention abstention(StorageException failure) {
        return failure.kind() == StorageException.Kind.WITHOUT_LOG
                ? Abstention.WITHOUT_LOG
                : Abstention.DAMAGED;
    }
}
