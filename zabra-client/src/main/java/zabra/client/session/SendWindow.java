package zabra.client.session;

/**
 * Limits the unanswered requests to what the server has recently answered in a sixteenth of the
 * session timeout. So the renewal of a lock waits about that long behind them.
 */
final class SendWindow {
    private static final int REQUESTS_MIN = 4;
    private static final long BYTES_MIN = 16 << 10;

    // These limit the wait if a fast server suddenly becomes slow.
    private static final int REQUESTS_MAX = 1_000;
    private static final long BYTES_MAX = 2 << 20;

    private static final class Answered {
        int requests;
        long bytes;
    }

    private final Timeouts timeouts;
    private Answered previous = new Answered();
    private Answered current = new Answered();
    private long period;

    SendWindow(Timeouts timeouts) {
        this.timeouts = timeouts;
    }

    void onAnswer(int requestBytes, long now) {
        advance(now);
        current.requests++;
        current.bytes += requestBytes;
    }

    /** Whether so many requests, of this total size, may be unanswered. */
    boolean allows(int requests, long bytes, long now) {
        advance(now);
        return requests
                        <= Math.min(
                                REQUESTS_MAX,
                                REQUESTS_MIN + Math.max(previous.requests, current.requests))
                && bytes
                        <= Math.min(BYTES_MAX, BYTES_MIN + Math.max(previous.bytes, current.bytes));
    }

    private void advance(long now) {
        long next = now / Math.max(1, timeouts.sessionMillis() / 16);
        if (next != period) {
            previous = next == period + 1 ? current : new Answered();
            current = new Answered();
            period = next;
        }
    }
}
