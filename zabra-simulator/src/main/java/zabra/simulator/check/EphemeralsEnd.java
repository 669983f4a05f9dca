package zabra.simulator.check;

import zabra.protocol.Zxid;
import zabra.tree.DataTree;

/** In every state, an ephemeral's owner is a session of that same state. */
final class EphemeralsEnd implements Check {
    private static final String RULE = "ephemerals end with their session";

    private final RuleCounts counts;

    EphemeralsEnd(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void applied(String server, long zxid, DataTree tree) {
        counts.checked(RULE);
        int owned = 0;
        for (long session : tree.sessions().keySet()) {
            owned += tree.ephemeralCount(session);
        }
        if (owned == tree.ephemeralCount()) {
            return;
        }
        for (long session : tree.ephemeralOwners()) {
            if (!tree.sessions().containsKey(session)) {
                throw new Violation(
                        RULE,
                        "%s at %s: %s of 0x%x"
                                .formatted(
                                        server,
                                        Zxid.toString(zxid),
                                        tree.ephemerals(session),
                                        session));
            }
        }
    }

    @Override
    public void settled(String server, DataTree tree) {
        applied(server, tree.lastZxid(), tree);
    }
}
