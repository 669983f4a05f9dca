package zabra.storage;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/** Linux's calls on a range of a file, for which Java has no method. Thread-safe. */
final class NativeFiles {

    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int O_WRONLY_CLOEXEC = 0x80001;
    private static final int POSIX_FADV_DONTNEED = 4;
    private static final int PUNCH_HOLE_KEEP_SIZE = 3;

    private final MethodHandle open;
    private final MethodHandle advise;
    private final MethodHandle allocate;
    private final MethodHandle close;

    // The launcher allows native calls; without, the JVM warns once.
    @SuppressWarnings("restricted")
    private NativeFiles() {
        Linker linker = Linker.nativeLinker();
        SymbolLookup symbols = linker.defaultLookup();
        ValueLayout integer = ValueLayout.JAVA_INT;
        ValueLayout offset = ValueLayout.JAVA_LONG;
        open =
                linker.downcallHandle(
                        symbols.findOrThrow("open"),
                        FunctionDescriptor.of(integer, ValueLayout.ADDRESS, integer),
                        Linker.Option.firstVariadicArg(2));
        advise =
                linker.downcallHandle(
                        symbols.findOrThrow("posix_fadvise"),
                        FunctionDescriptor.of(integer, integer, offset, offset, integer));
        allocate =
                linker.downcallHandle(
                        symbols.findOrThrow("fallocate"),
                        FunctionDescriptor.of(integer, integer, integer, offset, offset));
        close =
                linker.downcallHandle(
                        symbols.findOrThrow("close"), FunctionDescriptor.of(integer, integer));
    }

    /** Empty on another system, or where native calls are forbidden. The first call is slow. */
    static Optional<NativeFiles> link() {
        // The numbers above are Linux's on these two.
        String arch = System.getProperty("os.arch");
        boolean known = arch.equals("amd64") || arch.equals("aarch64");
        try {
            return System.getProperty("os.name").equals("Linux") && known
                    ? Optional.of(new NativeFiles())
                    : Optional.empty();
        } catch (RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** Drops synced pages from the page cache. */
    void forget(Path file, long from, long to) {
        boolean _ =
                call(
                        file,
                        O_RDONLY_CLOEXEC,
                        fd -> (int) advise.invokeExact(fd, from, to - from, POSIX_FADV_DONTNEED));
    }

    /** Returns false if the file system makes no holes. */
    boolean makeHole(Path file, long from, long to) {
        return call(
                file,
                O_WRONLY_CLOEXEC,
                fd -> (int) allocate.invokeExact(fd, PUNCH_HOLE_KEEP_SIZE, from, to - from));
    }

    private interface Call {
        int on(int descriptor) throws Throwable;
    }

    /** Returns whether the call has succeeded. */
    private boolean call(Path file, int flags, Call call) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) open.invokeExact(arena.allocateFrom(file.toString()), flags);
            if (descriptor < 0) {
                return false;
            }
            int result = call.on(descriptor);
            int _ = (int) close.invokeExact(descriptor);
            return result == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the operating system for " + file, e);
        }
    }
}
