package zabra.tools.script;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.protocol.ErrorCode;
import zabra.tools.script.MessageSocket.Kind;
import zabra.tools.script.MessageSocket.Message;

/**
 * Runs one command under a lock, and stops its processes before the grant ends. One thread creates
 * and runs it. Any thread may call {@link #terminate}.
 */
public final class LockedCommand {
    private static final long POLL_MILLIS = 100;

    /** How a run has ended. */
    public sealed interface End {
        /** The command has ended under the lock. */
        record Exited(int code) implements End {}

        /** The command has ended under the lock, and has left processes that did not end. */
        record Killed(int code, String message) implements End {}

        /** The time for the wait has passed. */
        record NotAcquired() implements End {}

        /** The condition was not met, so the command did not run. */
        record Skipped() implements End {}

        /** The lock did not last until the command had ended. */
        record Lost(String message) implements End {}
    }

    /** How far a run has come. */
    public enum Stage {
        NOT_STARTED,
        RUNNING,
        /** Only the processes that the command has left still run. */
        COMMAND_ENDED
    }

    /** Decides under the lock whether the command runs. */
    public interface Condition {
        boolean isMet(Grant grant) throws IOException, InterruptedException;
    }

    private final String path;
    private final UserCommand command;
    private final Consumer<String> warnings;
    private final Thread runner = Thread.currentThread();
    private volatile Stage stage = Stage.NOT_STARTED;
    private volatile long commandPid;
    private @Nullable WatchdogProcess running;

    public LockedCommand(String path, UserCommand command, Consumer<String> warnings) {
        this.path = path;
        this.command = command;
        this.warnings = warnings;
    }

    /**
     * Waits for the lock, and runs the command. The caller releases the lock by closing the client.
     *
     * @throws InterruptedException if {@link #terminate} came before the start of the command
     */
    public End run(ZabraClient client, Duration wait, Condition condition)
            throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        try (WatchdogProcess watchdog = new WatchdogProcess()) {
            // Connects first, because a wait of zero would end before the connection exists.
            client.exists(path).await();
            if (watchdog.inbox.take().kind() != Kind.READY) {
                throw new IOException(WatchdogProcess.ADVICE);
            }
            Optional<Grant> grant = acquire(client, wait, beginNanos);
            if (grant.isPresent() && !condition.isMet(grant.get())) {
                return new End.Skipped();
            }
            return grant.isEmpty()
                    ? new End.NotAcquired()
                    : new Hold(grant.get(), client.sessionTimeout(), watchdog).run();
        }
    }

    /** Enters the queue again after an expired session. */
    private Optional<Grant> acquire(ZabraClient client, Duration wait, long beginNanos)
            throws InterruptedException {
        while (true) {
            Duration left = wait.minusNanos(System.nanoTime() - beginNanos);
            try {
                return new Lock(client, path).tryAcquire(left);
            } catch (ClientException e) {
                boolean isOutage =
                        e.code() == ErrorCode.SESSIONEXPIRED
                                || e.code() == ErrorCode.CONNECTIONLOSS;
                if (!isOutage || client.state().isFinal() || !left.isPositive()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Ends the wait, or sends SIGTERM to the command's processes. The lock stays until they have
     * ended.
     */
    public synchronized void terminate() {
        if (running == null) {
            runner.interrupt();
        } else {
            running.send(Message.of(Kind.TERMINATE));
        }
    }

    public Stage stage() {
        return stage;
    }

    /** Whether the running command has left the caller's process group, as {@code timeout} does. */
    public boolean hasOwnGroup() {
        int group = stage == Stage.RUNNING ? Posix.call("getpgid", commandPid) : -1;
        return group > 0 && group != Posix.call("getpgid", 0);
    }

    private synchronized void start(Grant grant, WatchdogProcess watchdog)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        String token = Long.toString(grant.fencingNumber());
        String marks = System.getenv().getOrDefault(CommandProcesses.MARKS, "") + " " + token;
        Map<String, String> variables =
                Map.of(
                        CommandProcesses.PATH,
                        path,
                        "ZABRA_LOCK_TOKEN",
                        token,
                        CommandProcesses.MARKS,
                        marks.strip());
        watchdog.send(
                new Message(Kind.WORDS, command.words().stream().map(UserCommand::bytes).toList()));
        watchdog.send(new Message(Kind.START, UserCommand.environment(variables)));
        running = watchdog;
    }

    /**
     * Tells the watchdog how long a grant lasts. Each renewal lets the grant last for about half of
     * the session timeout. The command gets SIGKILL when a 24th of that timeout is left.
     */
    private final class Hold {
        private final Grant grant;
        private final WatchdogProcess watchdog;
        private final CompletableFuture<String> loss = new CompletableFuture<>();
        private final long timeoutNanos;
        private final long marginNanos;
        private long killNanos = System.nanoTime();

        Hold(Grant grant, Duration sessionTimeout, WatchdogProcess watchdog) {
            this.grant = grant;
            this.watchdog = watchdog;
            timeoutNanos = sessionTimeout.toNanos();
            marginNanos = timeoutNanos / 24;
            grant.onLost(loss::complete);
        }

        End run() throws IOException, InterruptedException {
            try (CommandProcesses processes = new CommandProcesses(watchdog.pid)) {
                if (!grant.isHeld()) {
                    return lost("The command did not run");
                }
                renew();
                start(grant, watchdog);
                while (renew()) {
                    Message next = watchdog.inbox.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                    End end = next == null ? null : handle(next, processes);
                    if (end != null) {
                        return end;
                    }
                }
                Posix.call("kill", watchdog.pid, Posix.SIGKILL);
                return lost(stopWithoutWatchdog(processes));
            }
        }

        /** Moves the deadline. Returns false if the watchdog has missed the deadline. */
        private boolean renew() {
            // Reads the clock first, so a pause between the two readings makes the result earlier.
            long now = System.nanoTime();
            long remaining = grant.remaining().toNanos();
            long latest =
                    remaining > 0
                            ? now + remaining - marginNanos
                            : now + Math.min(0, killNanos - now);
            if (Math.abs(latest - killNanos) > marginNanos / 4) {
                killNanos = latest;
                watchdog.send(Message.of(Kind.DEADLINE, timeoutNanos, killNanos));
            }
            return now - killNanos < marginNanos / 2 || !watchdog.inbox.isEmpty();
        }

        private @Nullable End handle(Message message, CommandProcesses processes)
                throws IOException, InterruptedException {
            switch (message.kind()) {
                case NOT_STARTED ->
                        throw command.failure((int) message.number(0), message.values().getLast());
                case STARTED -> {
                    commandPid = message.number(0);
                    processes.setCommand(commandPid);
                    stage = Stage.RUNNING;
                }
                case WAITING -> {
                    processes.setCommand(0);
                    stage = Stage.COMMAND_ENDED;
                }
                case WARNING -> warnings.accept(message.values().getFirst());
                case EXITED, KILLED -> {
                    int code = (int) message.number(0);
                    if (!grant.isHeld()) {
                        return lost("The command has ended");
                    }
                    return message.kind() == Kind.EXITED
                            ? new End.Exited(code)
                            : new End.Killed(code, message.values().getLast());
                }
                case STOPPED -> {
                    return lost(message.values().getFirst());
                }
                case CLOSED -> {
                    loss.complete("the watchdog has ended");
                    return lost(stopWithoutWatchdog(processes));
                }
                default -> throw new IllegalStateException("not a report: " + message.kind());
            }
            return null;
        }

        /** Linux passes the children of the watchdog to this process. */
        private String stopWithoutWatchdog(CommandProcesses processes) throws InterruptedException {
            Thread.ofPlatform().daemon().start(() -> processes.reap(_ -> {}));
            long now = System.nanoTime();
            return processes.stop(
                    now + Math.min(killNanos - now, Watchdog.graceNanos(timeoutNanos)),
                    Watchdog.STOPPED);
        }

        private End lost(String result) {
            String reason = loss.getNow("the servers have not confirmed the session in time");
            return new End.Lost(reason + ". " + result);
        }
    }
}
