package zabra.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.StoredTree;
import zabra.storage.StorageException;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;

/**
 * A server with an id and with znodes of clients never serves the history that emptied servers have
 * begun.
 */
final class SurvivorsKeepTheirId {
    static final String RULE = "a survivor with an id never serves another history";

    private static final int FIXED_ZNODES = new DataTree(MachineOptions.TREE).znodeCount();

    private final Map<Machine, Long> ids = new LinkedHashMap<>();

    /** Call it when the survivors have stopped or paused, and before the other history begins. */
    void remember(List<Machine> survivors) {
        for (Machine survivor : survivors) {
            try {
                DataTree tree = StoredTree.in(survivor.disk(), survivor.logDisk());
                if (EnsembleId.of(tree) != EnsembleId.NONE && tree.znodeCount() > FIXED_ZNODES) {
                    ids.put(survivor, EnsembleId.of(tree));
                }
            } catch (StorageException damaged) {
                // This server cannot read its id either.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void check(RuleCounts counts) {
        ids.forEach((survivor, id) -> {
            counts.checked(RULE);
            if (survivor.isServing() && EnsembleId.of(survivor.tree()) != id) {
                throw new Violation(RULE, survivor.name() + " has given up its id");
            }
        });
    }
}
