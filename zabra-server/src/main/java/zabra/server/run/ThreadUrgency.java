package zabra.server.run;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets how soon the kernel runs the calling thread. If all cores are busy, a thread that wakes up
 * normally waits for milliseconds, until the time slice of another one ends. A thread that asks for
 * short slices runs sooner, and gives up the core sooner. Its total share of the time stays the
 * same. This needs no privileges.
 *
 * <p>Short slices need Linux 6.12. On other systems, and if native calls are not allowed, nothing
 * happens.
 */
final class ThreadUrgency {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadUrgency.class);

    /** The kernel's minimum. */
    static final long SHORT_SLICE_NANOS = 100_000;

    /**
     * A tenth of the normal CPU share. Less would be harmful: a thread that waits for a core in
     * Java code delays the collector, and so all other threads.
     */
    static final int YIELDING_NICE = 10;

    private static final int NICE_MAX = 19;
    private static final int SCHED_OTHER = 0;

    // The part of struct sched_attr that all kernels have.
    private static final long ATTR_BYTES = 48;
    private static final long POLICY = 4;
    private static final long NICE = 16;
    private static final long SLICE = 24;

    /** Null until linked, or if linking failed. Linking takes tens of milliseconds. */
    private static volatile ThreadUrgency linked;

    private static boolean tried;

    private final MethodHandle call;
    private final long getAttr;
    private final long setAttr;

    // The launcher allows native calls; without, the JVM warns once.
    @SuppressWarnings("restricted")
    private ThreadUrgency(boolean amd64) {
        Linker linker = Linker.nativeLinker();
        call =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("syscall"),
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.ADDRESS,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG),
                        Linker.Option.firstVariadicArg(1));
        setAttr = amd64 ? 314 : 274;
        getAttr = amd64 ? 315 : 275;
    }

    /** Links the system calls, if supported. Slow, but idempotent. Any thread. */
    static synchronized void link() {
        if (tried) {
            return;
        }
        tried = true;
        String arch = System.getProperty("os.arch");
        boolean amd64 = arch.equals("amd64");
        if (System.getProperty("os.name").equals("Linux") && (amd64 || arch.equals("aarch64"))) {
            try {
                linked = new ThreadUrgency(amd64);
            } catch (RuntimeException | LinkageError e) {
                LOG.debug("Cannot set thread priorities: {}", e.toString());
            }
        }
    }

    /** Whether the calls below reach the kernel. */
    static boolean isLinked() {
        return linked != null;
    }

    /** Gives the calling thread short time slices, so that it runs sooner. */
    static void prompt() {
        adjust(0);
    }

    /** Lowers the calling thread's priority. Undoing that needs a privilege. */
    static void yielding() {
        adjust(YIELDING_NICE);
    }

    private static void adjust(int nicer) {
        ThreadUrgency urgency = linked;
        if (urgency != null && !urgency.set(nicer)) {
            LOG.debug(
                    "The kernel did not change the priority of {}",
                    Thread.currentThread().getName());
        }
    }

    private boolean set(int nicer) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attr = arena.allocate(ATTR_BYTES, Long.BYTES);
            // Keeps a scheduling policy that the operator chose.
            if ((long) call.invokeExact(getAttr, 0L, attr, ATTR_BYTES, 0L) != 0
                    || attr.get(ValueLayout.JAVA_INT, POLICY) != SCHED_OTHER) {
                return false;
            }
            int nice = attr.get(ValueLayout.JAVA_INT, NICE);
            attr.set(ValueLayout.JAVA_INT, NICE, Math.min(NICE_MAX, nice + nicer));
            attr.set(ValueLayout.JAVA_LONG, SLICE, SHORT_SLICE_NANOS);
            return (long) call.invokeExact(setAttr, 0L, attr, 0L, 0L) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the operating system", e);
        }
    }
}
