package zabra.client;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.function.Consumer;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/**
 * A blocking socket that reads and writes frames. It allows one reader and one writer at a time.
 */
final class FrameSocket implements Closeable {
    private static final int BUFFER = 64 << 10;

    private final Socket socket;
    private final DataInputStream in;
    private final int frameMax;

    private FrameSocket(Socket socket, int frameMax) throws IOException {
        this.socket = socket;
        this.frameMax = frameMax;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER));
    }

    /**
     * @param server resolved
     * @param timeoutMillis for the connection, and for whatever is read later
     */
    static FrameSocket to(
            InetSocketAddress server, int timeoutMillis, Sockets sockets, int frameMax)
            throws IOException {
        Socket socket = connect(server, timeoutMillis, sockets);
        try {
            return new FrameSocket(socket, frameMax);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static Socket connect(InetSocketAddress server, int timeoutMillis, Sockets sockets)
            throws IOException {
        if (server.isUnresolved()) {
            throw new UnknownHostException(server.getHostString());
        }
        Socket socket = sockets.make();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(server, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "cannot connect to " + ConnectString.name(server) + ": " + e.getMessage(), e);
        }
    }

    /** Sets how long {@link #read} waits. */
    void readTimeout(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    /** Sends one frame. */
    void send(Consumer<JuteWriter> record) throws IOException {
        JuteWriter out = new JuteWriter();
        int mark = out.beginFrame();
        record.accept(out);
        out.endFrame(mark);
        write(out);
    }

    /** Sends whole frames. */
    void write(JuteWriter frames) throws IOException {
        socket.getOutputStream().write(frames.array(), 0, frames.position());
    }

    /** The next frame. */
    JuteReader read() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > frameMax) {
            throw new IOException(
                    "a reply of " + length + " bytes, and at most " + frameMax + " are read");
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return new JuteReader(frame);
    }

    /** The first frame, which a server that does not want us never sends. */
    JuteReader readFirst() throws IOException {
        try {
            return read();
        } catch (EOFException e) {
            throw new IOException(
                    "the server closed the connection: it has no quorum, accepts no more clients,"
                            + " has older data than this client has seen, or requires TLS",
                    e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
