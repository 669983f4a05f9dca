package zabra.bench;

import java.nio.ByteBuffer;

/** Keeps the start of a frame between two reads, so that connections can share a read buffer. */
public final class PartialFrame {
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    public int length() {
        return bytes.remaining();
    }

    /** Moves the kept bytes into {@code in}. */
    public void restore(ByteBuffer in) {
        if (bytes.hasRemaining()) {
            in.put(bytes);
        }
    }

    /** Keeps the unread bytes of {@code in}. */
    public void keep(ByteBuffer in) {
        if (bytes.capacity() < in.remaining()) {
            bytes = ByteBuffer.allocate(in.remaining() * 2);
        }
        bytes.clear().put(in).flip();
    }
}
