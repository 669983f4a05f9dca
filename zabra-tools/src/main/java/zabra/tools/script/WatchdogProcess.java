package zabra.tools.script;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import zabra.tools.script.MessageSocket.Message;

/** Starts a {@link Watchdog}, and exchanges messages with it. No call blocks. Thread-safe. */
final class WatchdogProcess implements AutoCloseable {
    static final String ADVICE =
            "cannot start the watchdog of the command. Check the limits for memory and processes";

    private static final int AF_UNIX = 1;
    private static final int SOCK_STREAM = 1;
    private static final int SHUT_WR = 1;

    private static final List<String> SMALL_JVM =
            List.of(
                    "-Xrs",
                    "-Xmx64m",
                    "-Xms4m",
                    "-Xlog:disable",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData",
                    "-XX:-MaxFDLimit",
                    "--enable-native-access=ALL-UNNAMED");

    /** These variables would bring the user's flags, or make the watchdog look like a service. */
    private static final String HIDDEN =
            "(?s)(JDK_JAVA_OPTIONS|JAVA_TOOL_OPTIONS|_JAVA_OPTIONS|ZABRA_LOCK_PATH)=.*";

    final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();
    final int pid;
    private final MessageSocket socket;
    private final ExecutorService sender =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

    WatchdogProcess() throws IOException {
        int[] ends;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment pair = arena.allocate(JAVA_INT, 2);
            if (Posix.call("socketpair", AF_UNIX, SOCK_STREAM, 0, pair.address()) != 0) {
                throw new IOException(ADVICE);
            }
            ends = pair.toArray(JAVA_INT);
        }
        // bin/zabra sets both properties.
        String given = System.getProperty("zabra.caller.descriptors", "0 1 2");
        String traps = System.getProperty("zabra.caller.traps", "");
        List<String> line = new ArrayList<>(SMALL_JVM);
        line.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(List.of("-cp", System.getProperty("java.class.path")));
        line.addAll(List.of(Watchdog.class.getName(), Integer.toString(ends[1]), given, traps));
        pid =
                Posix.spawn(
                        line.stream().map(UserCommand::bytes).toList(),
                        Posix.environment().stream().filter(v -> !v.matches(HIDDEN)).toList(),
                        Watchdog.descriptors(given + " " + ends[1]),
                        List.of());
        Posix.call("close", ends[1]);
        if (pid < 0) {
            Posix.call("close", ends[0]);
            throw new IOException(ADVICE + ": " + Posix.errorText(-pid));
        }
        socket = new MessageSocket(ends[0]);
        Thread.ofPlatform().daemon().start(() -> socket.receive(inbox::add));
    }

    synchronized void send(Message message) {
        if (!sender.isShutdown()) {
            sender.execute(() -> socket.send(message));
        }
    }

    /** Ends the watchdog, which first stops a command that still runs. */
    @Override
    public synchronized void close() {
        sender.shutdown();
        Posix.call("shutdown", socket.descriptor(), SHUT_WR);
    }
}
