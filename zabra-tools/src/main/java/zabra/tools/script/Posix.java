package zabra.tools.script;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The C library's calls for processes, for which Java has no method. The numbers are those of both
 * Linux and macOS. A string has one character for each byte. Thread-safe.
 */
@SuppressWarnings("restricted")
public final class Posix {
    public static final int SIGHUP = 1;
    public static final int SIGINT = 2;
    public static final int SIGQUIT = 3;
    static final int SIGKILL = 9;
    static final int SIGPIPE = 13;
    public static final int SIGTERM = 15;
    public static final long SIG_DFL = 0;
    public static final long SIG_IGN = 1;

    private static final int ARGUMENTS = 6;
    private static final int SET_SIGNAL_DEFAULTS_AND_MASK = 4 | 8;

    /** More than any system needs for one of the structures of posix_spawn. */
    private static final int STRUCTURE_BYTES = 1024;

    /** One handle serves all functions, because each further shape delays the start. */
    private static final MethodHandle FUNCTION =
            Linker.nativeLinker()
                    .downcallHandle(
                            FunctionDescriptor.of(
                                    JAVA_LONG,
                                    Collections.nCopies(ARGUMENTS, JAVA_LONG)
                                            .toArray(new MemoryLayout[0])));

    private Posix() {}

    /** Calls a function whose arguments are numbers or addresses, and whose result is an int. */
    public static int call(String function, long... arguments) {
        return (int) callForAddress(function, arguments);
    }

    /** The same for a function whose result is an address. */
    public static long callForAddress(String function, long... arguments) {
        long[] all = Arrays.copyOf(arguments, ARGUMENTS);
        try {
            return (long)
                    FUNCTION.invokeExact(
                            symbol(function), all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }

    private static MemorySegment symbol(String name) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }

    private static String string(long address) {
        return MemorySegment.ofAddress(address)
                .reinterpret(Integer.MAX_VALUE)
                .getString(0, ISO_8859_1);
    }

    static String errorText(int error) {
        return string(callForAddress("strerror", error));
    }

    /** The variables of this process, each as NAME=VALUE. Java would damage invalid text. */
    static List<String> environment() {
        MemorySegment array =
                symbol("environ")
                        .reinterpret(Long.BYTES)
                        .get(ADDRESS, 0)
                        .reinterpret(Integer.MAX_VALUE);
        List<String> variables = new ArrayList<>();
        for (int i = 0; array.getAtIndex(JAVA_LONG, i) != 0; i++) {
            variables.add(string(array.getAtIndex(JAVA_LONG, i)));
        }
        return variables;
    }

    /**
     * Starts a program, and returns its pid, or the negative number of the error.
     *
     * @param descriptors the only file descriptors that the program gets
     * @param defaults the signals that the program must not ignore, even if this process does
     */
    static int spawn(
            List<String> words,
            List<String> environment,
            Collection<Integer> descriptors,
            Collection<Integer> defaults) {
        try (Arena arena = Arena.ofConfined()) {
            long actions = arena.allocate(STRUCTURE_BYTES, Long.BYTES).address();
            long attributes = arena.allocate(STRUCTURE_BYTES, Long.BYTES).address();
            long signals = arena.allocate(STRUCTURE_BYTES, Long.BYTES).address();
            call("posix_spawn_file_actions_init", actions);
            for (String name : Objects.requireNonNull(new File("/dev/fd").list(), "/dev/fd")) {
                int open = Integer.parseInt(name);
                // The list has its own descriptor, which is closed by now.
                if (!descriptors.contains(open) && new File("/dev/fd", name).exists()) {
                    call("posix_spawn_file_actions_addclose", actions, open);
                }
            }
            call("posix_spawnattr_init", attributes);
            call("posix_spawnattr_setflags", attributes, SET_SIGNAL_DEFAULTS_AND_MASK);
            call("posix_spawnattr_setsigmask", attributes, signals);
            defaults.forEach(signal -> call("sigaddset", signals, signal));
            call("posix_spawnattr_setsigdefault", attributes, signals);
            MemorySegment pid = arena.allocate(JAVA_LONG);
            int error =
                    call(
                            "posix_spawnp",
                            pid.address(),
                            arena.allocateFrom(words.getFirst(), ISO_8859_1).address(),
                            actions,
                            attributes,
                            array(arena, words),
                            array(arena, environment));
            return error == 0 ? (int) pid.get(JAVA_LONG, 0) : -error;
        }
    }

    private static long array(Arena arena, List<String> strings) {
        MemorySegment array = arena.allocate(JAVA_LONG, strings.size() + 1L);
        for (int i = 0; i < strings.size(); i++) {
            array.setAtIndex(ADDRESS, i, arena.allocateFrom(strings.get(i), ISO_8859_1));
        }
        return array.address();
    }
}
