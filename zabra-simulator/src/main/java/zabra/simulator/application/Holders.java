package zabra.simulator.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.client.recipes.Grant;
import zabra.protocol.Paths;
import zabra.simulator.check.History;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;

/** Checks the grants of all applications against each other and against the history. */
final class Holders {
    private static final String TOLD = "a holder is told before its znode goes";
    private static final String ENDS = "a grant ends before its znode";
    private static final String FENCING = "fencing numbers grow";
    private static final String ONE_HOLDER = "a lock has one holder";
    private static final String PERMITS = "a semaphore has no more holders than permits";

    private final RuleCounts counts;

    private record Holder(Application owner, String znode, boolean shared, Grant grant) {
        String lock() {
            return Paths.parent(znode);
        }

        @Override
        public String toString() {
            return owner + " with " + znode;
        }
    }

    private final History history;

    /** Those that have neither released their grant nor been told of its loss. */
    private final List<Holder> holders = new ArrayList<>();

    private final Map<String, Long> lastNumber = new TreeMap<>();
    private final Map<String, Long> lastExclusiveNumber = new TreeMap<>();
    private int checkedSize;

    Holders(History history, RuleCounts counts) {
        this.counts = counts;
        this.history = history;
    }

    void add(Application owner, boolean shared, Grant grant) {
        Holder next = new Holder(owner, grant.guard().path(), shared, grant);
        if (next.lock().equals(Application.LEASES)) {
            checkPermits(next);
        } else {
            checkExclusion(next);
        }
        holders.add(next);
        check(next);
    }

    private void checkPermits(Holder next) {
        List<Holder> others =
                holders.stream()
                        .filter(other -> other.lock().equals(next.lock()) && other.grant().isHeld())
                        .toList();
        counts.checked(PERMITS);
        if (others.size() >= Application.PERMITS) {
            throw new Violation(PERMITS, others + " and " + next);
        }
    }

    private void checkExclusion(Holder next) {
        boolean shared = next.shared();
        Grant grant = next.grant();
        counts.checked(ONE_HOLDER);
        for (Holder other : holders) {
            if (other.lock().equals(next.lock())
                    && !(shared && other.shared())
                    && other.grant().isHeld()) {
                throw new Violation(ONE_HOLDER, other + " and " + next);
            }
        }
        counts.checked(FENCING);
        long before = (shared ? lastExclusiveNumber : lastNumber).getOrDefault(next.lock(), 0L);
        if (grant.fencingNumber() <= before) {
            throw new Violation(FENCING, next + " after " + before);
        }
        lastNumber.merge(next.lock(), grant.fencingNumber(), Math::max);
        if (!shared) {
            lastExclusiveNumber.put(next.lock(), grant.fencingNumber());
        }
    }

    void remove(Grant grant) {
        holders.removeIf(holder -> holder.grant().equals(grant));
    }

    /** Runs after each event of the simulation. */
    void check() {
        if (history.size() != checkedSize) {
            checkedSize = history.size();
            holders.forEach(this::check);
        }
    }

    /** Another client can get the lock as soon as any server has deleted its znode. */
    private void check(Holder holder) {
        counts.checked(ENDS);
        if (history.model().at(holder.znode(), history.last()).exists()) {
            counts.checked(TOLD);
            return;
        }
        if (holder.grant().isHeld()) {
            throw new Violation(ENDS, holder.toString());
        }
        if (counts.checkUnless(!holder.owner().isRunning(), TOLD)) {
            throw new Violation(TOLD, holder.toString());
        }
    }
}
