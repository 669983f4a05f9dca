package zabra.threads;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.port.Transport;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;

/** A client of a lane, without a socket. */
final class MemoryClient implements Transport {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final Lane lane;
    private final ClientConnection connection;

    MemoryClient(Lane lane) {
        this.lane = lane;
        connection = new ClientConnection(lane, this);
    }

    void sendFrame(Consumer<JuteWriter> content) {
        JuteWriter out = new JuteWriter();
        int frame = out.beginFrame();
        content.accept(out);
        out.endFrame(frame);
        connection.onBytes(out.array(), 0, out.position());
        lane.flush();
    }

    void request(int xid, OpCode op, Consumer<JuteWriter> body) {
        sendFrame(out -> body.accept(out.writeInt(xid).writeInt(op.code())));
    }

    void forgetReceived() {
        received.reset();
    }

    /** Of the replies and events that it has received. */
    List<ReplyHeader> headers() {
        List<ReplyHeader> headers = new ArrayList<>();
        JuteReader in = new JuteReader(received.toByteArray());
        while (in.remaining() > 0) {
            headers.add(ReplyHeader.read(new JuteReader(in.readBuffer())));
        }
        return headers;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        received.write(bytes, offset, length);
    }

    @Override
    public void flush() {}

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void closeAfterFlush() {
        abort();
    }

    @Override
    public void abort() {
        throw new IllegalStateException("the server has closed the connection");
    }

    @Override
    public void setReading(boolean reading) {}

    @Override
    public String remoteHost() {
        return "127.0.0.1";
    }

    @Override
    public String remoteAddress() {
        return "/127.0.0.1:40000";
    }
}
