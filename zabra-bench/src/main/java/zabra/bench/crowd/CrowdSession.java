package zabra.bench.crowd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import zabra.bench.BenchException;
import zabra.bench.PartialFrame;
import zabra.bench.SessionHandshake;
import zabra.bench.StreamChannel;
import zabra.protocol.ConnectResponse;
import zabra.protocol.RequestHeader;

/** One session of a crowd, and the connection it has at present. Belongs to the crowd's thread. */
final class CrowdSession {

    private static final int XID_OFFSET = 4;

    private final int index;
    private SelectionKey key;
    private StreamChannel channel;
    private SessionHandshake handshake;
    private PartialFrame partial;
    private long id;
    private byte[] password = new byte[ConnectResponse.PASSWORD_LENGTH];
    private boolean attached;
    private boolean silent;
    private int server;
    private int xid;
    private int unanswered;
    private long sentNanos;

    CrowdSession(int index, int server) {
        this.index = index;
        this.server = server;
    }

    int index() {
        return index;
    }

    /** Whether the server has said that the session is there, on this connection. */
    boolean isAttached() {
        return attached;
    }

    /** Whether there is a socket at all. */
    boolean hasChannel() {
        return key != null;
    }

    /** Whether this is the key of its present connection. */
    boolean isOn(SelectionKey ready) {
        return ready.equals(key);
    }

    /** From now on it sends no ping: the server will think it dead. */
    void fallSilent() {
        silent = true;
    }

    boolean isSilent() {
        return silent;
    }

    /** Which of the servers it goes to. */
    int server() {
        return server;
    }

    void goTo(int next) {
        server = next;
    }

    /** Requests without an answer, pings not counted. */
    int unanswered() {
        return unanswered;
    }

    long sentNanos() {
        return sentNanos;
    }

    void begin(SelectionKey registered) {
        key = registered;
        attached = false;
        unanswered = 0;
        partial = new PartialFrame();
    }

    void onConnected(StreamChannel connected, SessionHandshake opening) throws IOException {
        channel = connected;
        handshake = opening;
        handshake.start(id, password);
    }

    SessionHandshake handshake() {
        return handshake;
    }

    /** The answer to the request for a session has come. Whether there is one. */
    boolean attach(ConnectResponse response, long now) {
        sentNanos = now;
        if (response.isRefused()) {
            return false;
        }
        id = response.sessionId();
        password = response.password();
        attached = true;
        return true;
    }

    void onAnswered() {
        unanswered--;
    }

    /** Sends a request of {@code RequestFrames}; it is copied. */
    void send(byte[] request, long now) throws IOException {
        xid = xid == Integer.MAX_VALUE ? 1 : xid + 1;
        unanswered++;
        write(request, xid, now);
    }

    void ping(byte[] request, long now) throws IOException {
        write(request, RequestHeader.PING_XID, now);
    }

    private void write(byte[] request, int requestXid, long now) throws IOException {
        sentNanos = now;
        channel.write(ByteBuffer.wrap(request.clone()).putInt(XID_OFFSET, requestXid));
    }

    /** Appends what has arrived, behind what was kept; whether the connection is still there. */
    boolean read(ByteBuffer in) throws IOException {
        partial.restore(in);
        return channel.read(in) >= 0;
    }

    /** Keeps the start of a frame. */
    void keep(ByteBuffer in) {
        partial.keep(in);
    }

    StreamChannel channel() {
        return channel;
    }

    /** Closes the socket without a word, not even one of TLS; the session may live on. */
    void hangUp() {
        attached = false;
        if (key == null) {
            return;
        }
        try {
            key.channel().close();
        } catch (IOException e) {
            throw new BenchException("cannot close a socket: " + e.getMessage(), e);
        } finally {
            key = null;
            channel = null;
        }
    }
}
