package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.ObjLongConsumer;
import zabra.protocol.EphemeralOwner;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Finds containers that lost their last child, and expired TTL znodes, and has them deleted at a
 * limited rate. The delete is checked again when it is prepared, so a znode that was used or
 * created again in the meantime stays. Replica thread.
 */
final class ContainerReaper {
    private record Candidate(String path, long mzxid) {}

    private final DataTree tree;
    private final long checkMillis;
    private final double perMilli;
    private final long neverUsedMillis;
    private final ArrayDeque<Candidate> candidates = new ArrayDeque<>();
    private final ZnodeView view = new ZnodeView();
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
        return candidates.isEmpty() ? nextCheckMillis : lastRunMillis + 1;
    }

    /**
     * @param delete gets the path and the mzxid of each znode
     */
    void run(long nowMillis, long wallMillis, ObjLongConsumer<String> delete) {
        if (nowMillis >= nextCheckMillis) {
            nextCheckMillis = nowMillis + checkMillis;
            if (candidates.isEmpty()) {
                collect(wallMillis);
                allowance = 1;
            }
        }
        if (!candidates.isEmpty()) {
            allowance = Math.min(1000, allowance + (nowMillis - lastRunMillis) * perMilli);
            while (allowance >= 1 && !candidates.isEmpty()) {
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
        if (nowMillis >= nextCheckMillis) {
            nextCheckMillis = nowMillis + checkMillis;
        }
        lastRunMillis = nowMillis;
    }

    private void collect(long wallMillis) {
        List<String> containers = tree.containers();
        for (String path : containers) {
            if (tree.find(path, view) && view.childCount() == 0) {
                boolean used = view.storedCversion() > 0;
                if (used || (neverUsedMillis > 0 && wallMillis - view.mtime() > neverUsedMillis)) {
                    candidates.add(new Candidate(path, view.mzxid()));
                }
            }
        }
        for (String path : tree.ttlNodes()) {
            if (tree.find(path, view)
                    && view.childCount() == 0
                    && wallMillis - view.mtime()
                            > EphemeralOwner.ttlMillis(view.ephemeralOwner())) {
                candidates.add(new Candidate(path, view.mzxid()));
            }
        }
    }
}
