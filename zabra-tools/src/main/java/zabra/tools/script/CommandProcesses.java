package zabra.tools.script;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import zabra.storage.Processes;

/**
 * Finds and stops the descendants of this process, except for services. This process is a
 * subreaper, so Linux makes it the parent of each descendant whose own parent ends. One thread
 * calls the methods.
 */
final class CommandProcesses implements AutoCloseable {
    static final String PATH = "ZABRA_LOCK_PATH";

    /** A process that has {@link #PATH}, but not this variable, is a service. */
    static final String MARKS = "ZABRA_LOCK_MARKS";

    private static final long SELF = ProcessHandle.current().pid();
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final long POLL_MILLIS = 20;

    /** Linux blocks the reader of an environment while its process hangs, as on a dead mount. */
    private static final long READ_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A killed process may need this long to leave the kernel. */
    private static final long END_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ScheduledThreadPoolExecutor readers =
            new ScheduledThreadPoolExecutor(4, Thread.ofPlatform().daemon().factory());
    private final Map<Long, Future<Boolean>> isService = new HashMap<>();
    private volatile long command;

    /** Spares the children that this process has already, except for the watchdog. */
    CommandProcesses(long watchdog) {
        // Later the command may have used up the limit of threads.
        readers.prestartAllCoreThreads();
        children(SELF).stream().filter(child -> child != watchdog).forEach(this::spare);
        setSubreaper(1);
    }

    private static void setSubreaper(int value) {
        if (System.getProperty("os.name").equals("Linux")) {
            Posix.call("prctl", PR_SET_CHILD_SUBREAPER, value);
        }
    }

    /** The command is never a service. The pid is 0 after the command has ended. */
    void setCommand(long pid) {
        command = pid;
    }

    /** Collects all children that end, and reports the command's exit code. Any thread may call. */
    void reap(IntConsumer exitCode) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment status = arena.allocate(JAVA_INT);
            while (true) {
                int pid = Posix.call("waitpid", -1, status.address(), 0);
                if (pid < 0) {
                    return;
                }
                if (pid == command) {
                    command = 0;
                    int bits = status.get(JAVA_INT, 0);
                    exitCode.accept((bits & 0x7f) == 0 ? (bits >> 8) & 0xff : 128 + (bits & 0x7f));
                }
            }
        }
    }

    /** Reads no file of an unrelated process where Linux lists the children. */
    private static List<Long> children(long pid) {
        if (!new File("/proc/thread-self/children").exists()) {
            return ProcessHandle.of(pid).stream()
                    .flatMap(ProcessHandle::children)
                    .map(ProcessHandle::pid)
                    .toList();
        }
        List<Long> children = new ArrayList<>();
        String[] threads = Processes.directory(pid).resolve("task").toFile().list();
        for (String thread : threads == null ? new String[0] : threads) {
            for (String id : Processes.read(pid, "task/" + thread + "/children").split(" ", -1)) {
                if (!id.isEmpty()) {
                    children.add(Long.valueOf(id));
                }
            }
        }
        return children;
    }

    List<Long> find() throws InterruptedException {
        return find(List.of());
    }

    /** Also searches below the result of a moment ago, because macOS has no subreaper. */
    private List<Long> find(List<Long> earlier) throws InterruptedException {
        long endNanos = System.nanoTime() + READ_NANOS;
        List<Long> found = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        ArrayDeque<Long> queue = new ArrayDeque<>(earlier);
        queue.add(command);
        queue.removeIf(pid -> pid == 0 || Posix.call("kill", pid, 0) != 0);
        // The second round finds a process whose parent has ended during the first.
        for (int round = 0; round < 2; round++) {
            queue.addAll(children(SELF));
            while (!queue.isEmpty()) {
                long pid = queue.remove();
                if (seen.add(pid) && (pid == command || !isService(pid, endNanos))) {
                    found.add(pid);
                    queue.addAll(children(pid));
                }
            }
        }
        isService.keySet().retainAll(seen);
        return found;
    }

    /** Remembers a service, which may overwrite its environment. Waits only once for a read. */
    private boolean isService(long pid, long endNanos) throws InterruptedException {
        Future<Boolean> answer = isService.get(pid);
        if (answer != null && (!answer.isDone() || answer.resultNow())) {
            return answer.isDone() && answer.resultNow();
        }
        answer =
                readers.submit(() -> {
                    String all = "\0" + Processes.read(pid, "environ");
                    return all.contains("\0" + PATH + "=") && !all.contains("\0" + MARKS + "=");
                });
        isService.put(pid, answer);
        try {
            return answer.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException unknown) {
            return false;
        }
    }

    /** Treats the process as a service from now on. */
    void spare(long pid) {
        isService.put(pid, CompletableFuture.completedFuture(true));
    }

    /** Sends SIGTERM to all, and returns them. */
    List<Long> terminate() throws InterruptedException {
        List<Long> all = find();
        all.forEach(pid -> Posix.call("kill", pid, Posix.SIGTERM));
        return all;
    }

    /**
     * Sends SIGTERM, and later SIGKILL. Returns a sentence about the result.
     *
     * @param killNanos the {@link System#nanoTime} for SIGKILL
     */
    String stop(long killNanos, String success) throws InterruptedException {
        List<Long> left = terminate();
        long endNanos = System.nanoTime() + Math.max(0, killNanos - System.nanoTime()) + END_NANOS;
        while (!left.isEmpty() && System.nanoTime() - endNanos < 0) {
            boolean isTime = System.nanoTime() - killNanos >= 0;
            if (isTime) {
                left.forEach(pid -> Posix.call("kill", pid, Posix.SIGKILL));
            }
            Thread.sleep(isTime ? 1 : POLL_MILLIS);
            left = find(left);
        }
        return left.isEmpty()
                ? success
                : "These processes could not be stopped, and run without the lock: " + names(left);
    }

    static String names(Collection<Long> pids) {
        return pids.stream()
                .map(pid ->
                        Processes.status(pid, "Name").replaceAll("[^ -~]", "?") + "[" + pid + "]")
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        setSubreaper(0);
        readers.shutdown();
    }
}
