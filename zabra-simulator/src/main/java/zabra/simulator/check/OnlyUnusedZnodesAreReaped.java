package zabra.simulator.check;

import zabra.peer.replica.ReplicaOptions;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** A server deletes by itself only containers, and TTL znodes whose time is over. */
final class OnlyUnusedZnodesAreReaped implements Check {
    private static final String RULE = "only used containers and expired TTL znodes are reaped";

    private final Model model;
    private final RuleCounts counts;

    /** The shortest time for which some server has ever kept a container without any child. */
    private long neverUsedMillis = Long.MAX_VALUE;

    private long lastMillis;

    /** The last transaction whose time is before that of its predecessor, and that later time. */
    private long setBackZxid;

    private long beforeSetBackMillis;

    OnlyUnusedZnodesAreReaped(Model model, RuleCounts counts) {
        this.model = model;
        this.counts = counts;
    }

    @Override
    public void configured(ReplicaOptions options) {
        long millis = options.containers().maxNeverUsedMillis();
        neverUsedMillis = millis > 0 ? Math.min(neverUsedMillis, millis) : neverUsedMillis;
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.timeMillis() < lastMillis) {
            setBackZxid = zxid;
            beforeSetBackMillis = lastMillis;
        }
        lastMillis = txn.timeMillis();
        if (txn.txn() instanceof Txn.Delete delete && delete.op() == OpCode.DELETE_CONTAINER) {
            counts.checked(RULE);
            Znode znode = model.at(delete.path(), zxid - 1);
            long ttl = znode.ttlMillis();
            long ageMillis = txn.timeMillis() - znode.stat().mtime();
            boolean isOver =
                    ttl == Znode.CONTAINER
                            ? znode.childCounter() > 0 || greatestAgeMillis(znode) > neverUsedMillis
                            : ttl > 0 && ageMillis > ttl;
            if (!isOver) {
                throw new Violation(
                        RULE, delete.path() + " at " + Zxid.toString(zxid) + " was " + znode);
            }
        }
    }

    /** The leader's clock may go back between its choice of a container and the transaction. */
    private long greatestAgeMillis(Znode znode) {
        boolean wasSetBack = setBackZxid > znode.stat().mzxid();
        return Math.max(lastMillis, wasSetBack ? beforeSetBackMillis : 0) - znode.stat().mtime();
    }
}
