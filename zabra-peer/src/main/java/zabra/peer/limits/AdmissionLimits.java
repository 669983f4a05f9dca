package zabra.peer.limits;

/**
 * The limits on sessions and large requests that operators can change while the server runs.
 *
 * @param minSessionTimeoutMillis the shortest session timeout
 * @param maxSessionTimeoutMillis the longest
 * @param largeRequestMaxBytes large requests in flight, in bytes
 */
public record AdmissionLimits(
        int minSessionTimeoutMillis, int maxSessionTimeoutMillis, long largeRequestMaxBytes) {

    /** With other session timeouts. */
    public AdmissionLimits withSessionTimeouts(int minMillis, int maxMillis) {
        if (minMillis < 1 || minMillis > maxMillis) {
            throw new IllegalArgumentException(
                    "minSessionTimeout must be at least 1 and not larger than maxSessionTimeout");
        }
        return new AdmissionLimits(minMillis, maxMillis, largeRequestMaxBytes);
    }

    /** With another limit of large requests. */
    public AdmissionLimits withLargeRequestMaxBytes(long bytes) {
        return new AdmissionLimits(minSessionTimeoutMillis, maxSessionTimeoutMillis, bytes);
    }
}
