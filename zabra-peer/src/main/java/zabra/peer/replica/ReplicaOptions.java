package zabra.peer.replica;

/**
 * The settings of a replica.
 *
 * @param tickMillis the time unit; sessions expire on its multiples
 * @param throttledOpWaitMillis requests that waited longer are refused; 0: off
 * @param snapCount transactions between snapshots, roughly
 * @param snapshotsFollowTree whether a large tree waits for more than {@code snapCount}
 *     transactions
 * @param snapSizeBytes log bytes between snapshots, roughly; 0 or less: no limit
 */
public record ReplicaOptions(
        int tickMillis,
        long throttledOpWaitMillis,
        int snapCount,
        boolean snapshotsFollowTree,
        long snapSizeBytes,
        Containers containers) {
    /**
     * The check for unused containers and expired TTL znodes.
     *
     * @param maxPerMinute deletes per minute
     * @param maxNeverUsedMillis containers that never had a child are deleted after this; 0: never
     */
    public record Containers(long checkMillis, int maxPerMinute, long maxNeverUsedMillis) {}

    /** With defaults for the other settings. */
    public static ReplicaOptions of(int tickMillis, int snapCount) {
        return new ReplicaOptions(
                tickMillis,
                0,
                snapCount,
                true,
                4L << 30,
                new Containers(60_000, Integer.MAX_VALUE, 0));
    }
}
