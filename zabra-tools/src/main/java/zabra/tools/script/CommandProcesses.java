package zabra.tools.script;

import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import zabra.storage.Processes;

/**
 * Finds and stops a command and the processes that it has started. A process whose parent has ended
 * is found by a mark in its environment, which only Linux shows. Thread-safe.
 *
 * <p>The {@link Watchdog} uses this class, too, so it needs nothing but the JDK.
 */
final class CommandProcesses {
    /** Holds one mark for each lock that the process runs under. */
    static final String MARKS = "ZABRA_LOCK_MARKS";

    private static final long POLL_MILLIS = 20;
    private static final int LOADING_MILLIS = 100;

    /** A killed process may need this long to leave the kernel. */
    private static final long END_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String mark;

    /** Keeps a process that was found once, also after its parent has ended. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    CommandProcesses(String mark) {
        this.mark = mark;
    }

    synchronized void add(ProcessHandle command) {
        known.add(command);
    }

    /** Looks for new processes, and returns all that run. */
    synchronized List<ProcessHandle> find() {
        List<ProcessHandle> found = search();
        // A daemon may have forked and ended while the first search read the processes.
        return found.isEmpty() ? search() : found;
    }

    private List<ProcessHandle> search() {
        Map<ProcessHandle, List<ProcessHandle>> children = new HashMap<>();
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            if (environment(process).contains(mark)) {
                known.add(process);
            }
            process.parent()
                    .ifPresent(parent ->
                            children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(process));
        }
        ArrayDeque<ProcessHandle> parents = new ArrayDeque<>(known);
        while (!parents.isEmpty()) {
            for (ProcessHandle child : children.getOrDefault(parents.remove(), List.of())) {
                if (known.add(child)) {
                    parents.add(child);
                }
            }
        }
        return stillRunning();
    }

    private synchronized List<ProcessHandle> stillRunning() {
        known.removeIf(process -> !process.isAlive() || Processes.isZombie(process.pid()));
        return List.copyOf(known);
    }

    /** Waits for a process that is loading its program, because Linux shows nothing of it then. */
    private static String environment(ProcessHandle process) {
        String text = Processes.read(process.pid(), "environ");
        if (!text.isEmpty()) {
            return text;
        }
        for (int tries = 0; tries < LOADING_MILLIS && isLoading(process); tries++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return Processes.read(process.pid(), "environ");
    }

    private static boolean isLoading(ProcessHandle process) {
        return Files.exists(Processes.directory(process.pid()).resolve("exe"))
                && Processes.read(process.pid(), "cmdline").isEmpty();
    }

    /** Sends SIGTERM to all, and returns how many there are. */
    int terminate() {
        List<ProcessHandle> all = find();
        all.forEach(ProcessHandle::destroy);
        return all.size();
    }

    /**
     * Sends SIGTERM, and later SIGKILL. Returns the processes that still run, such as those of
     * other users.
     *
     * @param killNanos the {@link System#nanoTime} for SIGKILL
     */
    List<ProcessHandle> stop(long killNanos) throws InterruptedException {
        terminate();
        return killAt(killNanos);
    }

    /** The same for processes that have got SIGTERM already. */
    List<ProcessHandle> killAt(long killNanos) throws InterruptedException {
        while (System.nanoTime() - killNanos < 0) {
            // Searches only after the known processes have ended, because a search can be slow.
            if (stillRunning().isEmpty() && find().isEmpty()) {
                return List.of();
            }
            Thread.sleep(POLL_MILLIS);
        }
        long endNanos = System.nanoTime() + END_NANOS;
        List<ProcessHandle> left = find();
        while (!left.isEmpty() && System.nanoTime() - endNanos < 0) {
            left.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(1);
            left = find();
        }
        return left;
    }

    /** A sentence about the result of {@link #stop}. */
    static String describeStop(List<ProcessHandle> left) {
        return left.isEmpty()
                ? "The command was stopped"
                : "These processes could not be stopped, and run without the lock: " + left;
    }
}
