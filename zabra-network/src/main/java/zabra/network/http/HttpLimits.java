package zabra.network.http;

/**
 * What a connection may cost.
 *
 * @param connectionsMax at a time on one port; the oldest gives way to a newer one, so that nobody
 *     can keep a supervisor out
 * @param lifeMillis from connecting to the last byte of the answer; of what is long, between two
 *     pieces of it
 * @param lineBytesMax of the request's first line
 * @param headerBytesMax of all its headers
 */
public record HttpLimits(int connectionsMax, int lifeMillis, int lineBytesMax, int headerBytesMax) {
    /** Browsers send the cookies of a login proxy, and of all other ports of the host. */
    public static final HttpLimits DEFAULT = new HttpLimits(64, 30_000, 4096, 64 << 10);
}
