package zabra.server.run;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * Slows a snapshot down, so that it leaves CPU time for requests. Every few milliseconds the reader
 * pauses for as long as it has worked. Work includes the visitor's writes and syncs, so the disk is
 * free for the log half of the time. One thread, one use.
 */
final class PacedImage implements StateImage {
    /** A shorter pause would not help other threads. */
    static final long WORK_MIN_NANOS = 2_000_000;

    /** Limits the pause after a disk has stalled. */
    static final long REST_MAX_NANOS = 50_000_000;

    /** Znodes per clock reading, which costs as much as a znode. */
    static final int STEP = 64;

    /** Large znodes count for more, so that a slow disk is seen to make progress. */
    private static final int STEP_BYTES = 4 << 10;

    private final StateImage image;
    private final LongSupplier nanos;
    private final LongConsumer rest;

    /**
     * @param nanos a monotonic clock
     * @param rest waits for that many nanoseconds; may return earlier
     */
    PacedImage(StateImage image, LongSupplier nanos, LongConsumer rest) {
        this.image = image;
        this.nanos = nanos;
        this.rest = rest;
    }

    @Override
    public long lastZxid() {
        return image.lastZxid();
    }

    @Override
    public long digest() {
        return image.digest();
    }

    @Override
    public long znodeCount() {
        return image.znodeCount();
    }

    @Override
    public void accept(StateVisitor visitor) {
        image.accept(new Paced(visitor));
    }

    private final class Paced extends DelegatingVisitor {
        private long since = nanos.getAsLong();
        private int znodes;

        Paced(StateVisitor visitor) {
            super(visitor);
        }

        @Override
        public void znode(ZnodeRecord record) {
            super.znode(record);
            znodes += 1 + record.dataLength / STEP_BYTES;
            if (znodes >= STEP) {
                znodes = 0;
                long worked = nanos.getAsLong() - since;
                if (worked >= WORK_MIN_NANOS) {
                    rest.accept(Math.min(worked, REST_MAX_NANOS));
                    since = nanos.getAsLong();
                }
            }
        }
    }
}
