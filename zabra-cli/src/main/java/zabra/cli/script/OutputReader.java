package zabra.cli.script;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import zabra.tools.script.Posix;

/**
 * The process that reads the standard output. Java learns of its end only from a failed write, so
 * this class asks poll(2).
 */
final class OutputReader {
    private static final int STANDARD_OUTPUT = 1;
    private static final short POLLOUT = 4;
    private static final int POLLERR_OR_POLLHUP = 8 | 16;

    // The fields of struct pollfd.
    private static final int EVENTS_OFFSET = 4;
    private static final int RESULT_OFFSET = 6;

    private OutputReader() {}

    /** False if the output is a file. */
    static boolean hasEnded() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocate(JAVA_LONG);
            request.set(JAVA_INT, 0, STANDARD_OUTPUT);
            request.set(JAVA_SHORT, EVENTS_OFFSET, POLLOUT);
            return Posix.call("poll", request.address(), 1, 0) > 0
                    && (request.get(JAVA_SHORT, RESULT_OFFSET) & POLLERR_OR_POLLHUP) != 0;
        }
    }
}
