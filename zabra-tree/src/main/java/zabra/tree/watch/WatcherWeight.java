package zabra.tree.watch;

/**
 * About the heap that the watches of one connection take, as if it shared no path.
 *
 * @param missingBytes the part for paths that do not exist
 * @param peakBytes the most that {@code bytes} has been
 */
public record WatcherWeight(long bytes, long missingBytes, long peakBytes) {}
