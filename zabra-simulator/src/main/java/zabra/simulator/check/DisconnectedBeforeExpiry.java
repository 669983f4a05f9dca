package zabra.simulator.check;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** A client knows that it is disconnected before its session expires. Locks rely on this. */
final class DisconnectedBeforeExpiry implements Check {
    private final Map<Long, Session> sessions = new TreeMap<>();

    /** Sessions that their clients have closed. Their xid may be 0, as in an expiry. */
    private final Set<Long> closed = new TreeSet<>();

    @Override
    public void invoked(Operation operation) {
        if (operation.op() == OpCode.CLOSE_SESSION && operation.xid() == 0) {
            closed.add(operation.session().id());
        }
    }

    @Override
    public void heard(Connection connection, long zxid) {
        sessions.put(connection.session().id(), connection.session());
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.txn() instanceof Txn.CloseSession
                && txn.cxid() == 0
                && !closed.contains(txn.sessionId())) {
            Session session = sessions.remove(txn.sessionId());
            if (session != null && session.seemsConnected()) {
                throw new Violation(
                        "a client is disconnected before its session expires",
                        session + " expired at " + Zxid.toString(zxid));
            }
        }
    }
}
