package zabra.peer;

import java.util.Set;
import zabra.peer.memory.MemoryLimits;

/**
 * Limits and times of a peer.
 *
 * @param tickMillis the time unit; sessions expire on its multiples
 * @param minSessionTimeoutMillis the shortest session timeout
 * @param maxSessionTimeoutMillis the longest
 * @param maxFrameBytes the longest frame of a client ({@code jute.maxbuffer})
 * @param outstandingPerConnectionMax requests in flight of one connection before its socket is not
 *     read
 * @param outstandingMax requests in flight of all connections before sockets with at least one are
 *     not read ({@code globalOutstandingLimit})
 * @param outstandingBytesMax the same, in bytes of requests
 * @param largeRequestThresholdBytes longer requests count for {@code largeRequestMaxBytes}; -1: off
 * @param largeRequestMaxBytes large requests in flight, in bytes
 * @param memory the memory budget
 * @param throttledOpWaitMillis requests that waited longer are refused; 0: off
 * @param snapCount transactions between snapshots, roughly
 * @param snapSizeBytes log bytes between snapshots, roughly; 0 or less: no limit
 * @param containerCheckMillis the interval of the container and TTL check
 * @param containerMaxPerMinute deletes per minute of that check
 * @param containerMaxNeverUsedMillis containers that never had a child are deleted after this; 0:
 *     never
 * @param connectionThrottle how fast sessions may be opened
 * @param requiredSchemes a connection must have an identity of one of these schemes; empty: none
 *     required
 */
public record PeerOptions(
        int tickMillis,
        int minSessionTimeoutMillis,
        int maxSessionTimeoutMillis,
        int maxFrameBytes,
        int outstandingPerConnectionMax,
        int outstandingMax,
        long outstandingBytesMax,
        long largeRequestThresholdBytes,
        long largeRequestMaxBytes,
        MemoryLimits memory,
        long throttledOpWaitMillis,
        int snapCount,
        long snapSizeBytes,
        long containerCheckMillis,
        int containerMaxPerMinute,
        long containerMaxNeverUsedMillis,
        ConnectionThrottle.Options connectionThrottle,
        Set<String> requiredSchemes) {

    /**
     * Thousands of kilobytes are enough for full batches. Other requests wait in the sockets, where
     * no garbage collector copies them. Here a request takes its size several times.
     */
    private static final long OUTSTANDING_BYTES_MAX = 3L << 20;

    /** The defaults of a server with the given tick. */
    public static PeerOptions defaults(int tickMillis) {
        return new PeerOptions(
                tickMillis,
                2 * tickMillis,
                20 * tickMillis,
                0xfffff,
                1_000,
                100_000,
                OUTSTANDING_BYTES_MAX,
                -1,
                100L << 20,
                MemoryLimits.ofHeap(1L << 30),
                0,
                100_000,
                4L << 30,
                60_000,
                10_000,
                0,
                ConnectionThrottle.Options.OFF,
                Set.of());
    }

    /** The same with another memory budget. */
    public PeerOptions with(MemoryLimits other) {
        return new PeerOptions(
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                maxFrameBytes,
                outstandingPerConnectionMax,
                outstandingMax,
                outstandingBytesMax,
                largeRequestThresholdBytes,
                largeRequestMaxBytes,
                other,
                throttledOpWaitMillis,
                snapCount,
                snapSizeBytes,
                containerCheckMillis,
                containerMaxPerMinute,
                containerMaxNeverUsedMillis,
                connectionThrottle,
                requiredSchemes);
    }
}
