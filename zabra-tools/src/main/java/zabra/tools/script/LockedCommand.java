package zabra.tools.script;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.protocol.ErrorCode;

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

        /** The time for the wait has passed. */
        record NotAcquired() implements End {}

        /** The lock did not last until the command had ended. */
        record Lost(String message) implements End {}
    }

    private final String path;
    private final UserCommand command;
    private final Consumer<String> warnings;
    private final String mark = UUID.randomUUID().toString();
    private final CommandProcesses processes = new CommandProcesses(mark);
    private final Thread runner = Thread.currentThread();
    private boolean started;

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
    public End run(ZabraClient client, Duration wait) throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        try (Watchdog watchdog = Watchdog.start(mark)) {
            // Connects first, because a wait of zero would end before the connection exists.
            client.exists(path).await();
            Optional<Grant> grant = acquire(client, wait, beginNanos);
            End end =
                    grant.isEmpty()
                            ? new End.NotAcquired()
                            : new Hold(grant.get(), client.sessionTimeout(), watchdog).run();
            watchdog.dismiss();
            return end;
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
     * Ends the wait, or sends SIGTERM to the command. The lock stays until the command has ended.
     */
    public synchronized void terminate() {
        if (started) {
            processes.terminate();
        } else {
            runner.interrupt();
        }
    }

    /** Whether the command has been started. */
    public synchronized boolean isStarted() {
        return started;
    }

    private synchronized Process start(Grant grant) throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        String outerMarks = System.getenv().getOrDefault(CommandProcesses.MARKS, "");
        Process process =
                command.start(
                        Map.of(
                                "ZABRA_LOCK_PATH",
                                path,
                                "ZABRA_LOCK_TOKEN",
                                Long.toString(grant.fencingNumber()),
                                CommandProcesses.MARKS,
                                (outerMarks + " " + mark).strip()),
                        Redirect.INHERIT);
        processes.add(process.toHandle());
        started = true;
        return process;
    }

    /**
     * Runs the command under a grant. Each renewal lets the grant last for about half of the
     * session timeout. The command gets SIGTERM when a sixth of that timeout is left, and SIGKILL
     * when a 24th is left.
     */
    private final class Hold {
        private final Grant grant;
        private final Watchdog watchdog;
        private final CompletableFuture<String> loss = new CompletableFuture<>();
        private final long marginNanos;
        private final long graceNanos;
        private long pid;
        private long killNanos;

        Hold(Grant grant, Duration sessionTimeout, Watchdog watchdog) {
            this.grant = grant;
            this.watchdog = watchdog;
            marginNanos = sessionTimeout.toNanos() / 24;
            graceNanos = sessionTimeout.toNanos() / 8;
            killNanos = latestKillNanos();
            grant.onLost(loss::complete);
        }

        End run() throws IOException, InterruptedException {
            tellWatchdog();
            if (!renew()) {
                return new End.Lost(reason() + ". The command did not run");
            }
            Process process = start(grant);
            pid = process.pid();
            tellWatchdog();
            boolean hasEnded = false;
            while (renew()) {
                if (hasEnded) {
                    return endChildren() ? new End.Exited(process.exitValue()) : stop();
                }
                hasEnded = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
            return stop();
        }

        /** Stops what the command has left behind. Returns whether the lock has lasted. */
        private boolean endChildren() throws InterruptedException {
            int count = processes.terminate();
            if (count == 0) {
                return true;
            }
            long graceEndNanos = System.nanoTime() + graceNanos;
            for (List<ProcessHandle> left = processes.find();
                    !left.isEmpty();
                    left = processes.find()) {
                if (!renew()) {
                    return false;
                }
                if (System.nanoTime() - graceEndNanos >= 0) {
                    left.forEach(ProcessHandle::destroyForcibly);
                }
                Thread.sleep(POLL_MILLIS);
            }
            warnings.accept(
                    "stopped %d %s that the command had left running"
                            .formatted(count, count == 1 ? "process" : "processes"));
            return true;
        }

        /** Reads the clock first, so a pause between the two readings makes the result earlier. */
        private long latestKillNanos() {
            return System.nanoTime() + grant.remaining().toNanos() - marginNanos;
        }

        /** Moves the deadlines. Returns false if the command must stop. */
        private boolean renew() {
            // After a pause the watchdog may have acted, even if the grant has been renewed since.
            boolean wasInTime = isInTime();
            long latest = latestKillNanos();
            boolean hasMoved = Math.abs(latest - killNanos) > marginNanos / 4;
            if (hasMoved) {
                killNanos = latest;
            }
            if (!wasInTime || !isInTime() || !watchdog.isAlive()) {
                return false;
            }
            if (hasMoved) {
                tellWatchdog();
            }
            return true;
        }

        private boolean isInTime() {
            return killNanos - System.nanoTime() > graceNanos;
        }

        /** The watchdog acts later than this process, so that the command gets only one SIGTERM. */
        private void tellWatchdog() {
            watchdog.send(new Watchdog.Order(pid, killNanos - graceNanos + marginNanos, killNanos));
        }

        private End stop() throws InterruptedException {
            long now = System.nanoTime();
            long kill = now + Math.clamp(killNanos - now, 0, graceNanos);
            boolean lostWatchdog = !watchdog.isAlive() && grant.isHeld() && isInTime();
            watchdog.send(new Watchdog.Order(pid, kill + marginNanos / 2, kill + marginNanos / 2));
            List<ProcessHandle> left = processes.stop(kill);
            return new End.Lost(
                    (lostWatchdog ? "the watchdog has ended" : reason())
                            + ". "
                            + CommandProcesses.describeStop(left));
        }

        private String reason() {
            return loss.getNow("the servers have not confirmed the session in time");
        }
    }
}
