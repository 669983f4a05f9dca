package zabra.simulator.check;

import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.txn.LoggedTxn;

/**
 * While the only faults are pauses that ZooKeeper sits out, no server closes a connection, and no
 * client gives one up.
 *
 * <p>A client pings after a third of its timeout and gives up after two thirds, so ZooKeeper keeps
 * the clients for which a pause is shorter than a third. A connection is safe from its first reply
 * on: before that, the next leader may not know of it.
 */
public final class PausesDisconnectNobody implements Check {
    /** For the packets and the work around a pause. */
    private static final long MARGIN_MILLIS = 200;

    private final String rule;
    private final RuleCounts counts;
    private final long pauseMillisMax;

    /** How often each session has moved since its client last sent a ConnectRequest. */
    private final Map<Long, Integer> moves = new TreeMap<>();

    public PausesDisconnectNobody(long pauseMillisMax, RuleCounts counts) {
        this("a pause that ZooKeeper sits out disconnects nobody", pauseMillisMax, counts);
    }

    /** Under another name, for pauses with another cause. */
    public PausesDisconnectNobody(String rule, long pauseMillisMax, RuleCounts counts) {
        this.rule = rule;
        this.counts = counts;
        this.pauseMillisMax = pauseMillisMax;
    }

    @Override
    public void connecting(Connection connection) {
        if (!connection.isFirst()) {
            moves.remove(connection.session().id());
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.isMove()) {
            moves.merge(txn.sessionId(), 1, Integer::sum);
        }
    }

    /**
     * A second move is a late one from a server that the client has left. It ends the present
     * connection, as in ZooKeeper.
     */
    private boolean hasLostItsSession(Connection connection) {
        return moves.getOrDefault(connection.session().id(), 0) > 1;
    }

    /** Each reply is one occasion, because its connection has outlived the pauses so far. */
    @Override
    public void heard(Connection connection, long zxid) {
        boolean _ = counts.checkUnless(isExempt(connection), rule);
    }

    private boolean isExempt(Connection connection) {
        return connection.timeoutMillis() / 3 <= pauseMillisMax + MARGIN_MILLIS
                || connection.isSlow()
                || hasLostItsSession(connection)
                || connection.session().isReadOnly();
    }

    @Override
    public void disconnected(Connection connection, String why) {
        if (connection.hadReply() && !connection.asksToClose() && !isExempt(connection)) {
            throw new Violation(
                    rule,
                    "%s %s, with a timeout of %d ms and pauses of up to %d ms"
                            .formatted(
                                    connection, why, connection.timeoutMillis(), pauseMillisMax));
        }
    }
}
