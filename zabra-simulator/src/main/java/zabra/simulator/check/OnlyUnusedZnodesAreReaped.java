package zabra.simulator.check;

import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** A server deletes by itself only containers, and TTL znodes whose time is over. */
record OnlyUnusedZnodesAreReaped(Model model, RuleCounts counts) implements Check {
    private static final String RULE = "only used containers and expired TTL znodes are reaped";

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.txn() instanceof Txn.Delete delete && delete.op() == OpCode.DELETE_CONTAINER) {
            counts.checked(RULE);
            Znode znode = model.at(delete.path(), zxid - 1);
            long ttl = znode.ttlMillis();
            boolean isOver = ttl > 0 && txn.timeMillis() - znode.stat().mtime() > ttl;
            if (!isOver && !(ttl == Znode.CONTAINER && znode.childCounter() > 0)) {
                throw new Violation(
                        RULE, delete.path() + " at " + Zxid.toString(zxid) + " was " + znode);
            }
        }
    }
}
