package zabra.simulator.check;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.tree.DataTree;

/**
 * After other servers have lost their disks, a surviving disk still has what it had committed: its
 * data, or a copy that the server saved, is that state or follows from it.
 *
 * <p>There may be several histories with the same zxids then. So this check names a state by its
 * digest, and notes from which state each leader made it.
 */
public final class LastCopyStays {
    private static final String RULE = "the last copy stays";

    private final RuleCounts counts;
    private final Map<Long, Set<Long>> successors = new LinkedHashMap<>();
    private final Map<String, Long> lastProposed = new LinkedHashMap<>();

    LastCopyStays(RuleCounts counts) {
        this.counts = counts;
    }

    /** A leader proposes a transaction. Its tree has all transactions of earlier epochs. */
    public void proposed(String leader, LoggedTxn txn, DataTree tree) {
        if (Zxid.counter(txn.zxid()) == 1) {
            lastProposed.put(leader, tree.digest());
        }
        if (txn.hasDigest()) {
            successors
                    .computeIfAbsent(lastProposed.put(leader, txn.digest()), _ -> new TreeSet<>())
                    .add(txn.digest());
        }
    }

    /**
     * @param committed the last committed transaction that the disk had when the others were lost
     * @param readable the digests of the states that can be read from the disk now
     */
    public void check(String server, LoggedTxn committed, List<Long> readable) {
        counts.checked(RULE);
        Set<Long> seen = new TreeSet<>();
        ArrayDeque<Long> open = new ArrayDeque<>(List.of(committed.digest()));
        while (!open.isEmpty()) {
            long digest = open.remove();
            if (readable.contains(digest)) {
                return;
            }
            if (seen.add(digest)) {
                open.addAll(successors.getOrDefault(digest, Collections.emptySortedSet()));
            }
        }
        throw new Violation(
                RULE,
                server + " had committed " + Zxid.toString(committed.zxid()) + ", and has lost it");
    }
}
