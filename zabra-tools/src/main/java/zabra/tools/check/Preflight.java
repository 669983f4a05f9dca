package zabra.tools.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import zabra.consensus.quorum.Membership;
import zabra.server.config.DataDirs;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.OwnerProcess;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Connector;
import zabra.tools.connect.ServerAddress;

/** Runs the checks of {@code zabra check} once. It changes no file and no znode. */
public final class Preflight {
    private static final long PAUSE_NANOS = 500_000_000;

    private final CheckReport report = new CheckReport();
    private final ClientSettings settings;
    private final int waitSeconds;

    /** Waits up to {@code waitSeconds} for the servers to become healthy. */
    public Preflight(ClientSettings settings, int waitSeconds) {
        this.settings = settings;
        this.waitSeconds = waitSeconds;
    }

    /** Checks a zoo.cfg, its data and, unless {@code offline}, the servers that it names. */
    public CheckReport checkConfig(Path file, List<String> overrides, boolean offline)
            throws IOException {
        Optional<LoadedConfig> loaded = new ConfigCheck(file, overrides, report).check();
        if (loaded.isPresent()) {
            ServerConfig config = loaded.get().config();
            DataDirs dirs = config.dirs();
            new DirectoryCheck(dirs, Optional.of(config), OwnerProcess.of(dirs), report).check();
            List<String> versions =
                    offline || ServerAddress.of(config).isEmpty()
                            ? List.of()
                            : ask(
                                    ServerAddress.of(config),
                                    config.ensemble().map(EnsembleConfig::membership));
            HostNameCheck.check(loaded.get(), versions, report.about(file));
        }
        return report;
    }

    /**
     * Checks the servers until they pass or the wait ends, and reports the last result.
     *
     * @return the versions of the ZooKeeper servers among them
     */
    private List<String> ask(List<ServerAddress> targets, Optional<Membership> members)
            throws IOException {
        EnsembleCheck servers = new EnsembleCheck(targets, members, waitSeconds > 0);
        Connector connector = settings.connector();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        while (true) {
            CheckReport found = new CheckReport();
            servers.check(connector, found);
            if (found.passed() || System.nanoTime() >= deadline) {
                report.addAll(found);
                return servers.zooKeeperVersions();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Checks a dataDir and its dataLogDir. */
    public CheckReport checkData(Path data, Path log) {
        DataDirs dirs = new DataDirs(data, log, false);
        new DirectoryCheck(dirs, Optional.empty(), OwnerProcess.of(dirs), report).check();
        return report;
    }

    /** Checks running servers. */
    public CheckReport checkServers(List<ServerAddress> targets) throws IOException {
        ask(targets, Optional.empty());
        return report;
    }
}
