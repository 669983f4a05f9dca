package zabra.cli.script;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;
import zabra.tools.script.LockedCommand;
import zabra.tools.script.LockedCommand.Stage;
import zabra.tools.script.Posix;

/**
 * Handles the signals that would end the JVM, until {@link #close}. A terminal or systemd signals
 * all processes, and then the command must not get a second signal. This class starts an idle shell
 * to tell that case: if the shell has ended, the signal has gone to all.
 */
final class StopSignals implements AutoCloseable {
    private static final int SIGNALLED = 128;
    private static final long SAME_SIGNAL_MILLIS = 500;
    private static final Map<String, Integer> NUMBERS =
            Map.of("HUP", Posix.SIGHUP, "INT", Posix.SIGINT, "TERM", Posix.SIGTERM);

    private final LockedCommand locked;
    private final Map<String, Object> previous = new HashMap<>();
    private final long previousQuit;
    private @Nullable Process idleShell;
    private boolean closed;
    private volatile int received;

    /** Whether a signal was passed on, or came before the command's start or after its end. */
    private volatile boolean isCutShort;

    StopSignals(LockedCommand locked) {
        this.locked = locked;
        startIdleShell();
        NUMBERS.forEach(
                (name, number) -> previous.put(name, Signals.register(name, () -> handle(number))));
        // The JVM would print its threads into the command's output.
        previousQuit = Posix.callForAddress("signal", Posix.SIGQUIT, Posix.SIG_IGN);
    }

    private synchronized void startIdleShell() {
        idleShell = null;
        if (closed) {
            return;
        }
        try {
            idleShell =
                    new ProcessBuilder("/bin/sh", "-c", "read line")
                            .redirectError(Redirect.DISCARD)
                            .start();
            var later =
                    CompletableFuture.delayedExecutor(SAME_SIGNAL_MILLIS, TimeUnit.MILLISECONDS);
            var _ = idleShell.onExit().thenRunAsync(this::startIdleShell, later);
        } catch (IOException ignored) {
            // Then each signal is passed on.
        }
    }

    private void handle(int number) {
        Stage stage = locked.stage();
        received = number;
        if (stage != Stage.RUNNING) {
            isCutShort = true;
        }
        // A terminal signals only one process group. systemd sends its SIGTERM to all groups.
        boolean missesCommand = number != Posix.SIGTERM && locked.hasOwnGroup();
        if (stage == Stage.NOT_STARTED || missesCommand || !hasReachedAll()) {
            isCutShort = true;
            locked.terminate();
        }
    }

    private boolean hasReachedAll() {
        Process shell;
        synchronized (this) {
            shell = idleShell;
        }
        try {
            return shell != null && shell.waitFor(SAME_SIGNAL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    boolean isCutShort() {
        return isCutShort;
    }

    boolean hasReceivedOne() {
        return received != 0;
    }

    /**
     * Ends this process by the signal that has ended the work, because a shell's loop and systemd
     * tell that from an exit code. Otherwise returns the exit code.
     */
    int end(int code) {
        boolean hasNoOwnResult = code == 0 || code == SIGNALLED + Posix.SIGTERM;
        int signal = isCutShort && hasNoOwnResult ? received : code - SIGNALLED;
        if (!hasReceivedOne() || !NUMBERS.containsValue(signal)) {
            return code;
        }
        Posix.call("signal", signal, Posix.SIG_DFL);
        Posix.call("raise", signal);
        // The first process of a container survives that.
        return SIGNALLED + signal;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (idleShell != null) {
            idleShell.destroy();
        }
        previous.forEach(Signals::unregister);
        Posix.call("signal", Posix.SIGQUIT, previousQuit);
    }
}
