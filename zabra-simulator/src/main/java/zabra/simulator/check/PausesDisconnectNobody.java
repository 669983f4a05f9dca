package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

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

    /** All connections with which a client has tried to return to each session. */
    private final Map<Long, List<Connection>> returns = new TreeMap<>();

    /** The server that has asked for each transaction, if that transaction is a move. */
    private final Map<Long, String> askers = new TreeMap<>();

    /** The server to which the history has last moved each session. */
    private final Map<Long, String> owners = new TreeMap<>();

    /** The sessions that have moved to a ZooKeeper, which does not learn the zxid of a move. */
    private final Set<Long> withoutMoveZxid = new TreeSet<>();

    /**
     * The sessions in {@link #withoutMoveZxid} for which the leader has refused a write of an older
     * connection. The ZooKeeper may match that refusal to a new write, and close the connection.
     */
    private final Set<Long> refusedLate = new TreeSet<>();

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
            returns.computeIfAbsent(connection.session().id(), _ -> new ArrayList<>())
                    .add(connection);
            withoutMoveZxid.remove(connection.session().id());
            refusedLate.remove(connection.session().id());
        }
    }

    /** The leader appends first. A move is for its own client, unless it answers a learner. */
    @Override
    public void appending(Ledger ledger, long zxid, byte[] txn) {
        askers.putIfAbsent(zxid, ledger.server());
    }

    @Override
    public void sent(Ledger from, String to, String connection, QuorumMessage message) {
        if (message instanceof QuorumMessage.Revalidated answer) {
            askers.put(answer.zxid(), to);
            if (answer.zxid() == QuorumMessage.Revalidated.NO_ZXID) {
                withoutMoveZxid.add(answer.sessionId());
            }
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.isMove()) {
            owners.put(txn.sessionId(), askers.get(zxid));
        } else if (txn.txn() instanceof Txn.Failed(int error)
                && error == ErrorCode.SESSIONMOVED.code()
                && withoutMoveZxid.contains(txn.sessionId())) {
            refusedLate.add(txn.sessionId());
        }
    }

    /**
     * Whether the last move went to another server, which the client had left before it got a reply
     * there. Such a late move ends the present connection, as in ZooKeeper.
     */
    private boolean hasLostItsSession(Connection connection) {
        long id = connection.session().id();
        String owner = owners.get(id);
        return !connection.server().equals(owner)
                && returns.getOrDefault(id, List.of()).stream()
                        .anyMatch(left -> left.server().equals(owner) && mayMoveLate(left));
    }

    /** Without a required login, the ConnectResponse already follows the move. */
    private static boolean mayMoveLate(Connection left) {
        return left.isClosed()
                && !left.hadReply()
                && (!left.isAccepted() || left.isAnsweredBeforeLogin());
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
                || refusedLate.contains(connection.session().id())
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
