package zabra.tools.script;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import zabra.storage.Processes;
import zabra.tools.script.MessageSocket.Kind;
import zabra.tools.script.MessageSocket.Message;

/**
 * The process between {@code zabra lock} and the command. It starts the command, waits for all of
 * the command's processes, and stops them when the last deadline comes or {@code zabra lock} ends.
 */
final class Watchdog {
    static final String STOPPED = "The command was stopped";

    private static final int ENOEXEC = 8;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final MessageSocket socket;
    private final List<Integer> descriptors;
    private final List<Integer> defaultSignals = new ArrayList<>();
    private final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();
    private final CommandProcesses processes = new CommandProcesses(0);
    private List<String> words = List.of();
    private long timeoutNanos;
    private long killNanos;

    /** The arguments are the socket, the caller's descriptors, and the caller's traps. */
    public static void main(String[] args) throws InterruptedException {
        new Watchdog(args).run();
    }

    private Watchdog(String[] args) {
        socket = new MessageSocket(Integer.parseInt(args[0]));
        descriptors = descriptors(args[1]);
        for (int signal : List.of(Posix.SIGHUP, Posix.SIGINT, Posix.SIGTERM)) {
            if (Posix.callForAddress("signal", signal, Posix.SIG_IGN) != Posix.SIG_IGN) {
                defaultSignals.add(signal);
            }
        }
        // zabra's JVM handles these two signals, so the argument says whether the caller ignored
        // them.
        ignore(Posix.SIGQUIT, args[2].contains("QUIT"));
        ignore(Posix.SIGPIPE, args[2].contains("PIPE"));
    }

    static List<Integer> descriptors(String numbers) {
        return Arrays.stream(numbers.split(" ", -1))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .toList();
    }

    private void ignore(int signal, boolean alsoInTheCommand) {
        Posix.call("signal", signal, Posix.SIG_IGN);
        if (!alsoInTheCommand) {
            defaultSignals.add(signal);
        }
    }

    private void run() throws InterruptedException {
        Thread.ofPlatform().daemon().start(() -> socket.receive(inbox::add));
        socket.send(Message.of(Kind.READY));
        Message order = inbox.take();
        for (; order.kind() != Kind.START; order = inbox.take()) {
            if (order.kind() == Kind.CLOSED) {
                return;
            }
            obey(order);
        }
        socket.send(
                nanosToSigterm() > 0
                        ? runCommand(order.values())
                        : Message.of(Kind.STOPPED, "The command did not run"));
    }

    private void obey(Message order) throws InterruptedException {
        switch (order.kind()) {
            case WORDS -> words = order.values();
            case DEADLINE -> {
                timeoutNanos = order.number(0);
                killNanos = order.number(1);
            }
            case TERMINATE -> processes.terminate();
            default -> throw new IllegalStateException("not an order: " + order.kind());
        }
    }

    /** The time from SIGTERM to SIGKILL. */
    static long graceNanos(long timeoutNanos) {
        return timeoutNanos / 8;
    }

    private long nanosToSigterm() {
        return killNanos - graceNanos(timeoutNanos) - System.nanoTime();
    }

    private Message runCommand(List<String> environment) throws InterruptedException {
        int pid = Posix.spawn(words, environment, descriptors, defaultSignals);
        if (pid == -ENOEXEC) {
            // A shell runs a script that does not name its interpreter.
            List<String> line = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$@\"", "sh"));
            line.addAll(words);
            pid = Posix.spawn(line, environment, descriptors, defaultSignals);
        }
        if (pid < 0) {
            return Message.of(Kind.NOT_STARTED, -pid, Posix.errorText(-pid));
        }
        // The command stays in the caller's process group, whose SIGKILL must not end the watchdog.
        long session = Posix.call("getsid", 0);
        Posix.call("setsid");
        processes.setCommand(pid);
        socket.send(Message.of(Kind.STARTED, pid));
        Thread.ofPlatform()
                .daemon()
                .start(() -> processes.reap(code -> inbox.add(Message.of(Kind.EXITED, code))));
        while (true) {
            Message next = inbox.poll(nanosToSigterm(), TimeUnit.NANOSECONDS);
            if (next == null || next.kind() == Kind.CLOSED) {
                return stop(next != null);
            }
            if (next.kind() == Kind.EXITED) {
                return processes.find().isEmpty() ? next : awaitTheRest(next, session);
            }
            obey(next);
        }
    }

    /** Gives the processes that the command has left one session timeout. */
    private Message awaitTheRest(Message exit, long session) throws InterruptedException {
        socket.send(Message.of(Kind.WAITING));
        long beginNanos = System.nanoTime();
        boolean hasWarned = false;
        for (List<Long> left = processes.find(); !left.isEmpty(); left = processes.find()) {
            long waitedNanos = System.nanoTime() - beginNanos;
            if (waitedNanos > timeoutNanos) {
                return endTheRest(exit, left, session);
            }
            if (!hasWarned && waitedNanos > timeoutNanos / 3) {
                hasWarned = true;
                warn("the command has ended, and the lock waits for ", left);
            }
            Message next = inbox.poll(Math.min(POLL_NANOS, nanosToSigterm()), TimeUnit.NANOSECONDS);
            if (next == null ? nanosToSigterm() <= 0 : next.kind() == Kind.CLOSED) {
                return stop(next != null);
            }
            if (next != null) {
                obey(next);
            }
        }
        return exit;
    }

    /** Spares the processes that would also survive a logout, as after setsid or nohup. */
    private Message endTheRest(Message exit, List<Long> left, long session)
            throws InterruptedException {
        List<Long> services =
                left.stream()
                        .filter(pid -> Posix.call("getsid", pid) != session || usesNohup(pid))
                        .toList();
        if (!services.isEmpty()) {
            services.forEach(processes::spare);
            warn("these services go on without the lock: ", services);
        }
        List<Long> others = processes.find();
        if (others.isEmpty()) {
            return exit;
        }
        String names = CommandProcesses.names(others);
        String result = processes.stop(nextKillNanos(), "Zabra has stopped these processes");
        return Message.of(
                Kind.KILLED,
                exit.number(0),
                "the command has left "
                        + names
                        + " running. "
                        + result
                        + ". Let the command wait for a worker, and start a service with: env -u "
                        + CommandProcesses.MARKS
                        + " PROGRAM");
    }

    private boolean usesNohup(long pid) {
        // The lowest bit stands for SIGHUP.
        return defaultSignals.contains(Posix.SIGHUP)
                && Processes.status(pid, "SigIgn").matches(".*[13579bdf]");
    }

    private void warn(String text, List<Long> pids) {
        socket.send(Message.of(Kind.WARNING, text + CommandProcesses.names(pids)));
    }

    private long nextKillNanos() {
        return killNanos - Math.max(0, nanosToSigterm());
    }

    private Message stop(boolean isAlone) throws InterruptedException {
        String result = processes.stop(nextKillNanos(), STOPPED);
        if (isAlone) {
            System.err.println("zabra: zabra lock has ended. " + result);
        }
        return Message.of(Kind.STOPPED, result);
    }
}
