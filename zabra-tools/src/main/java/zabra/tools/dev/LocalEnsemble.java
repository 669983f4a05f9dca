package zabra.tools.dev;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.protocol.WordAnswer;

/**
 * Starts local server processes, and restarts those that exit. Only {@link #stop} may be called by
 * another thread.
 */
public final class LocalEnsemble {
    private static final long START_TIMEOUT_MILLIS = 60_000;
    private static final long POLL_MILLIS = 100;
    private static final int ASK_MILLIS = 2000;
    private static final long STOP_TIMEOUT_MILLIS = 15_000;

    /** Time for a Ctrl-C, which reaches every process at once, to reach this one, too. */
    private static final long RESTART_DELAY_MILLIS = 1000;

    /** A server is not restarted after this many failed starts in a row. */
    private static final int FAILED_STARTS_MAX = 5;

    /**
     * How servers are run.
     *
     * @param mainClass of the command line
     * @param heapMegabytes of each server
     * @param restart start a server again that has ended
     * @param verbose servers log to standard output, not into their files
     */
    public record Options(String mainClass, int heapMegabytes, boolean restart, boolean verbose) {}

    private final EnsembleLayout layout;
    private final Options options;
    private final PrintWriter out;
    private final List<ChildServer> children = new ArrayList<>();
    private final BlockingQueue<ChildServer> ended = new LinkedBlockingQueue<>();
    private final Map<Integer, Integer> failedStarts = new HashMap<>();
    private volatile boolean stopping;

    public LocalEnsemble(EnsembleLayout layout, Options options, PrintWriter out) {
        this.layout = layout;
        this.options = options;
        this.out = out;
        for (EnsembleLayout.Server server : layout.servers()) {
            children.add(
                    new ChildServer(
                            server,
                            options.mainClass(),
                            options.heapMegabytes(),
                            options.verbose()));
        }
    }

    /**
     * Starts all servers, and returns when each serves.
     *
     * @return whether all serve; if not, the reason was printed
     */
    public boolean start() throws IOException, InterruptedException {
        synchronized (this) {
            for (ChildServer child : children) {
                launch(child);
            }
        }
        long deadline = System.nanoTime() + START_TIMEOUT_MILLIS * 1_000_000;
        while (!stopping) {
            ChildServer gone = ended.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (gone != null) {
                if (gone.wasAskedToEnd()) {
                    Thread.sleep(RESTART_DELAY_MILLIS);
                }
                if (!stopping) {
                    report(gone, "it did not start");
                }
                return false;
            }
            if (children.stream().noneMatch(child -> mode(child).isEmpty())) {
                return true;
            }
            // A busy machine is slow. A server that cannot start ends by itself.
            if (System.nanoTime() > deadline) {
                print("Still waiting for the servers; see their logs in " + layout.directory());
                deadline = System.nanoTime() + START_TIMEOUT_MILLIS * 1_000_000;
            }
        }
        return false;
    }

    private void launch(ChildServer child) throws IOException {
        child.start();
        child.process().onExit().thenRun(() -> ended.add(child));
    }

    /** The mode that {@code srvr} reports, such as {@code leader}; empty if it does not serve. */
    private String mode(ChildServer child) {
        InetSocketAddress address =
                ConnectString.parse(layout.address(child.server())).servers().getFirst();
        try {
            return new WordAnswer(FourLetterWord.ask(address, "srvr", ASK_MILLIS, Socket::new))
                    .mode();
        } catch (IOException e) {
            return "";
        }
    }

    private void report(ChildServer child, String what) {
        print(child.name() + " " + child.end() + "; " + what);
        if (!options.verbose()) {
            child.logTail().forEach(line -> print("    " + line));
        }
    }

    /** A line for each server: address, process, what it does. */
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        for (ChildServer child : children) {
            lines.add(
                    "server %d   %s   pid %d   %s"
                            .formatted(
                                    child.server().sid(),
                                    layout.address(child.server()),
                                    child.process().pid(),
                                    mode(child)));
        }
        return lines;
    }

    /**
     * Watches until {@link #stop}, or until no server is left.
     *
     * @return whether it was stopped
     */
    public boolean watch() throws IOException, InterruptedException {
        while (!stopping) {
            ChildServer gone = ended.take();
            Thread.sleep(RESTART_DELAY_MILLIS);
            if (stopping) {
                return true;
            }
            if (!handleExit(gone)) {
                return false;
            }
        }
        return true;
    }

    /** Reports the exit, and restarts the server if it may. Returns whether any server runs. */
    private boolean handleExit(ChildServer gone) throws IOException, InterruptedException {
        int failed = failedStarts.getOrDefault(gone.server().sid(), 0);
        if (!options.restart()) {
            print(gone.name() + " " + gone.end() + ", and will not be restarted");
            printLeader();
        } else if (failed == FAILED_STARTS_MAX) {
            report(gone, "too often, and will not be restarted");
        } else {
            failedStarts.merge(gone.server().sid(), 1, Integer::sum);
            print(gone.name() + " " + gone.end());
            printLeader();
            restart(gone);
        }
        return children.stream().anyMatch(ChildServer::isAlive);
    }

    private void restart(ChildServer child) throws IOException, InterruptedException {
        synchronized (this) {
            if (stopping) {
                return;
            }
            launch(child);
        }
        print(child.name() + " is being restarted");
        String mode = awaitMode(child);
        if (!mode.isEmpty()) {
            failedStarts.remove(child.server().sid());
            print(child.name() + " is back: " + mode);
        }
    }

    private void printLeader() throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT_MILLIS * 1_000_000;
        while (!stopping && ended.isEmpty() && System.nanoTime() < deadline && hasQuorum()) {
            for (ChildServer child : children) {
                if (child.isAlive() && mode(child).equals("leader")) {
                    print(child.name() + " leads");
                    return;
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean hasQuorum() {
        return children.stream().filter(ChildServer::isAlive).count() > children.size() / 2;
    }

    private String awaitMode(ChildServer child) throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT_MILLIS * 1_000_000;
        while (!stopping && child.isAlive() && System.nanoTime() < deadline) {
            String mode = mode(child);
            if (!mode.isEmpty()) {
                return mode;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return "";
    }

    /** Whether {@link #stop} was called. Any thread. */
    public boolean isStopping() {
        return stopping;
    }

    private void print(String line) {
        out.println(line);
        out.flush();
    }

    /** Stops every server and waits for their ends. Any thread; idempotent. */
    public void stop() throws InterruptedException {
        synchronized (this) {
            stopping = true;
        }
        children.forEach(ChildServer::askToStop);
        for (ChildServer child : children) {
            child.awaitEnd(STOP_TIMEOUT_MILLIS);
        }
    }
}
