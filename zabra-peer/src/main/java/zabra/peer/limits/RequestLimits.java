package zabra.peer.limits;

import java.util.Set;

/**
 * The limits that a connection applies to requests.
 *
 * @param maxFrameBytes the longest frame of a client ({@code jute.maxbuffer})
 * @param outstandingPerConnectionMax requests in flight of one connection before its socket is not
 *     read
 * @param outstandingMax requests in flight of all connections before sockets with at least one are
 *     not read ({@code globalOutstandingLimit})
 * @param largeThresholdBytes longer requests count for {@code largeRequestMaxBytes}; -1: off
 * @param requiredSchemes a connection must have an identity of one of these schemes; empty: none
 *     required
 */
public record RequestLimits(
        int maxFrameBytes,
        int outstandingPerConnectionMax,
        int outstandingMax,
        long largeThresholdBytes,
        Set<String> requiredSchemes) {
    public static final RequestLimits DEFAULT =
            new RequestLimits(0xfffff, 1_000, 100_000, -1, Set.of());

    /**
     * The bytes of all requests in flight. This is enough for full batches. Other requests wait in
     * the sockets, where no garbage collector copies them.
     */
    public static final long OUTSTANDING_BYTES_MAX = 3L << 20;
}
