package zabra.server.administration.reload;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import zabra.admin.operations.AdminException;
import zabra.admin.reports.KeyChange;
import zabra.admin.reports.Reload;
import zabra.network.timer.PeriodicTask;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.run.Loggers;

/**
 * With {@code config.watch}, reloads when the files have changed, and tries again after a refusal.
 */
public final class FileWatch implements AutoCloseable {
    private static final Logger LOG = Loggers.of(FileWatch.class);
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** A refused reload may have asked the other members, or the KDC. */
    private static final int LOOKS_PER_RETRY = 6;

    private final PeriodicTask timer = new PeriodicTask("zabra-reload");
    private final Supplier<ServerConfig> present;
    private final Reloader reloader;

    private final Runnable audit;

    // Only the timer's thread uses these fields.
    private Map<Path, String> seen = Map.of();
    private int looks;
    private boolean done;
    private List<String> logged = List.of();

    /**
     * @param audit records a reload that has changed something
     */
    public FileWatch(Supplier<ServerConfig> present, Reloader reloader, Runnable audit) {
        this.present = present;
        this.reloader = reloader;
        this.audit = audit;
    }

    public void start() {
        timer.start(PAUSE, this::look);
    }

    /**
     * A file counts when two looks have found the same content, because somebody may still be
     * writing.
     */
    private void look() {
        Map<Path, String> now = StartFiles.reloaded(present.get());
        if (!now.equals(seen)) {
            seen = now;
            looks = 0;
            done = false;
        } else if (!done && looks++ % LOOKS_PER_RETRY == 0) {
            List<String> errors = reload();
            done = errors.isEmpty();
            if (!done && !errors.equals(logged)) {
                LOG.warn(
                        "The changed files are not applied, and the server will try again: {}",
                        String.join(" ", errors));
            }
            logged = errors;
        }
    }

    private List<String> reload() {
        try {
            Reload result = reloader.reload("", (_, _) -> true);
            if (!result.succeeded() && !result.risks().isEmpty()) {
                result.risks().forEach(LOG::warn);
                result = reloader.reload(result.confirmation(), (_, _) -> true);
            }
            if (result.changes().stream()
                    .anyMatch(change -> change.state().equals(KeyChange.APPLIED))) {
                audit.run();
            }
            return result.errors();
        } catch (AdminException e) {
            return List.of(e.getMessage());
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
