package zabra.bench.canary;

/** Runs tasks on the canary's thread, and advances the {@link AwakeClock} before each one. */
interface Scheduler {
    /** Any thread may call it. */
    void later(long delayMicros, Runnable task);
}
