package zabra.peer.stats;

import java.util.Arrays;

/**
 * A histogram with count, sum, minimum, maximum and percentiles. One thread adds values, without
 * allocation. Any thread reads, and may see numbers of slightly different moments.
 */
public final class Distribution {
    /** Buckets for each doubling: a percentile is at most 25 % too high. */
    private static final int STEPS = 4;

    private static final int STEP_BITS = 2;

    private final long[] buckets = new long[(Long.SIZE - STEP_BITS) * STEPS];
    private volatile boolean resetWanted;
    private long count;
    private long total;
    private long min = Long.MAX_VALUE;
    private long max;

    /** Adds a value; a negative one counts as 0. */
    public void add(long value) {
        add(value, 1);
    }

    /** Adds a value several times. */
    public void add(long value, long times) {
        if (resetWanted) {
            reset();
        }
        long known = Math.max(0, value);
        buckets[bucket(known)] += times;
        count += times;
        total += known * times;
        min = Math.min(min, known);
        max = Math.max(max, known);
    }

    private void reset() {
        resetWanted = false;
        Arrays.fill(buckets, 0);
        count = 0;
        total = 0;
        min = Long.MAX_VALUE;
        max = 0;
    }

    private static int bucket(long value) {
        if (value < STEPS) {
            return (int) value;
        }
        int doublings = Long.SIZE - 1 - Long.numberOfLeadingZeros(value);
        int step = (int) (value >>> (doublings - STEP_BITS)) & (STEPS - 1);
        return (doublings - STEP_BITS + 1) * STEPS + step;
    }

    /** The greatest value of a bucket. */
    private static long end(int bucket) {
        if (bucket < STEPS) {
            return bucket;
        }
        int shift = bucket / STEPS - 1;
        return ((long) (STEPS + bucket % STEPS + 1) << shift) - 1;
    }

    /** Clears all values before the next is added. Any thread. */
    public void requestReset() {
        resetWanted = true;
    }

    public long count() {
        return resetWanted ? 0 : count;
    }

    public long total() {
        return resetWanted ? 0 : total;
    }

    /** 0 if there are no values. */
    public long min() {
        long least = min;
        return resetWanted || least == Long.MAX_VALUE ? 0 : least;
    }

    public long max() {
        return resetWanted ? 0 : max;
    }

    /** 0 if there are no values. */
    public double average() {
        long values = count();
        return values == 0 ? 0 : (double) total() / values;
    }

    /** The percentile for a share from 0 to 1; 0 if there are no values. */
    public long percentile(double share) {
        long wanted = (long) Math.ceil(count() * share);
        long seen = 0;
        for (int i = 0; i < buckets.length && wanted > 0; i++) {
            seen += buckets[i];
            if (seen >= wanted) {
                return Math.min(end(i), max);
            }
        }
        return 0;
    }

    /** How many values do not exceed this one, counting whole buckets. */
    public long countUpTo(long value) {
        long seen = 0;
        for (int i = 0; i < buckets.length && end(i) <= value; i++) {
            seen += buckets[i];
        }
        return resetWanted ? 0 : seen;
    }
}
