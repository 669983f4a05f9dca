package zabra.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/** The bytes as they are. */
final class PlainChannel implements StreamChannel {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel socket;
    private final SelectionKey key;

    /** Bytes the socket did not take; ready to be read from. */
    private ByteBuffer unsent = NOTHING;

    /**
     * @param key of a connected socket that does not block
     */
    PlainChannel(SelectionKey key) {
        this.socket = (SocketChannel) key.channel();
        this.key = key;
    }

    @Override
    public int read(ByteBuffer in) throws IOException {
        return socket.read(in);
    }

    @Override
    public void write(ByteBuffer out) throws IOException {
        if (!isClogged()) {
            socket.write(out);
        }
        if (out.hasRemaining()) {
            keep(out);
            key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        }
    }

    private void keep(ByteBuffer out) {
        int length = out.remaining();
        if (unsent.capacity() - unsent.limit() < length) {
            unsent = ByteBuffer.allocateDirect(2 * unsent.remaining() + length).put(unsent).flip();
        }
        int end = unsent.limit();
        unsent.limit(end + length).slice(end, length).put(out);
    }

    @Override
    public boolean isClogged() {
        return unsent.hasRemaining();
    }

    @Override
    public void onWritable() throws IOException {
        socket.write(unsent);
        if (!unsent.hasRemaining()) {
            unsent = NOTHING;
            key.interestOps(SelectionKey.OP_READ);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
