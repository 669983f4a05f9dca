package zabra.server.config;

/**
 * The memory budget, and the limits of single clients within it.
 *
 * @param budgetBytes {@code memory.budgetBytes}; 0 to derive it from the heap
 * @param identityBytesMax {@code memory.identityBytes}: the heap for the identities of one
 *     connection
 * @param multiReadOpsMax {@code multiRead.maxOps}; 0 or less for no limit
 * @param multiReadBytesMax {@code multiRead.maxResponseBytes}; 0 or less for no limit
 */
public record MemoryConfig(
        long budgetBytes, int identityBytesMax, int multiReadOpsMax, long multiReadBytesMax) {
    public static final MemoryConfig DEFAULT = RequestKeys.memory(new Settings());
}
