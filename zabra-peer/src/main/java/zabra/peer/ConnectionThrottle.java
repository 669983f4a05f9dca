package zabra.peer;

import java.util.random.RandomGenerator;
import zabra.peer.stats.Distribution;

/**
 * Limits how fast sessions are opened. Each session takes tokens from a bucket, which is filled at
 * regular intervals. In addition clients can be refused at random, with a probability that rises
 * while the bucket is empty and falls while it has enough tokens (the BLUE scheme). A refused
 * client is disconnected without an answer, and tries again or elsewhere.
 *
 * <p>Thread-safe: the lanes share one. It is in this package because {@link Options} is part of the
 * public configuration.
 */
public final class ConnectionThrottle {
    /**
     * The settings.
     *
     * @param tokens the size of the bucket; 0 or less: no limit
     * @param fillMillis the interval at which tokens are added
     * @param fillCount tokens added each time
     * @param freezeMillis the least time between two changes of the probability; -1: no random
     *     refusals
     * @param dropIncrease added to the probability while the bucket is empty
     * @param dropDecrease subtracted from it while there are enough tokens
     * @param decreaseRatio the share of free tokens that is enough
     * @param weighted whether new and returning sessions take different numbers of tokens
     * @param globalWeight tokens of a new session
     * @param renewWeight tokens of a returning session
     */
    public record Options(
            int tokens,
            long fillMillis,
            int fillCount,
            long freezeMillis,
            double dropIncrease,
            double dropDecrease,
            double decreaseRatio,
            boolean weighted,
            int globalWeight,
            int renewWeight) {
        public static final Options OFF = new Options(0, 1, 1, -1, 0.02, 0.002, 0, false, 3, 2);
    }

    private volatile Options options;
    private final RandomGenerator random;
    private int capacity;
    private long tokens;
    private long filledMillis;
    private long changedMillis;
    private double dropProbability;
    private long refused;
    private final Distribution deficits = new Distribution();

    public ConnectionThrottle(Options options, RandomGenerator random, long nowMillis) {
        this.options = options;
        this.random = random;
        this.capacity = capacity(options);
        this.tokens = capacity;
        this.filledMillis = nowMillis;
        this.changedMillis = nowMillis;
    }

    /** With weights the bucket is larger, so that it still has room for as many new sessions. */
    private static int capacity(Options options) {
        return options.weighted() ? options.tokens() * options.globalWeight() : options.tokens();
    }

    /** Changes the settings. The tokens that are missing from the bucket stay missing. */
    public synchronized void change(Options next) {
        int before = capacity;
        options = next;
        capacity = capacity(next);
        tokens = Math.clamp(tokens + capacity - before, 0, Math.max(0, capacity));
        if (next.tokens() <= 0 || next.freezeMillis() < 0) {
            dropProbability = 0;
        }
    }

    /**
     * Takes the tokens of one session.
     *
     * @param renew whether the client returns with a session
     * @return false if the client must be disconnected
     */
    public boolean admit(boolean renew, long nowMillis) {
        if (options.tokens() <= 0) {
            return true;
        }
        return take(renew, nowMillis);
    }

    private synchronized boolean take(boolean renew, long nowMillis) {
        fill(nowMillis);
        int weight =
                options.weighted() ? (renew ? options.renewWeight() : options.globalWeight()) : 1;
        if (options.freezeMillis() >= 0 && isDropped(nowMillis)) {
            refused++;
            return false;
        }
        if (tokens < weight) {
            refused++;
            deficits.add(weight - tokens);
            return false;
        }
        tokens -= weight;
        return true;
    }

    private void fill(long nowMillis) {
        long times = (nowMillis - filledMillis) / Math.max(1, options.fillMillis());
        if (times > 0) {
            filledMillis += times * Math.max(1, options.fillMillis());
            tokens = Math.min(capacity, tokens + times * options.fillCount());
        }
    }

    private boolean isDropped(long nowMillis) {
        if (nowMillis - changedMillis > options.freezeMillis()) {
            if (tokens == 0) {
                dropProbability = Math.min(1, dropProbability + options.dropIncrease());
                changedMillis = nowMillis;
            } else if (tokens >= capacity * options.decreaseRatio()) {
                dropProbability = Math.max(0, dropProbability - options.dropDecrease());
                changedMillis = nowMillis;
            }
        }
        return random.nextDouble() < dropProbability;
    }

    /** Clients refused since the start. */
    public synchronized long refusedCount() {
        return refused;
    }

    /** How many tokens were missing each time that a client was refused for it. */
    public Distribution deficits() {
        return deficits;
    }

    /** The probability of a random refusal, from 0 to 1. */
    public synchronized double dropProbability() {
        return dropProbability;
    }
}
