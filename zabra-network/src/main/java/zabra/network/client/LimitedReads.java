package zabra.network.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Chooses the size of a socket's reads as Netty does, but never above what the connection has room
 * for.
 */
@SuppressWarnings("deprecation") // The allocator's own signature has the deprecated Handle.
final class LimitedReads extends AdaptiveRecvByteBufAllocator {
    private IntSupplier bytesMax = () -> Integer.MAX_VALUE;

    /** Null if each read needs its own buffer. */
    private ByteBuf shared;

    /** The channel's event loop. */
    void limitTo(IntSupplier bytes) {
        bytesMax = bytes;
    }

    /**
     * Reads into a buffer that all channels of the event loop share. The channel's handler must
     * release it before the loop reads again.
     */
    void readInto(ByteBuf buffer) {
        shared = buffer;
    }

    @Override
    public Handle newHandle() {
        return new Limited((ExtendedHandle) super.newHandle());
    }

    private final class Limited extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle adaptive;

        Limited(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            int size = Math.min(guess(), bytesMax.getAsInt());
            if (shared == null || size > shared.capacity()) {
                return allocator.ioBuffer(size);
            }
            // Netty fills a buffer up to its end.
            int start = shared.capacity() - size;
            return shared.setIndex(start, start).retain();
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return adaptive.continueReading(maybeMore);
        }
    }
}
