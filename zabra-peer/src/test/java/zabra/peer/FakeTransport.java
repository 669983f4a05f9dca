package zabra.peer;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import zabra.peer.port.SaslExchange;
import zabra.peer.port.Transport;
import zabra.protocol.JuteReader;

/** A socket in memory: keeps what was flushed, splits it into frames. */
final class FakeTransport implements Transport {
    private final ByteArrayOutputStream queued = new ByteArrayOutputStream();
    private final ByteArrayOutputStream flushed = new ByteArrayOutputStream();

    /** Whether the socket accepts nothing. */
    boolean full;

    boolean reading = true;
    boolean closed;
    boolean aborted;
    boolean scarce;
    SaslExchange sasl;

    @Override
    public void send(byte[] bytes, int offset, int length) {
        queued.write(bytes, offset, length);
    }

    @Override
    public void flush() {
        if (full) {
            return;
        }
        flushed.writeBytes(queued.toByteArray());
        queued.reset();
    }

    @Override
    public long pendingBytes() {
        return queued.size();
    }

    @Override
    public void closeAfterFlush() {
        flush();
        closed = true;
    }

    @Override
    public void abort() {
        queued.reset();
        closed = true;
        aborted = true;
    }

    @Override
    public void setReading(boolean wanted) {
        reading = wanted;
    }

    @Override
    public SaslExchange sasl() {
        return sasl;
    }

    @Override
    public String remoteHost() {
        return "127.0.0.1";
    }

    @Override
    public String remoteAddress() {
        return "/127.0.0.1:40000";
    }

    /** The frames that arrived since the last call, without their lengths. */
    List<JuteReader> frames() {
        byte[] all = flushed.toByteArray();
        int taken = 0;
        List<JuteReader> frames = new ArrayList<>();
        while (taken + 4 <= all.length) {
            int length = new JuteReader().wrap(all, taken, 4).readInt();
            if (taken + 4 + length > all.length) {
                break;
            }
            frames.add(new JuteReader().wrap(all, taken + 4, length));
            taken += 4 + length;
        }
        flushed.reset();
        flushed.write(all, taken, all.length - taken);
        return frames;
    }

    @Override
    public boolean areConnectionsScarce() {
        return scarce;
    }
}
