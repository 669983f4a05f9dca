package zabra.tools.backup;

import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Collects one piece of the log outside the heap. One thread. */
final class PieceBuffer extends OutputStream {
    private ByteBuffer bytes = ByteBuffer.allocateDirect(0);

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        if (bytes.remaining() < length) {
            bytes = ByteBuffer.allocateDirect((size() + length) / 2 * 3 + 1).put(bytes.flip());
        }
        bytes.put(source, offset, length);
    }

    int size() {
        return bytes.position();
    }

    /** Valid until the next write. */
    ByteBuffer content() {
        return bytes.slice(0, size());
    }

    void reset() {
        bytes.clear();
    }
}
