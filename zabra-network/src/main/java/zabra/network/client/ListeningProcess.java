package zabra.network.client;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Asks Linux which process listens at a Unix domain socket. The JDK tells only its user. */
public final class ListeningProcess {
    private static final short AF_UNIX = 1;
    private static final int SOCK_STREAM_NONBLOCK_CLOEXEC = 0x80801;
    private static final int SOL_SOCKET = 1;
    private static final int SO_PEERCRED =
            System.getProperty("os.arch").startsWith("ppc") ? 21 : 17;
    private static final int ADDRESS_BYTES = 110;

    /** The process, the user and the group. */
    private static final int CREDENTIALS = 3;

    private ListeningProcess() {}

    /** Empty if no process listens, or if this container cannot see that process. */
    public static OptionalLong at(Path socket) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(ADDRESS_BYTES, Short.BYTES);
            address.set(JAVA_SHORT, 0, AF_UNIX);
            address.setString(Short.BYTES, socket.toString());
            MemorySegment peer = arena.allocate(JAVA_INT, CREDENTIALS);
            MemorySegment length = arena.allocateFrom(JAVA_INT, (int) peer.byteSize());
            int descriptor = call("socket", (int) AF_UNIX, SOCK_STREAM_NONBLOCK_CLOEXEC, 0);
            boolean known =
                    call("connect", descriptor, address, ADDRESS_BYTES) == 0
                            && call("getsockopt", descriptor, SOL_SOCKET, SO_PEERCRED, peer, length)
                                    == 0;
            var _ = call("close", descriptor);
            int process = peer.get(JAVA_INT, 0);
            return known && process > 0 ? OptionalLong.of(process) : OptionalLong.empty();
        } catch (Throwable e) {
            // This JVM cannot make native calls.
            return OptionalLong.empty();
        }
    }

    // The launcher allows native calls.
    @SuppressWarnings("restricted")
    private static int call(String function, Object... arguments) throws Throwable {
        MemoryLayout[] layouts =
                Stream.of(arguments)
                        .map(each -> each instanceof Integer ? JAVA_INT : ADDRESS)
                        .toArray(MemoryLayout[]::new);
        Linker linker = Linker.nativeLinker();
        return (int)
                linker.downcallHandle(
                                linker.defaultLookup().findOrThrow(function),
                                FunctionDescriptor.of(JAVA_INT, layouts))
                        .invokeWithArguments(arguments);
    }
}
