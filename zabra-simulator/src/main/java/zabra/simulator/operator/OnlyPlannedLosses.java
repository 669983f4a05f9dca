package zabra.simulator.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;

/**
 * An acknowledged write disappears only if a plan has said so. Each write creates one znode, so a
 * set of names stands for a tree.
 *
 * <p>A new leader must have the tree that the last leader had, or a whole tree that a command can
 * bring: a restored one, or one from before a restore. Each write that is missing then must have
 * been on a server on which a command has discarded it.
 */
final class OnlyPlannedLosses {
    private static final String RULE = "an acknowledged write disappears only if a plan says so";

    private final RuleCounts counts;

    private final Set<String> acknowledged = new TreeSet<>();
    private final Set<String> discarded = new TreeSet<>();
    private final List<Set<String>> possibleTrees = new ArrayList<>();
    private Set<String> current = new TreeSet<>();

    OnlyPlannedLosses(RuleCounts counts) {
        this.counts = counts;
    }

    void acknowledged(String write) {
        acknowledged.add(write);
        current.add(write);
    }

    /** A command has replaced the files of one server, or the server has lost its disk. */
    void discarded(Set<String> before, Set<String> after) {
        discarded.addAll(without(before, after));
    }

    /** The ensemble may serve this tree from now on. */
    void restored(Set<String> tree) {
        possibleTrees.add(tree);
    }

    /**
     * After the mode exact, the newer data of a server that was left out survives if its epoch is
     * far from that of the restored server. So any part of these writes may be there later.
     */
    void mayLose(Set<String> before, Set<String> after) {
        acknowledged.removeAll(without(before, after));
    }

    /** Whether two trees have the same acknowledged writes. */
    boolean areSame(Set<String> one, Set<String> other) {
        return acknowledged.stream().allMatch(each -> one.contains(each) == other.contains(each));
    }

    /** A server has begun to lead with this tree. */
    void served(String leader, Set<String> tree) {
        counts.checked(RULE);
        if (areSame(tree, current)) {
            return;
        }
        Set<String> missing = without(current, tree);
        missing.retainAll(acknowledged);
        Set<String> unplanned = without(missing, discarded);
        if (!unplanned.isEmpty()) {
            throw new Violation(RULE, leader + " lacks " + unplanned + ", which no plan has named");
        }
        if (possibleTrees.stream().noneMatch(each -> areSame(each, tree))) {
            throw new Violation(RULE, leader + " has only a part of a tree: " + tree);
        }
        possibleTrees.add(current);
        current = new TreeSet<>(tree);
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(some);
        return rest;
    }
}
