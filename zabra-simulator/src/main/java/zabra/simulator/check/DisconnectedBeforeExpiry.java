package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * A client knows that it is disconnected before its session expires. Locks rely on this.
 *
 * <p>The last ConnectRequest that reaches the leader sets the timeout, as in ZooKeeper. So nothing
 * is promised if the client has asked for a shorter one on a connection that it gave up, and the
 * last move in the history has a shorter one than the client was told.
 *
 * <p>If a login is required, a returning client gets its ConnectResponse before the leader knows of
 * it. So the promise begins with its first reply after the login.
 */
final class DisconnectedBeforeExpiry implements Check {
    private static final String RULE = "a client is disconnected before its session expires";

    private final RuleCounts counts;

    /** The connection on which each session has last heard from a server. */
    private final Map<Long, Connection> connections = new TreeMap<>();

    /** All connections with which a client has tried to return to each session. */
    private final Map<Long, List<Connection>> returns = new TreeMap<>();

    /** The timeout of each session in the history. */
    private final Map<Long, Integer> timeouts = new TreeMap<>();

    /** Sessions that their clients have closed. Their xid may be 0, as in an expiry. */
    private final Set<Long> closed = new TreeSet<>();

    DisconnectedBeforeExpiry(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.op() == OpCode.CLOSE_SESSION && operation.xid() == 0) {
            closed.add(operation.session().id());
        }
    }

    @Override
    public void connecting(Connection connection) {
        if (!connection.isFirst()) {
            returns.computeIfAbsent(connection.session().id(), _ -> new ArrayList<>())
                    .add(connection);
        }
    }

    @Override
    public void connected(Connection connection) {
        if (connection.isAnsweredBeforeLogin()) {
            connections.remove(connection.session().id());
        }
    }

    @Override
    public void heard(Connection connection, long zxid) {
        connections.put(connection.session().id(), connection);
    }

    private boolean wasShortenedLate(Connection connection) {
        long id = connection.session().id();
        int told = connection.timeoutMillis();
        return timeouts.getOrDefault(id, told) < told
                && returns.getOrDefault(id, List.of()).stream()
                        .anyMatch(other -> !other.isAccepted() && other.askedMillis() < told);
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.txn() instanceof Txn.CreateSession(int timeoutMillis)) {
            timeouts.put(txn.sessionId(), timeoutMillis);
        } else if (txn.txn() instanceof Txn.CloseSession
                && txn.cxid() == 0
                && !closed.contains(txn.sessionId())) {
            Connection connection = connections.remove(txn.sessionId());
            if (connection != null
                    && counts.checkUnless(wasShortenedLate(connection), RULE)
                    && connection.session().seemsConnected()) {
                throw new Violation(
                        RULE, connection.session() + " expired at " + Zxid.toString(zxid));
            }
        }
    }
}
