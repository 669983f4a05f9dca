package zabra.tools.check;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import zabra.admin.findings.FindingKind;
import zabra.admin.verdict.Tolerance;
import zabra.peer.access.TreeRules;
import zabra.peer.network.JoinRule;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.OwnerProcess;
import zabra.server.serving.ensemble.JoinSettings;
import zabra.server.serving.start.ProgramFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.NewestLog;
import zabra.storage.StorageException;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Purpose;
import zabra.tools.connect.ServerAddress;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.data.TreeSearch;

/** Runs the checks of {@code zabra check} once. It changes no file and no znode. */
public final class Preflight {
    private static final long PAUSE_NANOS = 500_000_000;
    private static final long PROBES_NANOS = 15_000_000_000L;

    private final CheckReport report;
    private final Set<String> accepted;
    private final ClientSettings settings;
    private final List<Credential> credentials;
    private final Duration wait;
    private final ProgramFiles program = ProgramFiles.read();

    /**
     * @param wait how long to wait for the servers to become healthy
     * @param accepted ids of unknown findings that the user has checked
     */
    public Preflight(
            ClientSettings settings,
            List<Credential> credentials,
            Duration wait,
            Set<String> accepted) {
        this.settings = settings;
        this.credentials = credentials;
        this.wait = wait;
        this.accepted = Set.copyOf(accepted);
        this.report = new CheckReport(this.accepted);
    }

    /** Adds a problem of the log's configuration, which only the launcher can read. */
    public void addLogProblem(Path file, String problem) {
        report.about(file).add(FindingKind.LOG_UNUSABLE.found(problem));
    }

    /**
     * Adds a problem of the environment files or the JVM's flags, which only the script can read.
     */
    public void addEnvironmentProblem(String problem) {
        report.about("the environment").add(FindingKind.ENVIRONMENT_UNUSABLE.found(problem));
    }

    /** Adds a flag that the check's JVM has not tried, or a line that the server would lose. */
    public void addEnvironmentWarning(String warning) {
        report.about("the environment").add(FindingKind.ENVIRONMENT_UNTRIED.found(warning));
    }

    /** Reports a damaged jar or JDK, and checks nothing else, because that may need their files. */
    public CheckReport refuseProgram(
            String problem, Path file, List<String> overrides, boolean offline) {
        addEnvironmentProblem(problem);
        try {
            if (!offline) {
                var _ =
                        new CheckResult(file, overrides, program)
                                .tell(new DataLocation(file, null), report.blockers());
            }
        } catch (Error e) {
            // The server notices the changed file itself, and answers "unknown".
        }
        return report;
    }

    /** Checks a zoo.cfg, its data and, unless {@code offline}, the servers that it names. */
    public CheckReport checkConfig(
            Path file, List<String> overrides, boolean offline, ServerLog log) {
        CheckResult result = new CheckResult(file, overrides, program);
        Optional<LoadedConfig> loaded = new ConfigCheck(file, overrides, report).check();
        if (loaded.isPresent()) {
            DataDirs dirs = loaded.get().config().dirs();
            Optional<OwnerProcess> occupant = OwnerProcess.of(dirs);
            ServerConfig config =
                    StartCheck.check(
                            loaded.get().config(), stateOf(occupant), offline, report.about(file));
            PortCheck.check(config, occupant, wait.isPositive(), report.about(file));
            OpenFilesCheck.check(occupant, config.connections().totalMax())
                    .ifPresent(report.about("the environment")::add);
            Optional<OwnerProcess> zooKeeper = RunningZooKeeper.of(config);
            // A program with ZooKeeper inside goes on, and keeps its logs and agents.
            Optional<OwnerProcess> replaced = zooKeeper.filter(OwnerProcess::isZooKeeperAlone);
            CheckReport ofMonitors = report.about("your monitors");
            new LogCheck(file, log, System.getenv(), ofMonitors)
                    .check(replaced.map(OwnerProcess::writtenFiles).orElse(List.of()));
            new DirectoryCheck(dirs, Optional.of(config), occupant, report).check();
            EnsembleCheck servers =
                    new EnsembleCheck(
                            config.ensemble().map(EnsembleConfig::membership),
                            wait.isPositive(),
                            occupant.isPresent());
            if (offline) {
                config.ensemble()
                        .flatMap(own -> Tolerance.of(own.membership()).singleServer())
                        .ifPresent(report.about("the ensemble")::add);
            } else {
                DataLocation own = new DataLocation(dirs.data(), null);
                servers.replaceCheckAdvice(result.tell(own, report.blockers()));
                ask(
                        servers,
                        Optional.of(config),
                        connector ->
                                Endpoints.of(
                                        config,
                                        ServerAddress.of(config),
                                        connector,
                                        LocalTarget.ifRunning(own)));
            }
            if (JoinSettings.rule(config) == JoinRule.LISTED_NUMBERS) {
                servers.warnOfUnlistedLearners(report.about("the ensemble"));
            }
            new MonitorCheck(System.getenv(), ofMonitors)
                    .check(loaded.get(), replaced, servers.zooKeeperVersions());
            DefaultsCheck.check(loaded.get(), servers.zooKeeperVersions(), report.about(file));
            servers.progress(report);
            // If the servers do not answer, the data directory shows what has run here.
            if (zooKeeper.isEmpty()
                    && (servers.isMigrated()
                            || (servers.zooKeeperVersions().isEmpty() && hasZabraRunLast(dirs)))) {
                report.beQuiet();
            }
        } else if (!offline) {
            var _ = result.tell(new DataLocation(file, null), report.blockers());
        }
        return report;
    }

    private static boolean hasZabraRunLast(DataDirs dirs) {
        try {
            return OwnerProcess.isLocked(dirs)
                    || NewestLog.hasZabraWrittenLast(
                            FileSystemDisk.forReading(dirs.snapshotFiles()),
                            FileSystemDisk.unchecked(dirs.logFiles()));
        } catch (IOException | StorageException e) {
            // DirectoryCheck has reported a directory that is missing or unreadable.
            return false;
        }
    }

    private StartCheck.Server stateOf(Optional<OwnerProcess> occupant) {
        if (wait.isPositive()) {
            return StartCheck.Server.STARTING;
        }
        return occupant.isPresent() ? StartCheck.Server.RUNNING : StartCheck.Server.STOPPED;
    }

    /** Checks the servers until they pass or the wait ends, and reports the last result. */
    private void ask(
            EnsembleCheck servers,
            Optional<ServerConfig> config,
            Function<Connector, Endpoints> endpoints) {
        Connector connector;
        try {
            connector =
                    config.isPresent() ? settings.connector(config.get()) : settings.connector();
        } catch (IOException e) {
            report.about("the ensemble")
                    .add(
                            FindingKind.ENSEMBLE_NO_CLIENT.found(
                                    "No server was asked: " + e.getMessage()));
            return;
        }
        long deadline = System.nanoTime() + wait.toNanos();
        while (true) {
            CheckReport found = new CheckReport(accepted);
            try (AdminClient client =
                    new AdminClient(endpoints.apply(connector.with(credentials)), Purpose.CHECK)) {
                servers.check(client.search(), found);
            }
            if (found.passed()
                    || System.nanoTime() >= deadline + (found.awaitsAnswers() ? PROBES_NANOS : 0)) {
                report.addAll(found);
                config.flatMap(ServerConfig::ensemble)
                        .ifPresent(own ->
                                QuorumTlsCheck.check(
                                        own, servers.serving(), report.about("the ensemble")));
                servers.plan(report.about("the ensemble"));
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Checks a dataDir and its dataLogDir. */
    public CheckReport checkData(Path data, Path log) {
        DataDirs dirs = DataDirs.of(data, log, false);
        new DirectoryCheck(dirs, Optional.empty(), OwnerProcess.of(dirs), report).check();
        return report;
    }

    /** Checks running servers. */
    public CheckReport checkServers(List<ServerAddress> targets) {
        EnsembleCheck servers = new EnsembleCheck(Optional.empty(), wait.isPositive(), false);
        ask(
                servers,
                Optional.empty(),
                connector ->
                        Endpoints.of(
                                targets.stream().map(ServerAddress::address).toList(), connector));
        servers.progress(report);
        if (servers.isMigrated()) {
            report.beQuiet();
        }
        return report;
    }

    /** Checks that a backup can be restored. */
    public CheckReport checkBackup(Path file) {
        CheckReport backup = report.about(file);
        try {
            BackupTool.verify(
                    file,
                    (archive, files) ->
                            backup.add(
                                    FindingKind.BACKUP_GOOD.fine(
                                            "The backup is complete, up to transaction "
                                                    + Zxid.toString(archive.summary().lastZxid())
                                                    + ". Access rules: "
                                                    + TreeSearch.in(files, archive.end())
                                                            .map(TreeSearch.Found::rules)
                                                            .map(TreeRules::describe)
                                                            .orElse("unknown")
                                                    + ".")));
        } catch (StorageException e) {
            backup.add(FindingKind.BACKUP_DAMAGED.found(e.getMessage() + "."));
        } catch (IOException e) {
            backup.add(
                    FindingKind.BACKUP_UNREAD.found(
                            "It cannot be unpacked: " + e.getMessage() + "."));
        }
        return report;
    }
}
