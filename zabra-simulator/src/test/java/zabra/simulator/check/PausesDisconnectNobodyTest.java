package zabra.simulator.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** Which late moves and late refusals excuse a disconnection, and which do not. */
final class PausesDisconnectNobodyTest {
    private static final int TIMEOUT_MILLIS = 3_000;

    private final PausesDisconnectNobody rule = new PausesDisconnectNobody(500, new RuleCounts());
    private final Session session = new Session("c1", 7, () -> 0, _ -> false);
    private final Ledger leader = new Ledger("s3");
    private long zxid;

    private Connection dial(String server) {
        Connection connection = new Connection(server, session, TIMEOUT_MILLIS, 0, 0);
        rule.connecting(connection);
        return connection;
    }

    private Connection use(String server) {
        Connection connection = dial(server);
        connection.setAccepted(session, TIMEOUT_MILLIS);
        connection.setHadReply();
        return connection;
    }

    private void moveTo(String... servers) {
        for (String server : servers) {
            rule.appending(leader, ++zxid, new byte[0]);
            if (!server.equals(leader.server())) {
                rule.sent(
                        leader,
                        server,
                        "link",
                        new QuorumMessage.Revalidated(7, true, zxid, false));
            }
            var move = new Txn.CreateSession(TIMEOUT_MILLIS);
            rule.delivered(zxid, new LoggedTxn(7, LoggedTxn.MOVE_CXID, zxid, 0, move));
        }
    }

    private void refuse(ErrorCode error) {
        rule.delivered(++zxid, new LoggedTxn(7, 1, zxid, 0, Txn.Failed.of(error)));
    }

    private void assertExcused(Connection connection) {
        assertThatCode(() -> rule.disconnected(connection, "is closed")).doesNotThrowAnyException();
    }

    private void assertNotExcused(Connection connection) {
        assertThatThrownBy(() -> rule.disconnected(connection, "is closed"))
                .isInstanceOf(Violation.class);
    }

    @Test
    void aLateMoveExcusesUntilTheConnectionHasTheLastMove() {
        dial("s3").setClosed();
        Connection present = use("s2");
        moveTo("s2", "s3");
        assertExcused(present);
        moveTo("s2");
        assertNotExcused(present);
    }

    @Test
    void aMoveThatAServerHasProposedTwiceExcusesNothing() {
        use("s1").setClosed();
        Connection present = use("s2");
        moveTo("s1", "s2", "s1");
        assertNotExcused(present);
    }

    @Test
    void aLateRefusalExcusesOnlyThePresentConnectionToAZooKeeper() {
        Connection present = use("s2");
        rule.sent(leader, "s2", "link", new QuorumMessage.Revalidated(7, true));
        refuse(ErrorCode.NONODE);
        assertNotExcused(present);
        refuse(ErrorCode.SESSIONMOVED);
        assertExcused(present);

        Connection toZabra = use("s1");
        moveTo("s1");
        refuse(ErrorCode.SESSIONMOVED);
        assertNotExcused(toZabra);
    }

    @Test
    void onlyALoginLetsAMoveFollowItsConnectResponse() {
        Connection left = dial("s1");
        left.setAccepted(session, TIMEOUT_MILLIS);
        left.setClosed();
        Connection present = use("s2");
        moveTo("s2", "s1");
        assertNotExcused(present);
        left.setMovesLater();
        assertExcused(present);
    }
}
