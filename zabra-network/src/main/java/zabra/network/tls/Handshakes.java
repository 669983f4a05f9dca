package zabra.network.tls;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import zabra.network.threads.Work;

/**
 * The connections that are in their TLS handshake. Their number is limited, and their computations
 * run on separate threads, so that other clients do not have to wait. If there is no room, the
 * connection that has been silent longest is closed. So somebody who opens connections and sends
 * nothing only loses these, and a crowd of real clients does not displace itself. Thread-safe.
 */
public final class Handshakes {
    /**
     * A connection that was silent for less time is still active: the network may be slow, or the
     * machine busy.
     */
    static final long SILENCE_NANOS = 1_000_000_000;

    private final int max;
    private final LongSupplier nanos;
    private final Executor work;
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private final LongAdder failed = new LongAdder();
    private final LongAdder exceeded = new LongAdder();

    /** One of them. Any thread. */
    interface Waiting {
        /**
         * Since when nothing came, though it is the client's turn; the present where it is ours.
         */
        long silentSince(long now);

        /** It must go, for others. */
        void giveUp();
    }

    /**
     * @param max at a time; 0 or less for any number
     * @param work runs their computations
     */
    public Handshakes(int max, Work work) {
        this(max, System::nanoTime, work);
    }

    Handshakes(int max, LongSupplier nanos, Executor work) {
        this.max = max;
        this.nanos = nanos;
        this.work = work;
    }

    Executor work() {
        return work;
    }

    long now() {
        return nanos.getAsLong();
    }

    /** Takes room for one more; false where there is none. */
    boolean admit(Waiting one) {
        Waiting silent = null;
        synchronized (waiting) {
            if (max > 0 && waiting.size() >= max) {
                exceeded.increment();
                silent = longestSilent();
                if (silent == null) {
                    return false;
                }
                waiting.remove(silent);
            }
            waiting.add(one);
        }
        if (silent != null) {
            silent.giveUp();
        }
        return true;
    }

    private Waiting longestSilent() {
        long now = nanos.getAsLong();
        Waiting found = null;
        long longest = SILENCE_NANOS - 1;
        for (Waiting one : waiting) {
            long silence = now - one.silentSince(now);
            if (silence > longest) {
                found = one;
                longest = silence;
            }
        }
        return found;
    }

    /** It is through, or gone. */
    void release(Waiting one) {
        synchronized (waiting) {
            waiting.remove(one);
        }
    }

    void countFailed() {
        failed.increment();
    }

    /** How many there are now. */
    public int outstanding() {
        synchronized (waiting) {
            return waiting.size();
        }
    }

    /** How many came to nothing, since start. */
    public long failedCount() {
        return failed.sum();
    }

    /** How often there were too many, since start. */
    public long exceededCount() {
        return exceeded.sum();
    }
}
