package zabra.tools.script;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import zabra.storage.Processes;

/**
 * A second process, which stops the command if {@code zabra lock} is killed or suspended. It reads
 * deadlines from a pipe, and acts when the pipe closes or the last deadline passes.
 */
final class Watchdog implements AutoCloseable {
    private static final int READY = 1;

    /** Keeps the signals for the terminal and the process group away from the watchdog. */
    private static final String DETACHED =
            "trap '' HUP INT QUIT TERM TSTP TTOU;"
                    + " ! command -v setsid >/dev/null || exec setsid \"$@\"; exec \"$@\"";

    private static final List<String> SMALL_JVM =
            List.of(
                    "-Xrs",
                    "-Xmx64m",
                    "-Xms4m",
                    "-Xlog:disable",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData");

    /**
     * When to send SIGTERM and SIGKILL. The times are those of {@link System#nanoTime}, whose clock
     * all processes of a machine share.
     *
     * @param pid of the command; 0 before its start
     */
    record Order(long pid, long termNanos, long killNanos) {}

    private final Process process;
    private final DataOutputStream orders;

    private Watchdog(Process process) {
        this.process = process;
        orders = new DataOutputStream(process.getOutputStream());
    }

    /** Starts the process for the command with this mark, and waits until it is ready. */
    static Watchdog start(String mark) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", DETACHED, "sh");
        builder.command().add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.command().addAll(SMALL_JVM);
        String classPath = jarOf(Watchdog.class) + File.pathSeparator + jarOf(Processes.class);
        builder.command().addAll(List.of("-cp", classPath, Watchdog.class.getName(), mark));
        List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")
                .forEach(builder.environment()::remove);
        Watchdog watchdog = new Watchdog(builder.redirectError(Redirect.INHERIT).start());
        if (watchdog.process.getInputStream().read() != READY) {
            watchdog.dismiss();
            throw new IOException(
                    "cannot start the watchdog of the command. Check the limits for memory and"
                            + " processes");
        }
        return watchdog;
    }

    private static String jarOf(Class<?> type) throws IOException {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /** Replaces the last order. */
    void send(Order order) {
        try {
            orders.writeLong(order.pid());
            orders.writeLong(order.termNanos());
            orders.writeLong(order.killNanos());
            orders.flush();
        } catch (IOException ended) {
            // The caller learns this from isAlive.
            process.destroyForcibly();
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Ends the watchdog, because nothing of the command runs any more. */
    void dismiss() {
        process.destroyForcibly();
    }

    /** Makes the watchdog stop the command, unless it was dismissed. */
    @Override
    public void close() {
        try {
            orders.close();
        } catch (IOException ended) {
            dismiss();
        }
    }

    /** The watchdog's process. The argument is the mark. */
    public static void main(String[] args) throws InterruptedException {
        CommandProcesses processes = new CommandProcesses(args[0]);
        BlockingQueue<Order> received = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> receive(processes, received));
        // Searches once, so that a watchdog that cannot search fails before the command starts.
        processes.find();
        System.out.write(READY);
        System.out.flush();
        Order last = received.take();
        for (Order next = last;
                next != null;
                next = received.poll(last.termNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            last = next;
        }
        boolean wasRunning = processes.terminate() > 0;
        List<ProcessHandle> left = processes.killAt(last.killNanos());
        if (wasRunning) {
            System.err.println(
                    "zabra: zabra lock has ended or stands still. "
                            + CommandProcesses.describeStop(left));
        }
    }

    private static void receive(CommandProcesses processes, BlockingQueue<Order> received) {
        DataInputStream in = new DataInputStream(System.in);
        Order last = new Order(0, System.nanoTime(), System.nanoTime());
        try {
            while (true) {
                Order next = new Order(in.readLong(), in.readLong(), in.readLong());
                if (next.pid() != last.pid()) {
                    ProcessHandle.of(next.pid()).ifPresent(processes::add);
                }
                last = next;
                received.add(next);
            }
        } catch (IOException closed) {
            long now = System.nanoTime();
            long early = Math.max(0, last.termNanos() - now);
            received.add(new Order(last.pid(), now, last.killNanos() - early));
        }
    }
}
