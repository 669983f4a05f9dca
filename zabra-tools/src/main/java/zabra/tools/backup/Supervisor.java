package zabra.tools.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import zabra.network.http.HttpPortOptions;

/**
 * Runs the backup in a second process, and starts it again whenever it ends. A pod is ready only
 * while all its containers run, so no failure of a backup may end its container. This process
 * serves the metrics, and does no other work that could fail. One thread.
 */
public final class Supervisor {
    /**
     * The environment variable that turns it on, with the value {@code true}. It is no option,
     * because a newer chart may run an image that does not know it.
     */
    public static final String VARIABLE = "ZABRA_BACKUP_SUPERVISE";

    /** The value of the variable in the second process. */
    public static final String CHILD = "child";

    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    /** Waits between two starts. */
    public interface Pause {
        void sleep(Duration duration) throws InterruptedException;
    }

    private final List<String> command;
    private final InstantSource clock;
    private final Consumer<String> output;
    private final Consumer<String> notes;
    private final BackupMetrics metrics;

    /**
     * Prepares to run a command.
     *
     * @param output takes the lines that the command prints
     */
    public Supervisor(
            List<String> command,
            InstantSource clock,
            Consumer<String> output,
            Consumer<String> notes) {
        this.command = command;
        this.clock = clock;
        this.output = output;
        this.notes = notes;
        metrics = new BackupMetrics(clock, _ -> {});
    }

    /** Ends the second process when the first has ended, and has so closed its standard input. */
    public static void endWithSupervisor() {
        Thread.ofPlatform()
                .name("standard input")
                .daemon()
                .start(() -> {
                    try {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        // A broken pipe means the same.
                    }
                    Runtime.getRuntime().halt(0);
                });
    }

    BackupMetrics metrics() {
        return metrics;
    }

    /**
     * Runs until the thread is interrupted.
     *
     * @param metricsPort where to serve the metrics, if it is listening
     */
    public void run(HttpPortOptions metricsPort, Pause pause) throws InterruptedException {
        Duration wait = Duration.ofSeconds(1);
        try (BackupMetricsPort port = new BackupMetricsPort(metricsPort, metrics, notes)) {
            while (true) {
                port.tryToOpen();
                long begin = clock.millis();
                String end = runOnce();
                if (clock.millis() - begin > PAUSE_MAX.toMillis()) {
                    wait = Duration.ofSeconds(1);
                }
                metrics.failed();
                notes.accept(end + ". It starts again in " + wait.toSeconds() + " s");
                pause.sleep(wait);
                wait = Duration.ofSeconds(Math.min(2 * wait.toSeconds(), PAUSE_MAX.toSeconds()));
            }
        }
    }

    /** Returns how the process has ended. */
    private String runOnce() throws InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put(VARIABLE, CHILD);
        Process process = null;
        try {
            process = builder.start();
            try (BufferedReader lines = process.inputReader()) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (!metrics.apply(line)) {
                        output.accept(line);
                    }
                }
            }
            return "The backup has ended with exit code " + process.waitFor();
        } catch (IOException e) {
            return "The backup cannot run: " + e.getMessage();
        } finally {
            if (process != null) {
                process.destroyForcibly();
            }
        }
    }
}
