package zabra.cli.launcher;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.cli.terminal.Failure;
import zabra.network.threads.Work;
import zabra.tools.aot.AotCache;
import zabra.tools.aot.CacheFile;
import zabra.tools.aot.JarStamp;

/**
 * Runs {@code zabra aot} beside a server whose JVM has taken no cache, or says once why it does
 * not. The output goes to a file beside the cache. While that file is new, no other server makes
 * the same cache. Thread-safe.
 */
final class BackgroundTraining {
    /** The server's own first minute needs the CPU more. */
    private static final Duration DELAY = Duration.ofMinutes(1);

    /** An output of this age belongs to a training that has failed or was killed. */
    static final Duration ABANDONED = Duration.ofMinutes(10);

    /** The property with a flag of the user that chooses another archive, or none. */
    private static final String DECLINED = "zabra.aot.declined";

    /**
     * A filter of system calls may kill {@code nice}. The training then has the normal priority.
     */
    private static final String AT_LOW_PRIORITY =
            "(ulimit -c 0; nice true) && exec nice \"$0\" aot; exec \"$0\" aot";

    /**
     * What {@code bin/zabra} has told the JVM.
     *
     * @param offered whether a cache of these jars existed at the start
     * @param flag the JVM flag that goes with each cache; may be empty
     * @param privateDirectory gets the cache if the cache's own directory cannot be written
     */
    record Request(
            Path launcher, CacheFile cache, boolean offered, String flag, Path privateDirectory) {}

    /** Says why no training may write to a directory now. */
    interface Room {
        Optional<String> objection(Path directory) throws IOException;
    }

    /** Null if no training could help. */
    private final Request request;

    private final Room room;

    /** Null before the training starts. */
    private Process process;

    private Path output;
    private boolean cancelled;
    private int failures;

    BackgroundTraining(Request request, Room room) {
        this.request = request;
        this.room = room;
    }

    /** Null if nobody has named a cache, or if the JVM uses its cache. Locks a cache in use. */
    static BackgroundTraining ifNeeded() {
        boolean named =
                System.getProperty("zabra.aot") != null || System.getProperty(DECLINED) != null;
        boolean offered =
                !Boolean.getBoolean("zabra.aot.missing")
                        && System.getProperty(StaleCache.PROPERTY) == null;
        // A JVM that refuses the cache does not fall back on the JDK's archive, and shares nothing.
        if (!named || (offered && System.getProperty("java.vm.info").contains("sharing"))) {
            String taken = System.getProperty("zabra.aot");
            if (taken != null) {
                new CacheFile(Path.of(taken)).keep();
            }
            return null;
        }
        String launcher = System.getProperty("zabra.launcher");
        return new BackgroundTraining(
                launcher == null
                        ? null
                        : new Request(
                                Path.of(launcher),
                                new CacheFile(Path.of(System.getProperty("zabra.aot"))),
                                offered,
                                System.getProperty("zabra.aot.flag", ""),
                                Path.of(System.getProperty("zabra.aot.private", ""))),
                TrainingRoom::ofThisMachine);
    }

    /** Returns at once. */
    void startLater() {
        startAfter(DELAY);
    }

    private void startAfter(Duration delay) {
        CompletableFuture.delayedExecutor(delay.toSeconds(), TimeUnit.SECONDS, Work.BACKGROUND)
                .execute(this::run);
    }

    private void run() {
        try {
            train().ifPresent(BackgroundTraining::sayWhy);
            if (request != null) {
                // Locks the cache in both possible places, because the next start needs that file.
                request.cache().keep();
                request.cache().in(request.privateDirectory()).keep();
            }
        } catch (IOException | OutOfMemoryError e) {
            // The machine may have refused a process or a thread only for a moment.
            if (failures++ == 0) {
                sayWhy(e instanceof IOException failure ? Failure.text(failure) : e.toString());
            }
            startAfter(ABANDONED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sayWhy(String reason) {
        log().info(
                        "This server starts more slowly, because it has no AOT cache: {}. See"
                                + " docs/machine.md#the-aot-cache",
                        reason);
    }

    /** Waits for the end of the training. Returns why the server stays without a cache. */
    Optional<String> train() throws IOException, InterruptedException {
        if (request == null) {
            String flag = System.getProperty(DECLINED);
            return Optional.of(
                    flag == null
                            ? "the image has none that fits the JVM's flags"
                            : "it has the flag " + flag);
        }
        CacheFile cache = request.cache();
        // Another server may have made the cache, or have replaced a damaged one.
        if (Files.exists(cache.path()) && isIntact(cache)) {
            return request.offered()
                    ? Optional.of(
                            "the JVM has refused "
                                    + cache.path()
                                    + ", which is intact. With -Xlog:aot,cds it names the flag")
                    : Optional.empty();
        }
        boolean writable = Files.isWritable(cache.path().getParent());
        CacheFile target = writable ? cache : cache.in(request.privateDirectory());
        Optional<String> objection = room.objection(target.path().getParent());
        if (objection.isEmpty() && !writable) {
            objection = TrainingRoom.privateDirectory(request.privateDirectory());
            if (objection.isEmpty() && Files.exists(target.path()) && isIntact(target)) {
                return Optional.empty();
            }
        }
        return objection.isPresent() ? objection : make(target);
    }

    private boolean isIntact(CacheFile cache) throws IOException, InterruptedException {
        return !JarStamp.isOfOtherJars(cache.path(), true, JarStamp.classPath())
                && AotCache.isIntact(request.launcher(), cache, request.flag());
    }

    private Optional<String> make(CacheFile target) throws IOException, InterruptedException {
        Process started = start(target);
        if (started == null) {
            return Optional.empty();
        }
        int code = started.waitFor();
        synchronized (this) {
            if (cancelled) {
                return Optional.empty();
            }
            if (code != 0) {
                return Optional.of("the training has failed, and " + output + " says why");
            }
            log().info("The AOT cache is ready for the next start");
            deleteOutput();
        }
        try {
            target.removeUnused();
        } catch (IOException e) {
            log().info("Cannot delete an unused AOT cache: {}", Failure.text(e));
        }
        return Optional.empty();
    }

    /** Null if the server stops, or if another training may be running. */
    private synchronized Process start(CacheFile target) throws IOException {
        if (cancelled) {
            return null;
        }
        output = Path.of(target.path() + ".log");
        long abandoned = Instant.now().minus(ABANDONED).toEpochMilli();
        // The distance counts in both directions, because the clock may have been set back.
        long changed = output.toFile().lastModified();
        if (changed != 0
                && (changed < abandoned || changed > abandoned + 2 * ABANDONED.toMillis())) {
            Files.deleteIfExists(output);
        }
        try {
            Files.createFile(output);
        } catch (FileAlreadyExistsException e) {
            startAfter(ABANDONED);
            return null;
        }
        process = command(target).start();
        log().info(
                        "No AOT cache fits this Zabra, this Java and these JVM flags. Making the"
                                + " AOT cache in the background, so that later starts are faster."
                                + " ZABRA_NO_AOT=1 prevents this");
        return process;
    }

    private ProcessBuilder command(CacheFile target) {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", AT_LOW_PRIORITY, request.launcher().toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        // This server's flags would give the command its ports, files, heap and agents.
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> !name.matches("PATH|LANG|LC_.*"));
        environment.put("ZABRA_JAVA_HOME", System.getProperty("java.home"));
        environment.put("ZABRA_NO_BUILD", "yes");
        environment.put("ZABRA_AOT_FILE", target.path().toString());
        environment.put("ZK_SERVER_HEAP", "512");
        return builder;
    }

    /** The server stops. Its next start may try again. */
    synchronized void cancel() {
        cancelled = true;
        if (process != null && process.isAlive()) {
            process.destroy();
            deleteOutput();
        }
    }

    private void deleteOutput() {
        try {
            Files.deleteIfExists(output);
        } catch (IOException e) {
            log().info("Cannot delete {}: {}", output, e.toString());
        }
    }

    /** Not a constant, because this class is loaded before the log has the server's settings. */
    private static Logger log() {
        return LoggerFactory.getLogger(BackgroundTraining.class);
    }
}
