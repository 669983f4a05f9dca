package zabra.interop.workload;

/** Work that a client repeats. The benchmark measures the time and the servers' CPU of each run. */
interface Workload {
    /** Does what the next run needs. This is not measured. */
    default void prepare() throws Exception {}

    /** Returns the number of operations. */
    double run() throws Exception;
}
