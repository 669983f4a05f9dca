package zabra.server.serving.ensemble;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import zabra.consensus.quorum.Membership;
import zabra.server.config.ConfigUpdate;
import zabra.server.config.EnsembleConfig;
import zabra.server.run.Loggers;

/**
 * Writes the members of the ensemble into {@code zoo.cfg} when they change. The server also stores
 * them in its data directory, so a failure is only logged.
 */
public final class ConfigFileUpdater implements AutoCloseable {
    private static final Logger LOG = Loggers.of(ConfigFileUpdater.class);

    private final Path file;
    private final EnsembleConfig configured;
    private final ConfigUpdate update;

    /** A network file system may hang. */
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("zabra-config").daemon().factory());

    private boolean failed;

    /**
     * @param configured with the members in the file, whose hosts replace wildcards
     * @param file {@code zoo.cfg}
     */
    public ConfigFileUpdater(EnsembleConfig configured, Path file) {
        this.configured = configured;
        this.file = file;
        update = new ConfigUpdate(file, configured.sid(), configured.advertised());
        // This starts the thread. At the first change, the machine may refuse one.
        writer.execute(() -> {});
    }

    /**
     * Writes the new members in the background. After {@link #close}, the next start does that. Any
     * thread.
     */
    public synchronized void changed(Membership now) {
        if (!writer.isShutdown()) {
            writer.execute(() -> write(now));
        }
    }

    private void write(Membership now) {
        try {
            if (update.write(now.withHostsOf(configured.membership(), configured.sid()))) {
                LOG.info(
                        "{} names the members of version {}",
                        file,
                        Long.toHexString(now.version()));
            }
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                failed = true;
                LOG.info(
                        "{} stays as it is, because it cannot be changed: {}. The members of the"
                                + " ensemble are stored in the dataDir",
                        file,
                        e.toString());
            }
        }
    }

    @Override
    public synchronized void close() {
        writer.shutdown();
    }
}
