package zabra.peer.limits;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The bytes of one {@link MemoryKind}, their limit, and the connections that wait for room.
 *
 * <p>A queue is fair by bytes: a claim is placed behind everything that its connection got before,
 * and a small claim before a large one. So no claim waits for ever. Clients with one request have a
 * queue of their own, which takes turns with that of clients with many. So a modest client does not
 * wait for a crowd of greedy ones.
 */
public final class Account extends SharedLimit {
    private static final class WaitQueue {
        private final PriorityQueue<Claim> waiting =
                new PriorityQueue<>(Comparator.comparingLong(claim -> claim.position));

        /** The position of the last claim that left the queue. */
        private long served;
    }

    private final WaitQueue single = new WaitQueue();
    private final WaitQueue pipelined = new WaitQueue();
    private boolean singleIsNext = true;

    private volatile boolean hasWaiters;

    Account(long max) {
        super(max);
    }

    /** For a kind that one thread measures as a whole. */
    public void set(long bytes) {
        long change = bytes - used();
        if (change != 0) {
            add(change);
        }
    }

    public boolean isFull() {
        return used() >= max();
    }

    public boolean hasWaiters() {
        return hasWaiters;
    }

    /** Whether there is so much room that nobody has to ask for it. */
    public boolean hasPlenty() {
        return !hasWaiters && used() < max() / 2;
    }

    /** Grants the claims that fit now. Call it after bytes were released. */
    public void grantWaiting() {
        if (hasWaiters) {
            grant(null);
        }
    }

    private synchronized void grant(Claim asking) {
        Claim claim;
        while ((claim = next()) != null && fits(claim.bytes)) {
            claim.queue.waiting.remove();
            claim.queue.served = claim.position;
            singleIsNext = claim.queue != single;
            claim.hold();
            if (claim != asking) {
                claim.granted.run();
            }
        }
        hasWaiters = claim != null;
    }

    private Claim next() {
        boolean fromSingle =
                pipelined.waiting.isEmpty() || (singleIsNext && !single.waiting.isEmpty());
        return (fromSingle ? single : pipelined).waiting.peek();
    }

    /**
     * A claim leaves as much for smaller ones as it takes. A very large one waits until little is
     * in use.
     */
    private boolean fits(long bytes) {
        return used() + 2 * bytes <= max() || used() <= max() / 4;
    }

    /** Whether a claim is too small to delay those in the queue. */
    private boolean mayPass(long bytes) {
        return bytes <= max() / 32 && used() + bytes <= max() / 4 * 3;
    }

    /**
     * The room that one connection needs for its next request or reply. Only that connection's
     * thread.
     */
    public final class Claim {
        private final Runnable granted;
        private long bytes;
        private WaitQueue queue;
        private long position;
        private volatile boolean held;

        /**
         * @param granted called on any thread when the claim has waited and is held now; must not
         *     block
         */
        public Claim(Runnable granted) {
            this.granted = granted;
        }

        /**
         * Whether the bytes are reserved. If not, the claim waits. May be called again and again.
         *
         * @param hasMore whether the connection has other requests
         */
        public boolean acquire(long wanted, boolean hasMore) {
            if (held && wanted > 2 * bytes) {
                release();
            }
            if (bytes == 0) {
                bytes = wanted;
                synchronized (Account.this) {
                    if (mayPass(wanted)) {
                        hold();
                    } else {
                        WaitQueue chosen = hasMore ? pipelined : single;
                        position = Math.max(chosen == queue ? position : 0, chosen.served) + wanted;
                        queue = chosen;
                        queue.waiting.add(this);
                        grant(this);
                    }
                }
            }
            return held;
        }

        private void hold() {
            add(bytes);
            held = true;
        }

        public boolean isHeld() {
            return held;
        }

        public boolean isWaiting() {
            return bytes != 0 && !held;
        }

        /** Returns the bytes, or leaves the queue. */
        public void release() {
            if (bytes == 0) {
                return;
            }
            synchronized (Account.this) {
                if (held) {
                    add(-bytes);
                } else {
                    queue.waiting.remove(this);
                }
                held = false;
                bytes = 0;
                grant(null);
            }
        }
    }
}
