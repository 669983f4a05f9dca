package zabra.interop.javaclient;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.locks.LockSupport;

/** A socket with a slow uplink. */
final class SlowSocket extends Socket {
    private static final int CHUNK_BYTES = 16 << 10;
    private final long bytesPerSecond;

    SlowSocket(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += CHUNK_BYTES) {
                    int count = Math.min(CHUNK_BYTES, length - done);
                    LockSupport.parkNanos(count * 1_000_000_000L / bytesPerSecond);
                    out.write(bytes, offset + done, count);
                }
            }
        };
    }
}
