package zabra.tools.check;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.peer.durable.FullLog;
import zabra.peer.durable.RecoveredState;
import zabra.peer.durable.ServerDisks;
import zabra.peer.durable.StartHost;
import zabra.peer.durable.StartOptions;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.Startup;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.text.Sizes;
import zabra.protocol.txn.LoggedTxn;
import zabra.server.PeerLimits;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.data.DataVolumes;
import zabra.server.data.HiddenProcesses;
import zabra.server.data.MissingLog;
import zabra.server.data.OwnerProcess;
import zabra.server.data.StartupInputs;
import zabra.server.data.WatchedLog;
import zabra.server.selfcheck.capacity.TreeCapacity;
import zabra.server.selfcheck.capacity.Usage;
import zabra.server.selfcheck.checklist.LogFindings;
import zabra.storage.DirectoryLock;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;
import zabra.storage.TrialDisk;
import zabra.storage.TxnLogOptions;
import zabra.tools.data.DataLocation;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/**
 * Checks whether a server can recover from a data directory. It changes nothing, so a server may be
 * using the directory.
 */
final class DirectoryCheck {

    /** A running server may delete or cut a file while the check reads it. */
    private static final int ATTEMPTS = 3;

    private static final long CLOCK_MILLIS = 60_000;
    private static final TreeOptions EVERYTHING = new TreeOptions(true, false, true);

    private static final StartOptions WITHOUT_CONFIG =
            new StartOptions(
                    RecoveryOptions.DEFAULT,
                    Snapshots.Compression.NONE,
                    true,
                    TxnLogOptions.DEFAULT,
                    Optional.empty(),
                    Optional.empty());
    private static final String COPIES =
            "There is no data yet: this server copies it from the leader.";
    private static final String WAITS =
            "Zabra starts, but it does not vote or serve until it has copied the data of a leader."
                    + " Keep the other servers running.";

    private final DataDirs dirs;
    private final Optional<ServerConfig> config;
    private final CheckReport report;
    private final WatchedLog log;
    private Optional<OwnerProcess> occupant;

    /**
     * @param config empty if the user gave only the directories
     */
    DirectoryCheck(
            DataDirs dirs,
            Optional<ServerConfig> config,
            Optional<OwnerProcess> occupant,
            CheckReport report) {
        this.dirs = dirs;
        this.config = config;
        this.occupant = occupant;
        this.report = report.about(dirs.data());
        this.log = new WatchedLog(dirs);
    }

    /** The recovered data, and the warnings of the recovery. */
    private static final class Trial implements StartHost, Recovery.Target {
        private final TreeOptions options;
        private final List<String> wrongDigests = new ArrayList<>();
        private final List<String> damaged = new ArrayList<>();
        private final List<String> removed = new ArrayList<>();
        private RecoveredState state;
        private long lastMillis;

        Trial(TreeOptions options) {
            this.options = options;
        }

        @Override
        public DataTree emptyTree() {
            return new DataTree(options);
        }

        @Override
        public Recovery.Recovered load(Recovery recovery, RecoveredState loading)
                throws IOException {
            state = loading;
            return recovery.recover(this);
        }

        @Override
        public void digestDiffers(String message) {
            wrongDigests.add(message);
        }

        @Override
        public StateVisitor snapshot(long zxid) {
            return state.snapshot(zxid);
        }

        @Override
        public void snapshotDigest(long zxid, int version, long digest) {
            state.snapshotDigest(zxid, version, digest);
        }

        @Override
        public void txn(LoggedTxn txn) {
            lastMillis = txn.timeMillis();
            state.txn(txn);
        }

        @Override
        public void passedOver(String message) {
            damaged.add(message);
        }

        @Override
        public void removed(String message) {
            removed.add(message);
        }
    }

    void check() {
        reportOccupant();
        read();
        if (occupant.isEmpty()) {
            reportUnseenOccupant();
        }
    }

    private void read() {
        for (int attempt = 1; ; attempt++) {
            try {
                FileSystemDisk.checkReachable(dirs.snapshotFiles());
                // Without a configuration, the log may be in a directory that was not named.
                Optional<StorageException> lost =
                        config.isPresent() ? MissingLog.find(dirs) : Optional.empty();
                if (lost.isPresent()) {
                    report.add(kind(lost.get()).found(lost.get().getMessage() + ".", ""));
                } else if (Files.isDirectory(dirs.snapshotFiles())
                        && Files.notExists(dirs.logFiles())) {
                    report.add(
                            FindingKind.DATA_MISSING.found(
                                    "The directory of the transaction log does not exist: "
                                            + dirs.logFiles()
                                            + ".",
                                    "Correct dataLogDir, or mount its volume."));
                } else if (Files.isDirectory(dirs.snapshotFiles())) {
                    Trial trial =
                            new Trial(config.map(known -> known.tree().tree()).orElse(EVERYTHING));
                    StartOutcome outcome = start(trial, occupant.isPresent() || attempt > 1);
                    if (mayBeChanging(outcome) && triesAgain(attempt)) {
                        continue;
                    }
                    report(trial, outcome);
                } else {
                    missing();
                }
                return;
            } catch (OutOfMemoryError e) {
                // This thread has held the whole tree, so the heap is free again.
                report.add(
                        FindingKind.DATA_MEMORY.found(
                                "The data does not fit into a heap of "
                                        + Sizes.text(Runtime.getRuntime().maxMemory())
                                        + ", so the server would not start.",
                                "Raise ZK_SERVER_HEAP, or -Xmx in SERVER_JVMFLAGS."));
                return;
            } catch (StorageException e) {
                if (!triesAgain(attempt)) {
                    report.add(refusal(e));
                    return;
                }
            } catch (NoSuchFileException e) {
                if (!triesAgain(attempt)) {
                    report.add(FindingKind.DATA_MISSING.found(e.getMessage() + ".", ""));
                    return;
                }
            } catch (IOException e) {
                report.add(
                        FindingKind.DATA_UNREADABLE.found(
                                e.getMessage()
                                        + (e instanceof AccessDeniedException denied
                                                        && denied.getReason() == null
                                                ? ": permission denied."
                                                : ".")));
                return;
            }
        }
    }

    /** A server in another container, or of another user, may write here without being found. */
    private boolean triesAgain(int attempt) {
        return attempt < ATTEMPTS && (isInUse() || attempt == 1);
    }

    /** A server may have started during the check. */
    private boolean isInUse() {
        if (occupant.isEmpty()) {
            occupant = OwnerProcess.of(dirs);
            reportOccupant();
        }
        return occupant.isPresent() || log.hasGrown();
    }

    private void reportOccupant() {
        occupant.ifPresent(server -> {
            Finding inUse =
                    FindingKind.DATA_IN_USE.found(
                            server + " uses this directory now.", adviceFor(server));
            // A program with ZooKeeper inside needs other steps than a server of its own.
            if (server.isZooKeeper() && !server.isZooKeeperAlone()) {
                report.add(inUse);
            } else {
                report.note(inUse);
            }
        });
    }

    private static String adviceFor(OwnerProcess server) {
        if (!server.isZooKeeper()) {
            return "That is expected while this server runs. No second server may start here.";
        }
        return server.isZooKeeperAlone()
                ? FindingKind.DATA_IN_USE.advice()
                : "Stop that program before Zabra starts here. If it runs ZooKeeper inside, see"
                        + " \"Out of HBase, NiFi or Solr\" in docs/migration.md";
    }

    private void reportUnseenOccupant() {
        if (log.hasGrown()) {
            report.add(
                    FindingKind.DATA_IN_USE.found(
                            "The transaction log grows, so a process that the check cannot see uses"
                                    + " this directory now.",
                            "Stop that process before Zabra starts here."));
        } else {
            HiddenProcesses.reason(dirs)
                    .ifPresent(why ->
                            report.add(
                                    FindingKind.DATA_OWNER_UNKNOWN.found(
                                            "The check cannot tell whether a server uses this"
                                                    + " directory, because "
                                                    + why
                                                    + ".")));
        }
    }

    private static boolean mayBeChanging(StartOutcome outcome) {
        return outcome instanceof StartOutcome.Refuses
                || (outcome instanceof StartOutcome.Abstains abstains
                        && abstains.problem().isPresent());
    }

    private void report(Trial trial, StartOutcome outcome) throws IOException {
        switch (outcome) {
            case StartOutcome.Refuses(StorageException problem) -> report.add(refusal(problem));
            case StartOutcome.Abstains abstains when abstains.problem().isPresent() ->
                    report.add(waiting(abstains.problem().get()));
            case StartOutcome.Starts starts when starts.droppedCopy() && !isInUse() ->
                    report.add(
                            FindingKind.DATA_MISSING.found(
                                    dirs.snapshotFiles().resolve("copying")
                                            + " marks the data as incomplete, so a start moves the"
                                            + " data into a saved copy.",
                                    starts.member().isPresent()
                                            ? WAITS
                                            : "Restore a backup, or delete that file if the data is"
                                                    + " complete."));
            case StartOutcome.Abstains abstains
                    when abstains.recovered().lastZxid() > 0 && !isInUse() ->
                    report.add(
                            FindingKind.DATA_MISSING.found(
                                    dirs.snapshotFiles().resolve("copying")
                                            + " marks the data as a copy up to "
                                            + Zxid.toString(abstains.recovered().lastZxid())
                                            + ", which may lack later writes.",
                                    WAITS));
            case StartOutcome.Abstains _ -> {
                permissions();
                report.add(FindingKind.DATA_NEW.fine(COPIES));
            }
            case StartOutcome.HasData data -> evaluate(trial, data);
        }
    }

    private static Finding refusal(StorageException failure) {
        return kind(failure).found(failure.getMessage() + ".", "");
    }

    private static Finding waiting(StorageException failure) {
        String cause =
                failure.kind() == StorageException.Kind.DAMAGED
                        ? "Check the disk. "
                        : "If dataDir or dataLogDir is wrong or not mounted, correct that."
                                + " Otherwise ";
        return kind(failure).found(failure.problem() + ".", cause + WAITS);
    }

    private static FindingKind kind(StorageException failure) {
        return switch (failure.kind()) {
            case DAMAGED -> FindingKind.DATA_DAMAGED;
            case MISPLACED -> FindingKind.DATA_MISPLACED;
            case MISSING, WITHOUT_LOG, WITHOUT_SNAPSHOTS -> FindingKind.DATA_MISSING;
        };
    }

    /** Whether a standalone server without data would refuse to start. */
    private boolean needsData() {
        return config.filter(known ->
                        known.ensemble().isEmpty() && !known.storage().recovery().autocreate())
                        .isPresent()
                && !Files.exists(dirs.log().resolve("initialize"));
    }

    private void reportNoData() {
        report.add(
                FindingKind.DATA_MISSING.found(
                        "There is no data, and db.autocreate is false.",
                        "Restore the data, or create an empty file named initialize in "
                                + dirs.log()
                                + "."));
    }

    /** A server opens these files for writing. */
    private void permissions() throws IOException {
        for (Path directory : new LinkedHashSet<>(List.of(dirs.snapshotFiles(), dirs.logFiles()))) {
            DirectoryLock.checkReadable(directory);
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "log.*")) {
                for (Path file : files) {
                    if (!Files.isWritable(file) && Files.exists(file)) {
                        report.add(
                                FindingKind.DATA_UNWRITABLE.found(
                                        "This user cannot write " + file + "."));
                        break;
                    }
                }
            }
        }
    }

    private void missing() throws IOException {
        if (DataLocation.holds(dirs.logFiles(), "log.")) {
            report.add(
                    FindingKind.DATA_MISSING.found(
                            dirs.logFiles()
                                    + " has transaction logs, but "
                                    + dirs.snapshotFiles()
                                    + " is missing."));
        } else if (needsData()) {
            reportNoData();
        } else if (config.isPresent() && dirs.autocreate()) {
            report.add(
                    FindingKind.DATA_NEW.fine(
                            config.get().ensemble().isPresent()
                                    ? COPIES
                                    : "There is no data yet: the server begins with an empty"
                                            + " database."));
        } else {
            report.add(
                    FindingKind.DATA_MISSING.found(
                            "This is no data directory: there is no " + dirs.snapshotFiles() + ".",
                            "Give the directory that dataDir names in the server's zoo.cfg."));
        }
    }

    private StartOutcome start(Trial trial, boolean mayBeInUse) throws IOException {
        ServerDisks disks =
                StartupInputs.disks(
                        dirs,
                        path ->
                                path.endsWith(dirs.logFiles().getFileName())
                                        ? new FileSystemDisk(path, false)
                                        : FileSystemDisk.unchecked(path));
        StartOptions options = config.map(StartupInputs::options).orElse(WITHOUT_CONFIG);
        StartOutcome outcome = Startup.trial(disks, options, trial, mayBeInUse);
        if (config.isEmpty() && outcome instanceof StartOutcome.HasData data) {
            // The directory may be that of a member.
            try (TrialDisk snapshots = new TrialDisk(disks.snapshots())) {
                new EpochFiles(snapshots).load(data.recovered().lastZxid());
            }
        }
        return outcome;
    }

    private void evaluate(Trial trial, StartOutcome.HasData data) throws IOException {
        Recovery.Recovered recovered = data.recovered();
        DataTree tree = data.tree();
        permissions();
        report.add(
                FindingKind.DATA_GOOD.fine(
                        "Zabra opens it: "
                                + tree.znodeCount()
                                + " znodes and "
                                + tree.sessions().size()
                                + " sessions, up to transaction "
                                + Zxid.toString(Math.max(0, recovered.lastZxid()))
                                + "."));
        LogFindings.afterLoss(dirs).ifPresent(report::add);
        boolean inUse = occupant.isPresent() || log.hasGrown();
        for (String message : trial.damaged) {
            report.add(
                    FindingKind.DATA_SNAPSHOT_DAMAGED.found(
                            message + ".",
                            inUse
                                    ? "The server may be writing this snapshot just now: check"
                                            + " again in a minute."
                                    : ""));
        }
        if (!inUse) {
            trial.removed.forEach(
                    message -> report.add(FindingKind.DATA_LOG_CUT.found(message + ".")));
        }
        for (String message : trial.wrongDigests) {
            report.add(FindingKind.DATA_DIGEST.found(message));
        }
        if (recovered.txnCount() == 0
                && recovered.snapshotZxid() > 0
                && config.isEmpty()
                && !DataLocation.holds(dirs.logFiles(), "log.")) {
            report.add(
                    FindingKind.DATA_WITHOUT_LOG.found(
                            "There is no transaction log in " + dirs.logFiles() + "."));
        }
        if (trial.lastMillis > System.currentTimeMillis() + CLOCK_MILLIS) {
            report.add(
                    FindingKind.DATA_CLOCK.found(
                            "The last transaction is from the future ("
                                    + Instant.ofEpochMilli(trial.lastMillis)
                                    + "): the clock of this machine, or of the last leader, is"
                                    + " wrong."));
        }
        space(tree);
        needs(tree);
        CapacityCheck.check(tree, dirs, config, report);
        AdministratorCheck.check(tree, config, report);
        AdministratorCheck.checkRules(
                tree, occupant.filter(owner -> !owner.isZooKeeper()).isPresent(), report);
        config.ifPresent(known -> memory(tree.heapBytes(), PeerLimits.storedBytesMax(known)));
    }

    /** It blocks if a start lacks room, as the status does. It warns if a whole log lacks room. */
    private void space(DataTree tree) throws IOException {
        long snapshotBytes = tree.snapshotBytes();
        long logBytes =
                config.map(known -> known.storage().log().preallocateBytes()).orElse(64L << 20);
        long soon = 2 * snapshotBytes + logBytes;
        Optional<String> now = DataVolumes.lackOfRoom(dirs, config, snapshotBytes);
        if (now.isPresent()
                && config.filter(known -> !known.isPurgeOff()).isPresent()
                && FullLog.canBeReplaced(
                        StartupInputs.disks(dirs, FileSystemDisk::unchecked), tree)) {
            report.add(
                    FindingKind.DATA_SPACE
                            .found(
                                    "The transaction log fills the disk.",
                                    "The server replaces its log by a snapshot when it needs the"
                                            + " room. If you need that log for an undo, enlarge the"
                                            + " disk first.")
                            .as(Severity.WARNING));
            return;
        }
        now.or(() -> DataVolumes.lackOfRoom(dirs, config, soon, soon))
                .map(lack ->
                        FindingKind.DATA_SPACE.found(
                                "Only " + lack + ".", "A server whose disk is full ends."))
                .ifPresent(
                        found -> report.add(now.isPresent() ? found : found.as(Severity.WARNING)));
    }

    /** This command runs with the heap of a server. */
    private void memory(long bytes, long bytesMax) {
        String size =
                "The znodes take "
                        + Sizes.text(bytes)
                        + ", and the memory budget has "
                        + Sizes.text(bytesMax)
                        + " for them.";
        Usage usage = TreeCapacity.memory(bytes, bytesMax);

        if (bytes >= bytesMax) {
            report.add(FindingKind.DATA_MEMORY.found(size + " The server would refuse creates."));
        } else if (usage.isWarning()) {
            report.add(FindingKind.DATA_MEMORY.found(size).as(Severity.WARNING));
        }
    }

    /** Checks that the configuration supports the features that the data uses. */
    private void needs(DataTree tree) {
        DataInventory inventory = new DataInventory();
        tree.image().accept(inventory);
        new RequiredSettingsCheck(inventory, report).check(config);
    }
}
