package zabra.bench.canary;

import java.util.List;
import java.util.function.Predicate;

/**
 * Says when the canary asks the servers for their products. It asks after each new connection,
 * because only a restart changes a product. While a connected server tells nothing, it asks again:
 * first at once, and then less and less often.
 */
final class ProductQuestion {
    private static final long RETRY_MICROS_MIN = 100_000;
    private static final long RETRY_MICROS_MAX = 60_000_000;

    private final List<String> servers;
    private final AwakeClock clock;
    private long dueMicros = Long.MAX_VALUE;
    private long retryMicros = RETRY_MICROS_MIN;
    private boolean hasNewConnection;
    private boolean isAsking;

    ProductQuestion(List<String> servers, AwakeClock clock) {
        this.servers = servers;
        this.clock = clock;
    }

    void onConnected() {
        hasNewConnection = true;
        retryMicros = RETRY_MICROS_MIN;
    }

    /** Whether the servers have yet to be heard since the last new connection. */
    boolean isOpen() {
        return hasNewConnection || isAsking;
    }

    /** Returns true if the caller must ask now. */
    boolean begin() {
        if (isAsking || (!hasNewConnection && clock.awakeMicros() < dueMicros)) {
            return false;
        }
        hasNewConnection = false;
        isAsking = true;
        return true;
    }

    /**
     * @param told in the order of the servers; empty for a server that has not told its product
     */
    void onAnswers(List<String> told, Predicate<String> isConnected) {
        isAsking = false;
        dueMicros = Long.MAX_VALUE;
        for (int i = 0; i < servers.size(); i++) {
            if (told.get(i).isEmpty() && isConnected.test(servers.get(i))) {
                dueMicros = clock.awakeMicros() + retryMicros;
            }
        }
        retryMicros = Math.min(2 * retryMicros, RETRY_MICROS_MAX);
    }
}
