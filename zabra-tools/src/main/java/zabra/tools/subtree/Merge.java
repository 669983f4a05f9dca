package zabra.tools.subtree;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * Brings a subtree into a running ensemble: first the plan, then the writes. After a failure, a new
 * merge continues the work.
 */
public interface Merge {
    /**
     * Compares the source with the ensemble, and changes nothing.
     *
     * @throws RefusedPlanException for example if the server would refuse a write
     */
    void plan(Plan plan) throws IOException, InterruptedException;

    void apply(Consumer<String> warnings) throws IOException, InterruptedException;
}
