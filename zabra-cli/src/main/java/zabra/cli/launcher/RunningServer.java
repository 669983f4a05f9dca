package zabra.cli.launcher;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;
import zabra.server.ClientUse;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ServerConfig;
import zabra.server.run.ServerExit;
import zabra.tools.aot.TrainedMembers;

/**
 * Ties a server to the process: it runs until it fails or the process is asked to stop.
 *
 * <p>A JVM that is stopped by a signal exits with 128 plus the signal's number, whatever its
 * shutdown hooks do; to a supervisor that looks like a crash. So the hook, once everything is
 * closed, ends the process itself with the correct code: 0 for a stop that was asked for. The hook
 * is installed first, so it also handles a stop during the start.
 */
final class RunningServer {
    private final AtomicInteger code = new AtomicInteger(ServerExit.STOPPED.number());
    private final Thread hook = new Thread(this::stop, "shutdown");
    private boolean started;

    /** Null if the JVM has its cache. */
    private final BackgroundTraining training = BackgroundTraining.ifNeeded();

    /** Null until there is something to close. Guarded by this. */
    private ZabraServer server;

    private RunningServer() {}

    /** Installs the shutdown hook, which {@link #forgetUnlessStarted} can remove. */
    static RunningServer announced() {
        RunningServer running = new RunningServer();
        Runtime.getRuntime().addShutdownHook(running.hook);
        return running;
    }

    /**
     * Starts the server, and waits for its end.
     *
     * @return the exit code if it ended by itself
     * @throws IOException as {@link ZabraServer#start} does
     */
    int run(ServerConfig config) throws IOException {
        ServerEnvironment process = ServerEnvironment.system().withHeapPolicy(new HeapGuard());
        ZabraServer running = ZabraServer.start(config, process, this::assembled);
        started = true;
        TrainedMembers.startIfAsked();
        if (training != null) {
            training.startLater();
        }
        StartGarbage.releaseLater(running.exitCode(), new ClientUse(running));
        int ended = running.exitCode().join();
        code.set(ended);
        return ended;
    }

    /** Blocks forever if the process is stopping, so that no client is served. */
    private synchronized void assembled(ZabraServer assembled) {
        server = assembled;
    }

    /** Removes the hook after a failed start, so that its exit code is kept. */
    void forgetUnlessStarted() {
        if (started) {
            return;
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // Told to stop meanwhile: then the hook ends the process.
        }
    }

    private synchronized void stop() {
        int ended = code.get();
        if (ended != ServerExit.STOPPED.number()) {
            ShutdownWatchdog.after(ShutdownWatchdog.TIMEOUT, ended, Runtime.getRuntime()::halt);
        }
        if (training != null) {
            training.cancel();
        }
        try {
            if (server == null) {
                // The start is crash-safe, and no client was served yet.
                LoggerFactory.getLogger(RunningServer.class).info("Stopped while starting");
            } else {
                server.close();
            }
        } catch (RuntimeException e) {
            System.err.println("zabra: stopping failed: " + e);
            ended = ServerExit.FAILED.number();
        }
        System.out.flush();
        Runtime.getRuntime().halt(ended);
    }
}
