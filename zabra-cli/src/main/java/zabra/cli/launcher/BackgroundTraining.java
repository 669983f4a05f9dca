package zabra.cli.launcher;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code zabra aot} beside a server whose installation has no AOT cache. {@code bin/zabra}
 * decides whether to do so. The output goes to a file beside the cache. While that file exists, no
 * other server trains, so a failed training is not repeated at each start. Thread-safe.
 */
final class BackgroundTraining {
    /** The server's own first minute needs the CPU more. */
    private static final int DELAY_SECONDS = 60;

    /** Four times what the training takes. */
    private static final long NEEDED_KIB = 2L << 20;

    /** Ten times what the training and the cache take. */
    private static final long NEEDED_DISK_BYTES = 1L << 30;

    /** The training gets none of this server's flags, so it uses the JVM's default. */
    private static final Path TEMPORARY = Path.of("/tmp");

    private final Path launcher;
    private final Path cache;
    private final Path output;
    private final ToLongFunction<Path> freeBytes;

    /** Null before the training starts. */
    private Process process;

    private boolean cancelled;

    BackgroundTraining(Path launcher, Path cache, ToLongFunction<Path> freeBytes) {
        this.launcher = launcher;
        this.cache = cache;
        this.output = Path.of(cache + ".log");
        this.freeBytes = freeBytes;
    }

    /** Null if the launcher has not asked for a training. */
    static BackgroundTraining ifRequested() {
        String cache = System.getProperty("zabra.aot.missing");
        String launcher = System.getProperty("zabra.launcher");
        return cache == null || launcher == null
                ? null
                : new BackgroundTraining(
                        Path.of(launcher),
                        Path.of(cache),
                        directory -> directory.toFile().getUsableSpace());
    }

    /** Returns at once. */
    void startLater() {
        CompletableFuture.delayedExecutor(DELAY_SECONDS, TimeUnit.SECONDS)
                .execute(this::startIfThereIsRoom);
    }

    private void startIfThereIsRoom() {
        try {
            long totalBytes =
                    ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getTotalMemorySize();
            if (hasFreeMemory(Files.readString(Path.of("/proc/meminfo")), totalBytes)
                    && hasAllCores(
                            Files.readString(Path.of("/proc/cpuinfo")),
                            Runtime.getRuntime().availableProcessors())) {
                start();
            }
        } catch (IOException e) {
            log().debug("The free memory is unknown, so no AOT cache is made: {}", e.toString());
        }
    }

    /**
     * Under the memory limit of a container or service, the training could get the server killed.
     *
     * @param totalBytes what the JVM sees: less than the machine has if there is such a limit
     */
    static boolean hasFreeMemory(String meminfo, long totalBytes) {
        return totalBytes / 1024 >= kib(meminfo, "MemTotal")
                && kib(meminfo, "MemAvailable") >= NEEDED_KIB;
    }

    /**
     * Under a CPU quota, the training would get the server throttled in spite of its low priority.
     */
    static boolean hasAllCores(String cpuinfo, int availableCores) {
        return availableCores
                >= cpuinfo.lines().filter(line -> line.startsWith("processor")).count();
    }

    private static long kib(String meminfo, String name) {
        Matcher line = Pattern.compile(name + ": *(\\d+) kB").matcher(meminfo);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    /** The result completes when the training has ended, or has not begun. */
    synchronized CompletableFuture<?> start() {
        // Another server of this installation may have made the cache since this one started.
        if (!cancelled && !Files.exists(cache) && hasFreeDisks()) {
            try {
                Files.createFile(output);
                process = command().start();
                log().info(
                                "Making the AOT cache in the background, so that later starts are"
                                        + " faster. ZABRA_NO_AOT=1 prevents this");
                return process.onExit().thenRun(this::ended);
            } catch (FileAlreadyExistsException e) {
                log().info(
                                "This server makes no AOT cache, because {} exists. If no other"
                                    + " server is making the cache now, run \"zabra aot\" to try"
                                    + " again",
                                output);
            } catch (IOException e) {
                log().info(
                                "Cannot make the AOT cache, which only shortens the start: {}",
                                e.toString());
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /** The server's own data may be on one of these disks. */
    private boolean hasFreeDisks() {
        return freeBytes.applyAsLong(TEMPORARY) >= NEEDED_DISK_BYTES
                && freeBytes.applyAsLong(cache.getParent()) >= NEEDED_DISK_BYTES;
    }

    private ProcessBuilder command() {
        ProcessBuilder builder =
                new ProcessBuilder("nice", launcher.toString(), "aot")
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        // This server's flags would give the temporary servers its ports, files and heap.
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> !name.equals("PATH"));
        environment.put("ZABRA_JAVA_HOME", System.getProperty("java.home"));
        environment.put("ZK_SERVER_HEAP", "512");
        return builder;
    }

    private synchronized void ended() {
        if (process.exitValue() == 0) {
            log().info("The AOT cache is ready for the next start");
            deleteOutput();
        } else if (!cancelled) {
            log().info(
                            "The AOT cache was not made, and {} says why. Run \"zabra aot\" to try"
                                    + " again",
                            output);
        }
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
