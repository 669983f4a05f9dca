package zabra.peer.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A connection that knows who listens to it, what was sent, and whether it was closed. */
record FakeWire(
        String name,
        Optional<String> whyClosed,
        boolean[] closed,
        boolean[] full,
        Receiver[] receiver,
        List<byte[]> output)
        implements Wire {
    FakeWire(String name) {
        this(name, Optional.empty());
    }

    FakeWire(String name, Optional<String> whyClosed) {
        this(name, whyClosed, new boolean[1], new boolean[1], new Receiver[1], new ArrayList<>());
    }

    /** The other end closes it. */
    void end() {
        closed[0] = true;
        receiver[0].closed();
    }

    /** A full wire takes no output. */
    void setFull(boolean isFull) {
        full[0] = isFull;
    }

    @Override
    public String remoteHost() {
        return name;
    }

    @Override
    public void receive(Receiver taker) {
        receiver[0] = taker;
    }

    @Override
    public void reading(boolean wanted) {}

    @Override
    public void send(byte[] bytes, int length, Runnable sent) {
        output.add(Arrays.copyOf(bytes, length));
    }

    @Override
    public boolean isWritable() {
        return !full[0];
    }

    @Override
    public void write(Piece piece) {}

    @Override
    public void flush() {}

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public boolean isOpen() {
        return !closed[0];
    }

    @Override
    public void close() {
        closed[0] = true;
    }

    @Override
    public void breakWhenSilent(int millis) {}

    @Override
    public String toString() {
        return name;
    }
}
