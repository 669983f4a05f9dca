package zabra.peer.network;

import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/**
 * Chooses the receiver of a connection by its first four bytes, and passes everything on to it.
 * Loop only.
 */
final class ReceiverChoice implements Receiver {
    private final ByteBuffer first = ByteBuffer.allocate(Integer.BYTES);
    private final IntFunction<Receiver> choice;
    private final Runnable closedEarly;

    /** Null until four bytes have come. */
    private Receiver chosen;

    ReceiverChoice(IntFunction<Receiver> choice, Runnable closedEarly) {
        this.choice = choice;
        this.closedEarly = closedEarly;
    }

    @Override
    public void bytes(byte[] bytes, int length) {
        if (chosen == null) {
            int earlier = first.position();
            first.put(bytes, 0, Math.min(length, first.remaining()));
            if (first.hasRemaining()) {
                return;
            }
            chosen = choice.apply(first.getInt(0));
            chosen.bytes(first.array(), earlier);
        }
        chosen.bytes(bytes, length);
    }

    @Override
    public void endOfRead() {
        if (chosen != null) {
            chosen.endOfRead();
        }
    }

    @Override
    public void writable() {
        if (chosen != null) {
            chosen.writable();
        }
    }

    @Override
    public void closed() {
        if (chosen == null) {
            closedEarly.run();
        } else {
            chosen.closed();
        }
    }
}
