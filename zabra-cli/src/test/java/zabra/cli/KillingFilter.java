package zabra.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.stream.LongStream;

/** Runs a program under a filter of Linux that kills it for each optional system call. */
final class KillingFilter {
    /** All of systemd's groups @resources and @chown, sched_getattr and fadvise64. */
    private static final int[] CALLS =
            System.getProperty("os.arch").equals("amd64")
                    ? new int[] {
                        251, 237, 256, 279, 203, 314, 142, 144, 238, 141, 160, 92, 93, 94, 260, 315,
                        221
                    }
                    : new int[] {
                        30, 235, 238, 239, 122, 274, 118, 119, 237, 140, 164, 54, 55, 275, 223
                    };

    private static final int NO_NEW_PRIVILEGES = 38;
    private static final int SET_FILTER = 22;
    private static final long FILTER_MODE = 2;

    // Instructions of the kernel's filter language.
    private static final long LOAD_NUMBER = 0x20L;
    private static final long SKIP_ONE_UNLESS_EQUAL = 0x01000015L;
    private static final long KILL = 0x80000000_00000006L;
    private static final long ALLOW = 0x7fff0000_00000006L;

    private KillingFilter() {}

    /** The arguments are the program's path and its arguments. */
    public static void main(String[] args) throws Throwable {
        LongStream.Builder steps = LongStream.builder().add(LOAD_NUMBER);
        for (long call : CALLS) {
            steps.add(call << 32 | SKIP_ONE_UNLESS_EQUAL).add(KILL);
        }
        long[] program = steps.add(ALLOW).build().toArray();
        Arena arena = Arena.global();
        MemorySegment filter =
                arena.allocateFrom(
                        JAVA_LONG,
                        program.length,
                        arena.allocateFrom(JAVA_LONG, program).address());
        MethodHandle control =
                link(
                        "prctl",
                        FunctionDescriptor.of(
                                JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
        if ((int) control.invokeExact(NO_NEW_PRIVILEGES, 1L, 0L, 0L, 0L) != 0
                || (int) control.invokeExact(SET_FILTER, FILTER_MODE, filter.address(), 0L, 0L)
                        != 0) {
            throw new IllegalStateException("the kernel refuses the filter");
        }
        MemorySegment arguments = arena.allocate(ADDRESS, args.length + 1);
        for (int i = 0; i < args.length; i++) {
            arguments.setAtIndex(ADDRESS, i, arena.allocateFrom(args[i]));
        }
        int result =
                (int)
                        link("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS))
                                .invokeExact(arena.allocateFrom(args[0]), arguments);
        throw new IllegalStateException("execv has returned " + result);
    }

    // Java has no other way to these calls.
    @SuppressWarnings("restricted")
    private static MethodHandle link(String name, FunctionDescriptor form) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), form);
    }
}
