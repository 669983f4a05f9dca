package zabra.simulator;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import zabra.bench.canary.Guarantee;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.simulator.machine.Tampering;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/** The net is tested: what must be found where a server's state is not what its history says. */
class PlantedStateBugsTest {
    @Test
    void anEphemeralThatOutlivesItsSessionIsFound() {
        IdentityHashMap<DataTree, Map<Long, List<String>>> before = new IdentityHashMap<>();
        Tampering keeping =
                new Tampering() {
                    @Override
                    public void applied(DataTree tree) {
                        Map<Long, List<String>> owned = new TreeMap<>();
                        tree.ephemeralOwners()
                                .forEach(session -> owned.put(session, tree.ephemerals(session)));
                        Map<Long, List<String>> had = before.put(tree, owned);
                        if (had != null) {
                            had.keySet().removeAll(tree.sessions().keySet());
                            had.forEach((session, paths) ->
                                    createAgain(tree, session, paths.getFirst()));
                        }
                    }
                };
        new BugSearch(keeping, 1, 10)
                .by("ephemerals end with their session")
                .byTheCanary(Guarantee.EPHEMERAL_ENDS);
    }

    private static void createAgain(DataTree tree, long session, String path) {
        tree.apply(
                new LoggedTxn(
                        session,
                        0,
                        tree.lastZxid(),
                        0,
                        new Txn.Create(
                                OpCode.CREATE, path, Slice.of(new byte[0]), Acl.OPEN, true, -1)),
                TreeListener.NONE);
    }
}
