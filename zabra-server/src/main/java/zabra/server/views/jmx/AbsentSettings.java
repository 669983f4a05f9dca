package zabra.server.views.jmx;

/**
 * JMX attributes for queues, caches and delays that Zabra lacks. Monitors ask for them, so they
 * report ZooKeeper's value for "none" or "not limited".
 */
final class AbsentSettings {
    private static final int NOT_LIMITED = -1;

    private AbsentSettings() {}

    /** Adds the attributes for request processing. */
    static void serverTo(Bean bean) {
        bean.with("ResponseCachingEnabled", boolean.class, () -> false)
                .with("RequestThrottleDropStale", boolean.class, () -> false)
                .with("RequestStaleConnectionCheck", boolean.class, () -> false)
                .with("RequestStaleLatencyCheck", boolean.class, () -> false)
                .with("RequestThrottleStallTime", int.class, () -> 0)
                .with("FlushDelay", long.class, () -> 0L)
                .with("MaxWriteQueuePollTime", long.class, () -> 0L)
                .with("MaxBatchSize", int.class, () -> 0)
                .with("CommitProcMaxReadBatchSize", int.class, () -> NOT_LIMITED)
                .with("CommitProcMaxCommitBatchSize", int.class, () -> NOT_LIMITED);
    }

    /** Adds the attributes for syncing learners. */
    static void teacherTo(Bean bean) {
        bean.with("MaxConcurrentSnapSyncs", int.class, () -> Integer.MAX_VALUE)
                .with("MaxConcurrentDiffSyncs", int.class, () -> Integer.MAX_VALUE);
    }
}
