package zabra.bench.canary;

/** The number, the sum and the longest of some outages. */
public record Downtime(long outages, long outageMillis, long longestOutageMillis) {
    static final Downtime NONE = new Downtime(0, 0, 0);

    /** With one more outage, unless its length is 0. */
    Downtime plus(long millis) {
        return millis == 0
                ? this
                : new Downtime(
                        outages + 1, outageMillis + millis, Math.max(longestOutageMillis, millis));
    }
}
