package zabra.bench.load;

/**
 * One step of a benchmark on one load thread: preparation, measurement or clean-up.
 *
 * @param source what to send
 * @param limit requests over all connections of all threads; {@link Long#MAX_VALUE}: until stopped
 * @param schedule null for the closed loop
 * @param ignoredError an error code that counts as success, 0 for none
 * @param strict whether an error reply ends the benchmark
 */
record LoadPhase(
        RequestSource source, long limit, SendSchedule schedule, int ignoredError, boolean strict) {
    /** So many requests as fast as they go; an error ends the benchmark. */
    static LoadPhase chore(RequestSource source, long limit, int ignoredError) {
        return new LoadPhase(source, limit, null, ignoredError, true);
    }
}
