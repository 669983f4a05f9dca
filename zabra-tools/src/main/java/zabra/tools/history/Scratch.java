package zabra.tools.history;

import java.nio.file.Path;

/**
 * The room for a {@link SortedTree}.
 *
 * @param directory takes a temporary file if the znodes need more than {@code heapBytes}
 */
public record Scratch(Path directory, long heapBytes) {
    /** Leaves enough of the heap for a second tree. */
    public static Scratch in(Path directory) {
        return new Scratch(directory, Runtime.getRuntime().maxMemory() / 4);
    }
}
