package zabra.network.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.port.SaslExchange;
import zabra.peer.port.Transport;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/**
 * A client connection in memory. The peer serves it on a lane, by the same rules as a socket. It
 * carries no watches. One caller at a time.
 */
public final class LocalConnection implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 10;

    /** The memory budget does not count the replies that wait for the caller. */
    private static final long BATCH_BYTES_MAX = 8 << 20;

    /**
     * The client for whom a connection acts.
     *
     * @param host its IP address
     * @param secure whether it reached this process by TLS
     * @param identities all that it has before it logs in
     */
    public record Client(String host, boolean secure, List<Id> identities) {}

    private final ClientListener listener;
    private final EventLoop loop;
    private final EventLoops.LoopContext context;
    private final Client client;
    private final Pipe pipe = new Pipe();

    /** Empty stands for the end of the connection. */
    private final BlockingQueue<Optional<JuteReader>> replies = new LinkedBlockingQueue<>();

    private volatile boolean closed;

    private LocalConnection(
            ClientListener listener,
            EventLoop loop,
            EventLoops.LoopContext context,
            Client client) {
        this.listener = listener;
        this.loop = loop;
        this.context = context;
        this.client = client;
    }

    static LocalConnection open(
            ClientListener listener,
            EventLoop loop,
            EventLoops.LoopContext context,
            Client client) {
        LocalConnection local = new LocalConnection(listener, loop, context, client);
        local.onLane(local.pipe::open);
        return local;
    }

    /**
     * Sends one frame, and waits for the next frame of the server.
     *
     * @throws IOException if the connection ends, or no reply comes in ten seconds. The connection
     *     is then closed
     */
    public JuteReader exchange(Consumer<JuteWriter> request) throws IOException {
        return exchange(List.of(request)).getFirst();
    }

    /**
     * The same for several frames at once, which costs much less for each. The connection also ends
     * if their replies exceed 8 MiB.
     */
    public List<JuteReader> exchange(List<Consumer<JuteWriter>> requests) throws IOException {
        JuteWriter out = new JuteWriter();
        for (Consumer<JuteWriter> request : requests) {
            int frame = out.beginFrame();
            request.accept(out);
            out.endFrame(frame);
        }
        long replyBytesMax = requests.size() == 1 ? Long.MAX_VALUE : BATCH_BYTES_MAX;
        onLane(() -> pipe.receive(ByteBuffer.wrap(out.array(), 0, out.position()), replyBytesMax));
        List<JuteReader> answers = new ArrayList<>();
        while (answers.size() < requests.size()) {
            answers.add(nextReply());
        }
        return answers;
    }

    private JuteReader nextReply() throws IOException {
        try {
            Optional<JuteReader> reply =
                    replies.poll(closed ? 0 : TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (reply != null && reply.isPresent()) {
                return reply.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
        throw new IOException("the server did not answer");
    }

    public boolean isOpen() {
        return !closed;
    }

    /** The identities that the server has accepted. Call it after a reply. */
    public List<Id> identities() {
        return pipe.connection.identities();
    }

    @Override
    public void close() {
        closed = true;
        onLane(pipe::abort);
    }

    private void onLane(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The server has stopped.
            closed = true;
        }
    }

    /** The server's end. Lane thread only. */
    private final class Pipe implements Transport {
        private ClientConnection connection;
        private SaslExchange sasl;
        private ByteBuffer input = ByteBuffer.allocate(0);
        private final ByteBuf output = Unpooled.buffer(0);
        private long replyBytesLeft = Long.MAX_VALUE;
        private boolean reading = true;
        private boolean ended;

        void open() {
            connection = new ClientConnection(context.lane(), this);
            listener.opened(connection, loop);
            if (listener.isTurningAway()) {
                abort();
            }
        }

        void receive(ByteBuffer frames, long replyBytesMax) {
            input = frames;
            replyBytesLeft = replyBytesMax;
            read();
        }

        private void read() {
            while (reading && !ended && input.hasRemaining()) {
                byte[] scratch = context.scratch();
                int length =
                        Math.min(
                                input.remaining(),
                                Math.clamp(connection.readBytesMax(), 1, scratch.length));
                input.get(scratch, 0, length);
                connection.onBytes(scratch, 0, length);
            }
            if (!input.hasRemaining()) {
                input = ByteBuffer.allocate(0);
            }
            context.flushSoon();
        }

        @Override
        public void send(byte[] bytes, int offset, int length) {
            replyBytesLeft -= length;
            if (replyBytesLeft < 0) {
                abort();
            } else if (!ended) {
                output.writeBytes(bytes, offset, length);
            }
        }

        @Override
        public void flush() {
            if (ended) {
                return;
            }
            while (output.readableBytes() >= Integer.BYTES
                    && output.readableBytes() - Integer.BYTES
                            >= output.getInt(output.readerIndex())) {
                byte[] frame = new byte[output.readInt()];
                output.readBytes(frame);
                replies.add(Optional.of(new JuteReader(frame)));
            }
            if (!output.isReadable()) {
                output.clear().capacity(0);
            }
        }

        @Override
        public long pendingBytes() {
            return 0;
        }

        @Override
        public void closeAfterFlush() {
            flush();
            abort();
        }

        @Override
        public void abort() {
            if (!ended) {
                ended = true;
                closed = true;
                replies.add(Optional.empty());
                // As with a socket, the connection learns of its end after the current call.
                onLane(() -> {
                    connection.onClosed();
                    listener.closed(connection);
                    output.release();
                });
            }
        }

        @Override
        public void setReading(boolean on) {
            reading = on;
            if (on && input.hasRemaining()) {
                onLane(this::read);
            }
        }

        @Override
        public SaslExchange sasl() {
            if (sasl == null && listener.sasl() != null) {
                sasl = listener.sasl().begin(remoteAddress());
            }
            return sasl;
        }

        @Override
        public String remoteHost() {
            return client.host();
        }

        @Override
        public boolean isSecure() {
            return client.secure();
        }

        @Override
        public boolean isInProcess() {
            return true;
        }

        @Override
        public List<Id> identities() {
            return client.identities();
        }

        /** The port 0 shows operators that there is no socket. */
        @Override
        public String remoteAddress() {
            return "/" + client.host() + ":0";
        }
    }
}
