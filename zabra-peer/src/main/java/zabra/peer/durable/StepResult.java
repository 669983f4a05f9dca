package zabra.peer.durable;

import zabra.tree.DataTree;

/**
 * The result of a {@link DurableStep}. If a disk fails there is no result, because the process
 * ends.
 *
 * @param done false only for a {@link DurableStep.Truncate} that changed nothing
 * @param reloaded the tree that was loaded again after a truncation, if asked for; else null
 */
public record StepResult(boolean done, DataTree reloaded) {
    static final StepResult DONE = new StepResult(true, null);
    static final StepResult REFUSED = new StepResult(false, null);
}
