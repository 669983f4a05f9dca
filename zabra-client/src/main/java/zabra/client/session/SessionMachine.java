package zabra.client.session;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.client.session.SessionEvents.End;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.Slice;
import zabra.protocol.WatcherEvent;

/**
 * Keeps one session over any number of connections. Requests, bytes and ticks go in. Frames,
 * replies and events come out, in the order in which they happen.
 *
 * <p>Any thread may call {@link #key}, {@link #server} and {@link #timeoutMillis}.
 */
public final class SessionMachine {
    /** The reason of a session that the application has closed. */
    public static final String CLOSED = "the client is closed";

    /** The reason of a session that has expired. */
    public static final String EXPIRED = "the session has expired";

    static final String AUTH_FAILED = "authentication failed";
    private static final long ALL = Long.MAX_VALUE;

    private final SessionOptions options;
    private final Driver driver;
    private final SessionEvents events;
    private final ServerList servers;
    private final Timeouts timeouts;
    private final Dialer dialer;
    private final Lease lease = new Lease();
    private final RequestQueue requests;
    private final Map<Slice, JuteWriter> credentials = new LinkedHashMap<>();

    private @Nullable Connection connection;
    private @Nullable Handshake handshake;
    private @Nullable WriterSearch search;
    private boolean ready;
    private boolean readOnly;
    private boolean closing;
    private long heardMillis;

    /**
     * Whether the last handshake has failed. Each attempt renews the session at the servers, so
     * attempts that always fail would keep its locks for ever.
     */
    private boolean handshakeFailed;

    /** The session and zxid that a quorum knows. A read-only server's do not count. */
    private SessionKey quorumKey;

    private long quorumZxid;

    private long lastZxid;
    private @Nullable ErrorCode endCode;
    private String endReason = "";
    private volatile SessionKey key;
    private volatile @Nullable Address server;

    public SessionMachine(SessionOptions options, Driver driver, SessionEvents events) {
        this.options = options;
        this.driver = driver;
        this.events = events;
        key = options.key();
        quorumKey = options.key();
        servers = new ServerList(options.servers(), driver.random());
        timeouts = new Timeouts(options, servers);
        requests = new RequestQueue(lease, new SendWindow(timeouts));
        dialer = new Dialer(driver, servers, timeouts, this::connect, this::onRoundFailed);
    }

    public void start() {
        heardMillis = driver.nowMillis();
        dialer.startRound();
        driver.schedule(timeouts.tickMillis(), this::onTick);
    }

    /** Sends the request as soon as there is a connection. */
    public void submit(Request request) {
        if (endCode != null) {
            request.onFailure(endCode, endReason, false);
            return;
        }
        if (closing) {
            request.onFailure(ErrorCode.SESSIONEXPIRED, CLOSED, false);
            return;
        }
        closing = request.op() == OpCode.CLOSE_SESSION;
        if (request.op() == OpCode.AUTH) {
            credentials.put(
                    new Slice(request.frame.array(), 0, request.frame.position()), request.frame);
        }
        requests.add(request, driver.nowMillis());
        sendWaiting();
        if (closing && !ready) {
            end(End.CLOSED, CLOSED);
        }
    }

    /** Sends the requests that can be sent now. */
    public void sendWaiting() {
        if (connection != null && ready) {
            requests.sendTo(connection, events.hasLocks(), driver.nowMillis());
        }
    }

    private void connect(Address address) {
        ConnectRequest request =
                new ConnectRequest(
                        0,
                        quorumZxid,
                        options.timeoutMillis(),
                        quorumKey.id(),
                        quorumKey.password(),
                        true,
                        options.readOnly());
        connection = new Connection(this, driver, address, timeouts, lease);
        connection.send(Frames.of(request::write), false, driver.nowMillis());
    }

    private void onRoundFailed(String problems) {
        requests.failWaiting(
                driver.nowMillis() - options.connectionWaitMillis(),
                ErrorCode.CONNECTIONLOSS,
                problems);
    }

    void onConnectResponse(Connection from, ConnectResponse response, long sentMillis) {
        if (response.isRefused()) {
            if (quorumKey.id() == 0) {
                disconnect(from.address().name() + " refuses a session");
            } else {
                expire(EXPIRED);
            }
            return;
        }
        key = new SessionKey(response.sessionId(), response.password());
        server = from.address();
        readOnly = response.readOnly();
        if (!readOnly) {
            quorumKey = key;
        }
        timeouts.onNegotiated(response.timeoutMillis());
        lease.onAttached(sentMillis, response.timeoutMillis());
        handshake = new Handshake(this, driver, from, options);
        handshake.start(credentials.values(), events.watches(lastZxid));
    }

    void onReady() {
        handshake = null;
        handshakeFailed = false;
        ready = true;
        dialer.onConnected();
        if (readOnly) {
            search =
                    new WriterSearch(
                            driver,
                            options.servers(),
                            writer -> {
                                servers.prefer(writer);
                                disconnect(writer.name() + " takes writes");
                            });
        }
        events.onConnected(readOnly);
        sendWaiting();
    }

    void onHeard(long now) {
        if (!handshakeFailed) {
            heardMillis = now;
        }
        timeouts.onHeard(now);
    }

    void onWatchEvent(WatcherEvent event, long zxid) {
        events.onWatchEvent(event, zxid);
    }

    void onReply(Connection from, ReplyHeader header, JuteReader body, long now) {
        if (handshake != null) {
            handshake.onReply(header, body);
            return;
        }
        if (header.error() == ErrorCode.SESSIONMOVED.code()) {
            disconnect(from.address().name() + ": the session has moved to another server");
            return;
        }
        if (header.xid() == RequestHeader.AUTH_XID && header.error() != 0) {
            end(End.AUTH_FAILED, AUTH_FAILED);
            return;
        }
        OpCode op = requests.answer(header, body, now);
        if (header.zxid() > 0) {
            lastZxid = header.zxid();
            if (!readOnly) {
                quorumZxid = Math.max(quorumZxid, lastZxid);
            }
        }
        if (op == OpCode.CLOSE_SESSION) {
            end(End.CLOSED, CLOSED);
        } else {
            requests.sendTo(from, events.hasLocks(), now);
        }
    }

    private void onTick() {
        long now = driver.nowMillis();
        lease.onTick(driver.suspendedMillis());
        if (connection != null) {
            connection.onTick(now, ready, requests.oldestSentBytes());
        }
        failOverdue(now - options.requestTimeoutMillis());
        if (quorumKey.id() != 0 && now - heardMillis > timeouts.expiryMillis()) {
            expire(EXPIRED + ": no working connection for " + timeouts.expiryMillis() + " ms");
        }
        if (endCode == null) {
            events.onTick();
            driver.schedule(timeouts.tickMillis(), this::onTick);
        }
    }

    private void expire(String reason) {
        if (endCode != null || !events.onExpired(reason)) {
            end(End.EXPIRED, reason);
            return;
        }
        closeConnection();
        handshakeFailed = false;
        key = SessionKey.NONE;
        quorumKey = SessionKey.NONE;
        // Servers that were restored from a backup would refuse the old zxid for ever.
        quorumZxid = 0;
        lease.onExpired();
        requests.onSessionReplaced(reason);
        dialer.startRound();
    }

    private void failOverdue(long submittedByMillis) {
        boolean sent = requests.hasSent(submittedByMillis);
        if (sent || requests.hasWaiting(submittedByMillis)) {
            String reason = "no reply within " + options.requestTimeoutMillis() + " ms";
            if (sent) {
                requests.failSent(submittedByMillis, ErrorCode.REQUESTTIMEOUT, reason);
                // Replies come in order, so every later request would wait, too.
                disconnect("a request got " + reason);
            }
            requests.failWaiting(submittedByMillis, ErrorCode.REQUESTTIMEOUT, reason);
        }
    }

    void onSilence(String reason) {
        if (ready) {
            timeouts.onSilence(driver.nowMillis());
            disconnect(reason);
        } else {
            closeConnection();
            dialer.onTimeout(reason);
        }
    }

    /** Gives the connection up, and looks for another one. */
    void disconnect(String reason) {
        boolean wasReady = ready;
        closeConnection();
        if (closing) {
            end(End.CLOSED, CLOSED);
        } else if (wasReady) {
            events.onDisconnected(reason);
            requests.onConnectionLost("the connection broke before the reply: " + reason);
            dialer.onLost(Objects.requireNonNull(server));
        } else {
            dialer.onFailed(reason);
        }
    }

    void onReplyTooLong() {
        requests.onReplyTooLong();
    }

    private void closeConnection() {
        if (connection != null) {
            connection.close();
        }
        if (search != null) {
            search.stop();
        }
        handshakeFailed |= handshake != null;
        connection = null;
        handshake = null;
        search = null;
        ready = false;
    }

    /** Stops without a message to the server. All requests fail, also later ones. */
    public void end(End end, String reason) {
        if (endCode != null) {
            return;
        }
        endCode = end == End.AUTH_FAILED ? ErrorCode.AUTHFAILED : ErrorCode.SESSIONEXPIRED;
        endReason = reason;
        closeConnection();
        dialer.stop();
        events.onEnded(end, reason);
        requests.failSent(ALL, endCode, reason);
        requests.failWaiting(ALL, endCode, reason);
    }

    /** The requests that have no reply yet. */
    public Stream<Request> pending() {
        return requests.stream();
    }

    /** No leader expires the session before this time. A sync and then a write extend it. */
    public long leaseEndMillis() {
        return lease.endMillis();
    }

    /** The time to compare with {@link #leaseEndMillis}. Any thread. */
    public long leaseNowMillis() {
        return driver.nowMillis() + driver.suspendedMillis();
    }

    /** Why the latest attempts to connect have failed; empty if none has. */
    public String connectProblems() {
        return dialer.problems();
    }

    /** How many connections have ended because a reply came out of order. Any thread. */
    public long misplacedReplies() {
        return requests.misplacedReplies();
    }

    public SessionKey key() {
        return key;
    }

    public int timeoutMillis() {
        return timeouts.sessionMillis();
    }

    /** The server that accepted the session last. */
    public @Nullable Address server() {
        return server;
    }
}
