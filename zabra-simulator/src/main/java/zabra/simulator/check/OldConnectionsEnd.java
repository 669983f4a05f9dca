package zabra.simulator.check;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * When a client has a reply on a new connection, no write of its older connections takes effect any
 * more. The check recognizes a write by its data, which is different in each one.
 */
final class OldConnectionsEnd implements Check {
    /** For each session: the requests that have no reply, in order. */
    private final Map<Long, ArrayDeque<Operation>> open = new TreeMap<>();

    /** For each session: the writes that had no reply when a later request got one. */
    private final Map<Long, ArrayDeque<Operation>> overtaken = new TreeMap<>();

    private static ArrayDeque<Operation> of(Map<Long, ArrayDeque<Operation>> all, long session) {
        return all.computeIfAbsent(session, _ -> new ArrayDeque<>());
    }

    @Override
    public void invoked(Operation operation) {
        of(open, operation.session().id()).add(operation);
    }

    @Override
    public void completed(Operation operation) {
        long session = operation.session().id();
        ArrayDeque<Operation> waiting = of(open, session);
        for (Operation older = waiting.remove();
                !older.equals(operation);
                older = waiting.remove()) {
            // A server without a quorum cannot know what happens to the writes that it forwarded.
            if (older.data() != null && !operation.session().isReadOnly()) {
                of(overtaken, session).add(older);
            }
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (!(txn.txn() instanceof Txn.WithData written)) {
            return;
        }
        for (Operation old : of(overtaken, txn.sessionId())) {
            if (old.xid() == txn.cxid() && Slice.of(old.data()).equals(written.data())) {
                throw new Violation(
                        "nothing of an old connection follows a newer one",
                        old + " took effect at " + Zxid.toString(zxid));
            }
        }
    }
}
