package zabra.storage;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Asks the operating system to forget what it keeps in memory of a file. Where it has no such call,
 * or native or {@link OptionalCalls} are not allowed, nothing happens.
 *
 * <p>A log is written once and hardly ever read. Left alone it takes page after page of fresh
 * memory, which costs more time than the copying, most of all in a virtual machine whose host takes
 * back what is free; with the old pages given back, the next ones are the same, still warm.
 */
public final class PageCache {

    /** Made at leisure, because that takes some ten milliseconds. */
    private static volatile Optional<NativeFiles> linked = Optional.empty();

    private static volatile boolean tried;

    private PageCache() {}

    /**
     * Makes {@link #forget} work where it can. Any thread that has time; more than once is fine.
     */
    public static void link() {
        if (!tried) {
            tried = true;
            linked = OptionalCalls.areAllowed() ? NativeFiles.link() : Optional.empty();
        }
    }

    /**
     * Nobody will read these bytes soon. Only what was synced is forgotten, in whole pages. Any
     * thread.
     *
     * @param from inclusive, bytes
     * @param to exclusive, bytes
     */
    static void forget(Path file, long from, long to) {
        if (from < to) {
            linked.ifPresent(calls -> calls.forget(file, from, to));
        }
    }
}
