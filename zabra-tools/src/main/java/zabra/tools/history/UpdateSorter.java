package zabra.tools.history;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import zabra.tools.history.SortedRuns.Run;

/**
 * Adds up the updates of each path, and sorts the paths. What exceeds a limit of heap goes to a
 * temporary file. One thread.
 */
final class UpdateSorter implements Closeable {
    private final long heapBytesMax;
    private final Map<String, ZnodeUpdate> recent = new LinkedHashMap<>();
    private final SortedRuns<ZnodeUpdate> runs;
    private long heapBytes;

    UpdateSorter(Scratch scratch) {
        heapBytesMax = scratch.heapBytes();
        runs =
                new SortedRuns<>(
                        scratch.directory(),
                        update -> update.path,
                        ZnodeUpdate::write,
                        ZnodeUpdate::read);
    }

    /** Fails with an {@link UncheckedIOException} if the temporary file cannot be written. */
    void add(ZnodeUpdate update) {
        ZnodeUpdate earlier = recent.get(update.path);
        heapBytes -= earlier == null ? 0 : earlier.heapBytes();
        ZnodeUpdate sum = earlier == null ? update : earlier.then(update);
        recent.put(sum.path, sum);
        heapBytes += sum.heapBytes();
        if (heapBytes > heapBytesMax) {
            runs.spill(recent.values());
            heapBytes = 0;
        }
    }

    /** The sum of each path. It may be called many times, but no update may be added afterwards. */
    Run<ZnodeUpdate> sorted() throws IOException {
        Run<ZnodeUpdate> all = runs.merge(recent.values());
        return new Run<>() {
            private ZnodeUpdate ahead = all.next();

            @Override
            public ZnodeUpdate next() throws IOException {
                ZnodeUpdate sum = null;
                while (ahead != null && (sum == null || sum.path.equals(ahead.path))) {
                    sum = sum == null ? ahead : sum.then(ahead);
                    ahead = all.next();
                }
                return sum;
            }
        };
    }

    @Override
    public void close() throws IOException {
        runs.close();
    }
}
