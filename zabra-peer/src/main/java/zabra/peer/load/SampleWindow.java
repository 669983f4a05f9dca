package zabra.peer.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The samples of a recent period. When they fill their memory, it drops some at random, and raises
 * the weights of the others so that all expected sums stay the same. Thread-safe.
 */
public final class SampleWindow {
    private final long lengthMillis;
    private final long bytesMax;
    private final long startMillis;
    private final SplittableRandom random = new SplittableRandom(0);
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    private long bytes;

    SampleWindow(long lengthMillis, long bytesMax, long nowMillis) {
        this.lengthMillis = lengthMillis;
        this.bytesMax = bytesMax;
        this.startMillis = nowMillis;
    }

    synchronized void add(Sample sample) {
        expire(sample.millis());
        keep(sample);
        if (bytes > bytesMax) {
            thin();
        }
    }

    private void keep(Sample sample) {
        samples.add(sample);
        bytes += sample.heapBytes();
    }

    synchronized void expire(long nowMillis) {
        while (!samples.isEmpty() && samples.getFirst().millis() <= nowMillis - lengthMillis) {
            bytes -= samples.removeFirst().heapBytes();
        }
    }

    private void thin() {
        double total = 0;
        for (Sample sample : samples) {
            total += sample.totalSize() * sample.heapBytes();
        }
        // With this threshold, at most three quarters of the memory are expected to stay.
        double threshold = total / (0.75 * bytesMax);
        bytes = 0;
        for (int left = samples.size(); left > 0; left--) {
            Sample sample = samples.removeFirst();
            double chance = sample.totalSize() / threshold;
            if (chance >= 1) {
                keep(sample);
            } else if (random.nextDouble() < chance) {
                keep(sample.times(1 / chance));
            }
        }
    }

    public synchronized List<Sample> samples(long nowMillis) {
        expire(nowMillis);
        return List.copyOf(samples);
    }

    /** The period that the samples cover. It is shorter after a start. */
    public double seconds(long nowMillis) {
        return Math.clamp(nowMillis - startMillis, 1000, lengthMillis) / 1000.0;
    }

    synchronized long heapBytes() {
        return bytes;
    }
}
