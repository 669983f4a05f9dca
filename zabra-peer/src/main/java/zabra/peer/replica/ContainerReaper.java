package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.ObjLongConsumer;
import zabra.protocol.EphemeralOwner;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Finds containers that lost their last child, and expired TTL znodes, and has them deleted as fast
 * as the options and the commits allow. The delete is checked again when it is prepared, so a znode
 * that was used or created again in the meantime stays.
 *
 * <p>A check examines one slice of znodes in each turn, so that no write waits for the whole check.
 * Replica thread.
 */
final class ContainerReaper {
    /** Less than a millisecond of work. */
    static final int SLICE_ZNODES = 256;

    private record Candidate(String path, long mzxid) {}

    private enum Search {
        CONTAINERS,
        TTL_ZNODES,
        NONE
    }

    private final DataTree tree;
    private final long checkMillis;
    private final double perMilli;
    private final long neverUsedMillis;
    private final ArrayDeque<Candidate> candidates = new ArrayDeque<>();
    private final ZnodeView view = new ZnodeView();
    private Search search = Search.NONE;

    /** The search continues after this path. */
    private String examined = "";

    private long nextCheckMillis;
    private long lastRunMillis;
    private double allowance;

    ContainerReaper(DataTree tree, ReplicaOptions.Containers options, long nowMillis) {
        this.tree = tree;
        this.checkMillis = options.checkMillis();
        this.perMilli = Math.max(1, options.maxPerMinute()) / 60_000.0;
        this.neverUsedMillis = options.maxNeverUsedMillis();
        this.nextCheckMillis = nowMillis + checkMillis;
        this.lastRunMillis = nowMillis;
    }

    /** The time at which {@link #run} has something to do, on the monotonic clock. */
    long nextMillis() {
        return candidates.isEmpty() && !isSearching() ? nextCheckMillis : lastRunMillis + 1;
    }

    /** Whether the next turn should follow at once. */
    boolean isSearching() {
        return search != Search.NONE;
    }

    /**
     * @param room how many deletes may begin now
     * @param delete gets the path and the mzxid of each znode
     */
    void run(long nowMillis, long wallMillis, int room, ObjLongConsumer<String> delete) {
        if (nowMillis >= nextCheckMillis) {
            nextCheckMillis = nowMillis + checkMillis;
            if (candidates.isEmpty() && !isSearching()) {
                begin(Search.CONTAINERS);
                allowance = 1;
            }
        }
        if (search == Search.CONTAINERS) {
            examine(tree.containersAfter(examined, SLICE_ZNODES), wallMillis, Search.TTL_ZNODES);
        }
        if (search == Search.TTL_ZNODES) {
            examine(tree.ttlNodesAfter(examined, SLICE_ZNODES), wallMillis, Search.NONE);
        }
        if (!candidates.isEmpty()) {
            allowance = Math.min(1000, allowance + (nowMillis - lastRunMillis) * perMilli);
            for (int i = 0; i < room && allowance >= 1 && !candidates.isEmpty(); i++) {
                allowance--;
                Candidate next = candidates.remove();
                delete.accept(next.path(), next.mzxid());
            }
        }
        lastRunMillis = nowMillis;
    }

    /** This server may not delete anything now. It starts again when it may. */
    void pass(long nowMillis) {
        candidates.clear();
        begin(Search.NONE);
        if (nowMillis >= nextCheckMillis) {
            nextCheckMillis = nowMillis + checkMillis;
        }
        lastRunMillis = nowMillis;
    }

    private void begin(Search next) {
        search = next;
        examined = "";
    }

    /**
     * @param next the search that begins if this slice is the last one
     */
    private void examine(List<String> slice, long wallMillis, Search next) {
        for (String path : slice) {
            if (tree.find(path, view) && view.childCount() == 0 && isOver(wallMillis)) {
                candidates.add(new Candidate(path, view.mzxid()));
            }
        }
        if (slice.size() < SLICE_ZNODES) {
            begin(next);
        } else {
            examined = slice.getLast();
        }
    }

    /** Whether the znode in {@link #view}, which has no children, may be deleted. */
    private boolean isOver(long wallMillis) {
        long ageMillis = wallMillis - view.mtime();
        if (search == Search.TTL_ZNODES) {
            return ageMillis > EphemeralOwner.ttlMillis(view.ephemeralOwner());
        }
        return view.storedCversion() > 0 || (neverUsedMillis > 0 && ageMillis > neverUsedMillis);
    }
}
