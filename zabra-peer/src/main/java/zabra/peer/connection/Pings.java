package zabra.peer.connection;

import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.Route;

/**
 * Answers the pings of one connection. A ping keeps its place among the requests, as in ZooKeeper,
 * unless the client has already waited for a reply when the ping comes. Such a ping passes the
 * earlier requests, so that the client stays. Lane thread only.
 */
final class Pings {
    /**
     * The wait after which a ping passes. Some libraries need all replies in order. They send no
     * ping while they wait, but a request can slip in just before their ping.
     */
    private static final int WAIT_MILLIS = 100;

    private final ClientConnection connection;
    private final ConnectionContext context;
    private final LaneState lane;

    /** When the client last got a reply to a request, or began to wait for one. */
    private long answeredMillis;

    private long takenMillis;
    private long cameMillis;

    /**
     * The last zxid of a returning client, until its first request runs; otherwise 0. That request
     * restores its watches. If an earlier ping reply had a later zxid, the client would restore
     * them from there after its next move, and miss events.
     */
    private long returnedZxid;

    Pings(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.context = scheduler.context;
        this.lane = scheduler.state;
    }

    /** Call it before the connection processes new bytes. */
    void bytesCame() {
        cameMillis = lane.nowMillis();
        FlowControl flow = connection.flow();
        // The client begins to wait when its request is complete.
        if (flow.inFlight() == 0 && !(flow.isPaused() && connection.input.hasWholeFrame())) {
            answered();
        }
    }

    /** The server takes the ConnectRequest. */
    void connects(long lastZxidSeen) {
        takenMillis = lane.nowMillis();
        returnedZxid = lastZxidSeen;
    }

    /** The server takes a later frame. Call it before a request counts as in flight. */
    void taken(OpCode op) {
        takenMillis = lane.nowMillis();
        if (returnedZxid != 0 && isRequest(op)) {
            returnedZxid = 0;
        }
        if (op != OpCode.PING && connection.flow().inFlight() == 0) {
            answered();
        }
    }

    /** A request gets its reply. */
    void answered() {
        answeredMillis = lane.nowMillis();
    }

    /** When the last bytes of the client came. */
    long cameMillis() {
        return cameMillis;
    }

    /** How long the server has taken no request and no ping. */
    long silentMillis() {
        return lane.nowMillis() - takenMillis;
    }

    /** Whether a ping that comes now passes the earlier requests. */
    boolean mayPass() {
        return lane.nowMillis() - answeredMillis >= WAIT_MILLIS;
    }

    /**
     * Writes a ping reply. The events of applied transactions come first: clients take the zxid of
     * any reply for the last one that they have seen, and restore their watches from there.
     */
    void answer() {
        returnedZxid = 0;
        write();
    }

    private void write() {
        lane.lockForRead();
        if (connection.isOpen()) {
            long zxid = returnedZxid != 0 ? returnedZxid : context.replica.lastZxid();
            connection.sender.reply(RequestHeader.PING_XID, zxid, ErrorCode.OK);
        }
    }

    /** Answers the new pings behind a request that waits. Returns whether there was one. */
    boolean answerWaiting() {
        int count = connection.input.removePings(mayPass());
        if (count == 0) {
            return false;
        }
        // The mailbox must not deliver while the lane's buffer has replies.
        connection.sender.takeLaneBuffer();
        lane.beginBatch();
        try {
            for (int i = 0; i < count; i++) {
                connection.dispatcher.countReceived(OpCode.PING, RequestHeader.PING_XID);
                write();
            }
        } finally {
            lane.endBatch();
        }
        connection.longReplies.pinged();
        return true;
    }

    private static boolean isRequest(OpCode op) {
        return Route.of(op) == Route.READ || Route.of(op) == Route.ORDERED;
    }
}
