package zabra.tools.history;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Paths;

/** The runs of deletes of one accident: the attempts of a command, or the sessions of a loop. */
final class Attempts {
    /** A command that is repeated within this time continues the same accident. */
    static final long REPEAT_MILLIS = 60_000;

    private final Deletes facts;
    private final List<DeleteRun> runs = new ArrayList<>();
    private ChangeRun sum;

    /**
     * The zxid at which the last of the deleted znodes returned; the highest value if one did not.
     */
    private long undoneAt;

    Attempts(Deletes facts, DeleteRun first) {
        this.facts = facts;
        add(first);
    }

    /** The oldest comes first. */
    List<DeleteRun> runs() {
        return runs;
    }

    void add(DeleteRun run) {
        runs.add(run);
        sum = sum == null ? run.changes() : sum.plus(run.changes());
        undoneAt = Math.max(undoneAt, facts.undone().getOrDefault(run.firstZxid(), Long.MAX_VALUE));
    }

    boolean isContinuedBy(DeleteRun run) {
        DeleteRun last = runs.getLast();
        return (run.generation() == last.generation() || !endedBefore(run))
                && run.changes().firstMillis() - last.changes().lastMillis() < REPEAT_MILLIS
                && (run.isSuspect() || run.firstZxid() > last.lastZxid())
                && (run.deleter() == last.deleter()
                        ? !run.deleter().works
                        : run.deleter().isShort() && last.deleter().isShort());
    }

    /**
     * A running application creates some znodes again between two attempts. That ends the accident
     * only if all znodes are back, or if the delete had succeeded and the run deletes in the new
     * subtree.
     */
    private boolean endedBefore(DeleteRun run) {
        boolean succeeded = runs.getLast().lastPath().equals(sum.path());
        return undoneAt < run.firstZxid()
                || (succeeded && Paths.isIn(run.changes().path(), sum.path()));
    }
}
