package zabra.tree.prepare;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.txn.Txn;
import zabra.tree.acl.AclChecks;
import zabra.tree.acl.Acls;

/**
 * ClickHouse Keeper's recursive remove. It becomes ordinary deletes, children first. All removes of
 * a request share limits on memory, log bytes and work. Beyond them the answer is NOTEMPTY, as
 * beyond the client's own limit.
 */
final class RecursiveRemoval {
    /** About 10,000 znodes. */
    private static final long HEAP_BYTES_MAX = 4 << 20;

    /** Pending changes that may be looked at. */
    private static final long STEPS_MAX = 2_000_000;

    /** A look into the tree costs more. */
    private static final int STEPS_PER_CHILD = 50;

    /** A delete in a logged multi, without its path. */
    private static final int DELETE_BYTES = 12;

    private final PendingTree tree;
    private final Acls acls;
    private final AclChecks checks = new AclChecks();
    private final List<Id> identities;
    private long heapBytesLeft = HEAP_BYTES_MAX;
    private long stepsLeft = STEPS_MAX;
    private long logBytesLeft;

    RecursiveRemoval(PendingTree tree, Acls acls, List<Id> identities, int logBytesMax) {
        this.tree = tree;
        this.acls = acls;
        this.identities = identities;
        this.logBytesLeft = logBytesMax;
    }

    /**
     * Returns a multi of deletes, a check if there is nothing to delete, or a failure. The path is
     * valid.
     */
    Txn remove(String path, long znodesMax) {
        if (path.equals(Paths.ROOT) || Paths.isIn(path, "/zookeeper")) {
            return Failures.of(ErrorCode.BADARGUMENTS);
        }
        if (tree.exists(Paths.parent(path)) && !mayDelete(Paths.parent(path))) {
            return Failures.of(ErrorCode.NOAUTH);
        }
        if (!tree.exists(path)) {
            return KeeperWrites.noChange(path);
        }
        NavigableSet<String> subtree = new TreeSet<>();
        if (!collect(path, subtree)) {
            return Failures.of(ErrorCode.NOTEMPTY);
        }
        if (!subtree.stream().allMatch(this::mayDelete)) {
            return Failures.of(ErrorCode.NOAUTH);
        }
        if (subtree.size() > znodesMax) {
            return Failures.of(ErrorCode.NOTEMPTY);
        }
        List<Txn> deletes = new ArrayList<>();
        for (String each : subtree.descendingSet()) {
            tree.delete(tree.find(Paths.parent(each)), tree.find(each));
            deletes.add(new Txn.Delete(OpCode.DELETE, each));
        }
        return new Txn.Multi(deletes);
    }

    private boolean mayDelete(String path) {
        return checks.allows(acls, tree.find(path).acl, Acl.DELETE, identities);
    }

    /** Returns false if a limit is exceeded. */
    private boolean collect(String top, NavigableSet<String> subtree) {
        long expected = 1;
        add(top, subtree);
        // A child sorts behind its parent, so this loop reaches what it adds.
        for (String next = top; next != null; next = subtree.higher(next)) {
            String parent = next;
            expected += tree.find(parent).childCount;
            stepsLeft -= (long) STEPS_PER_CHILD * tree.appliedChildCount(parent);
            if (!hasRoom()) {
                return false;
            }
            tree.forEachAppliedChild(
                    parent,
                    name -> {
                        if (hasRoom()) {
                            addChild(Paths.child(parent, name), subtree);
                        }
                    });
        }
        if (subtree.size() < expected) {
            // The others were created by transactions that are not applied yet.
            TouchQueue changes = tree.changes();
            for (int i = 0; i < changes.size() && hasRoom(); i++) {
                stepsLeft--;
                if (changes.get(i).exists && Paths.isIn(changes.get(i).path, top)) {
                    add(changes.get(i).path, subtree);
                }
            }
        }
        return hasRoom();
    }

    private void addChild(String path, Set<String> subtree) {
        stepsLeft -= path.length() / STEPS_PER_CHILD;
        if (!tree.isDeleted(path)) {
            add(path, subtree);
        }
    }

    private void add(String path, Set<String> subtree) {
        if (subtree.add(path)) {
            heapBytesLeft -= PendingTree.heapBytes(path);
            logBytesLeft -= DELETE_BYTES + JuteWriter.utf8Length(path);
        }
    }

    private boolean hasRoom() {
        return heapBytesLeft >= 0 && stepsLeft >= 0 && logBytesLeft >= 0;
    }
}
