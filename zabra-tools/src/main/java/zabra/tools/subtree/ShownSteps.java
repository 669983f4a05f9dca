package zabra.tools.subtree;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.LongStream;
import zabra.admin.export.Node;

/**
 * Remembers which znodes a plan creates, overwrites or deletes, and in which revision. It keeps
 * eight bytes for each.
 */
final class ShownSteps {
    private final LongStream.Builder added = LongStream.builder();
    private Plan plan;

    /** Passes steps on to a plan, and remembers them. */
    Step.Visitor record(Plan plan) {
        this.plan = plan;
        return step -> {
            plan.visit(step);
            if (isGuarded(step)) {
                added.add(hash(step));
            }
        };
    }

    /**
     * Passes steps on to a writer, but fails if one would undo a change that the plan has not
     * shown.
     */
    Step.Visitor guard(StepWriter writer) {
        writer.countIn(plan);
        long[] sorted = added.build().sorted().toArray();
        return step -> {
            if (isGuarded(step) && Arrays.binarySearch(sorted, hash(step)) < 0) {
                throw new IOException(
                        "stopped, because "
                                + step.path()
                                + " has changed since the plan was made. Run the command again");
            }
            writer.visit(step);
        };
    }

    private static boolean isGuarded(Step step) {
        return step.action().destroys() || step.action() == Step.Action.CREATE;
    }

    /** New children do not matter: they have their own steps. */
    private static long hash(Step step) {
        if (step.live() == null) {
            return new Node.Revision(0, 0, -1, -1).hash(0, step.path());
        }
        Node.Revision live = step.live().revision();
        return new Node.Revision(live.mzxid(), 0, live.version(), live.aversion())
                .hash(0, step.path());
    }
}
