package zabra.tools.script;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import zabra.client.Znode;

/** Runs the user's command for one change at a time. Any thread may call {@link #terminate}. */
public final class ChangeCommand {
    private final UserCommand command;
    private @Nullable Process running;
    private boolean terminated;

    public ChangeCommand(UserCommand command) {
        this.command = command;
    }

    /** Gives the command the znode's data as its input, and returns its exit code. */
    public int run(WatchLine.Change change) throws IOException, InterruptedException {
        Znode znode = change.znode();
        byte[] data = znode == null || znode.data() == null ? new byte[0] : znode.data();
        Process process = start(change, data.length);
        // A child of the command may keep the pipe open, and never read it.
        Thread.ofPlatform().daemon().start(() -> feed(process, data));
        return process.waitFor();
    }

    private synchronized Process start(WatchLine.Change change, int length)
            throws IOException, InterruptedException {
        while (terminated) {
            wait();
        }
        running =
                command.start(
                        Map.of(
                                "ZABRA_WATCH_EVENT", change.event().word(),
                                "ZABRA_WATCH_PATH", change.path(),
                                "ZABRA_WATCH_BYTES", Integer.toString(length)),
                        Redirect.PIPE);
        return running;
    }

    private static void feed(Process process, byte[] data) {
        try (OutputStream input = process.getOutputStream()) {
            input.write(data);
        } catch (IOException ignored) {
            // The command does not want the data.
        }
    }

    /**
     * For the end of the JVM. Sends SIGTERM to the running command and its children, and blocks
     * further runs.
     */
    public synchronized void terminate() {
        terminated = true;
        Process process = running;
        if (process != null && process.isAlive()) {
            var children = process.descendants().toList();
            process.toHandle().destroy();
            children.forEach(ProcessHandle::destroy);
        }
    }
}
