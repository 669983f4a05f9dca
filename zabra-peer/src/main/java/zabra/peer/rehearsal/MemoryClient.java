package zabra.peer.rehearsal;

import java.util.function.Consumer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.port.Transport;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/** A client of a rehearsal. The other end of its socket is read at once. */
final class MemoryClient implements Transport {
    private static final int SESSION_MILLIS = 30_000;
    private static final byte[] DATA = new byte[100];

    private final String path;
    private MemoryServer server;
    private ClientConnection connection;
    private boolean introduced;
    private int frames;
    private int xid;
    private long sessionId;
    private byte[] password = new byte[16];

    MemoryClient(MemoryServer server) {
        this.path = "/" + server.sid();
        goTo(server);
    }

    MemoryServer server() {
        return server;
    }

    /** The number of answers on all its connections. */
    int frames() {
        return frames;
    }

    /** Connects, with its session or for a new one. */
    void goTo(MemoryServer to) {
        server = to;
        introduced = false;
        connection = to.accept(this);
        JuteWriter out = new JuteWriter();
        int frame = out.beginFrame();
        new ConnectRequest(0, 0, SESSION_MILLIS, sessionId, password, true, false).write(out);
        out.endFrame(frame);
        enqueue(out);
    }

    void create() {
        request(
                OpCode.CREATE,
                out -> {
                    out.writeString(path).writeBuffer(DATA);
                    Acl.writeList(out, Acl.OPEN);
                    out.writeInt(0);
                });
    }

    void setData() {
        request(OpCode.SET_DATA, out -> out.writeString(path).writeBuffer(DATA).writeInt(-1));
    }

    private void request(OpCode op, Consumer<JuteWriter> body) {
        JuteWriter out = new JuteWriter();
        int frame = out.beginFrame();
        out.writeInt(++xid).writeInt(op.code());
        body.accept(out);
        out.endFrame(frame);
        enqueue(out);
    }

    private void enqueue(JuteWriter out) {
        connection.onBytes(out.array(), 0, out.position());
        server.lane().flush();
    }

    // ---- the server's side of the socket

    @Override
    public void send(byte[] bytes, int offset, int length) {
        for (int at = offset; at < offset + length; ) {
            int frame = new JuteReader().wrap(bytes, at, Integer.BYTES).readInt();
            if (!introduced) {
                introduced = true;
                ConnectResponse response =
                        ConnectResponse.read(
                                new JuteReader().wrap(bytes, at + Integer.BYTES, frame));
                sessionId = response.sessionId();
                password = response.password();
            }
            at += Integer.BYTES + frame;
            frames++;
        }
    }

    @Override
    public void flush() {}

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void closeAfterFlush() {}

    @Override
    public void abort() {}

    @Override
    public void setReading(boolean wanted) {}

    @Override
    public String remoteHost() {
        return "127.0.0.1";
    }

    @Override
    public String remoteAddress() {
        return "/127.0.0.1:1";
    }
}
