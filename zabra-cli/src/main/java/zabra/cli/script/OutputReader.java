package zabra.cli.script;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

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

    private static final Optional<MethodHandle> POLL = link();

    private OutputReader() {}

    /** Empty on a system without that call. */
    @SuppressWarnings("restricted") // The launcher allows native calls.
    private static Optional<MethodHandle> link() {
        try {
            Linker linker = Linker.nativeLinker();
            FunctionDescriptor type = FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
            return linker.defaultLookup().find("poll").map(at -> linker.downcallHandle(at, type));
        } catch (RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** False if the output is a file, or if the system cannot tell. */
    static boolean hasEnded() {
        if (POLL.isEmpty()) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocate(JAVA_LONG);
            request.set(JAVA_INT, 0, STANDARD_OUTPUT);
            request.set(JAVA_SHORT, EVENTS_OFFSET, POLLOUT);
            return (int) POLL.get().invokeExact(request, 1L, 0) > 0
                    && (request.get(JAVA_SHORT, RESULT_OFFSET) & POLLERR_OR_POLLHUP) != 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the operating system", e);
        }
    }
}
