package zabra.peer.load;

/**
 * What a server has recorded about its load. Thread-safe.
 *
 * @param now the last five seconds
 * @param recent the last five minutes
 */
public record Accounting(
        SampleWindow now, SampleWindow recent, RecentList<SlowRequest> slow, EndedSessions ended) {
    /** Longer paths and names are cut. */
    public static final int TEXT_MAX = 200;

    private static final long WINDOW_BYTES_MIN = 256 << 10;
    private static final long WINDOW_BYTES_MAX = 2 << 20;

    /** Each window takes up to a hundredth of the memory budget's size. */
    public static Accounting of(long budgetBytes, long nowMillis) {
        long bytes = Math.clamp(budgetBytes / 100, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX);
        return new Accounting(
                new SampleWindow(5_000, bytes, nowMillis),
                new SampleWindow(300_000, bytes, nowMillis),
                new RecentList<>(100),
                new EndedSessions());
    }

    public static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_MAX));
    }

    /** Frees old samples, also when no new ones come. */
    public void expire(long nowMillis) {
        now.expire(nowMillis);
        recent.expire(nowMillis);
    }

    /** An upper bound for the memory of the samples. */
    public long heapBytes() {
        return now.heapBytes() + recent.heapBytes();
    }
}
