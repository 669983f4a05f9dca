package zabra.cli.crash;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import zabra.cli.data.RestoreCommand;
import zabra.cli.history.RescueCommand;
import zabra.server.config.DataDirs;
import zabra.storage.Backup;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.RestoreMark;
import zabra.storage.StorageException;
import zabra.tools.history.Moment;
import zabra.tools.history.ReadableEnd;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;

/** {@code zabra restore} or {@code zabra rescue}, which replace a server's files. */
final class RestoreJob implements Job {
    private static final String ARCHIVE = "/backup.zip";

    private interface Preparation {
        void run() throws IOException;
    }

    private final Installation server;
    private final CommandLine command;
    private final List<String> arguments = new ArrayList<>(List.of(Installation.CONFIG));
    private final Preparation preparation;

    /** The options with which the command prints its arguments; null if they are known. */
    private String printedBy;

    /** Null if the server has no data. */
    private String oldTree;

    private RestoreJob(
            Installation server, Object command, String options, Preparation preparation) {
        this.server = server;
        this.command = new CommandLine(command);
        this.preparation = preparation;
        arguments.addAll(List.of(options.split(" ", -1)));
    }

    private static Job restore(Installation server, String options, Preparation preparation) {
        return new RestoreJob(server, new RestoreCommand(), "--replace " + options, preparation);
    }

    /**
     * @param mode {@code exact} or {@code new-epoch}
     */
    static Job fromArchive(Installation server, String mode) {
        return restore(
                server,
                "--mode " + mode + " --from " + ARCHIVE,
                () -> {
                    server.install();
                    writeArchive();
                });
    }

    static Job ontoEmptyDisks(Installation server) {
        return restore(
                server,
                "--mode exact --from " + ARCHIVE,
                () -> {
                    server.configure();
                    writeArchive();
                });
    }

    static Job fromStore(Installation server) {
        return restore(
                server,
                "--from " + BackupJob.STORE + " --at 0x100000003",
                () -> {
                    server.install();
                    Files.createDirectory(Path.of(BackupJob.STORE));
                    BackupJob.copy(server.dirs(), BackupJob.STORE, Instant.EPOCH, Optional.empty());
                });
    }

    static Job fromOwnFiles(Installation server) {
        return restore(
                server, "--from " + Installation.CONFIG + " --at 0x100000003", server::install);
    }

    static Job fromSavedCopy(Installation server) {
        return restore(
                server,
                "--from " + server.dirs().data().resolve("saved-1") + " --epoch 5000",
                () -> {
                    Job earlier = fromOwnFiles(server);
                    earlier.prepare();
                    earlier.run(0);
                    server.start();
                });
    }

    /** Runs the command that {@code --plan} prints. */
    static Job byPlan(Installation server) {
        RestoreJob job = new RestoreJob(server, new RestoreCommand(), "", server::install);
        job.printedBy = "--plan --at 0x100000003 --epoch 7000";
        return job;
    }

    /**
     * @param served whether the restored server has joined a leader
     */
    static Job back(Installation server, boolean served) {
        RestoreJob job =
                new RestoreJob(
                        server,
                        new RestoreCommand(),
                        "",
                        () -> {
                            Job earlier = fromOwnFiles(server);
                            earlier.prepare();
                            earlier.run(0);
                            if (served) {
                                EpochFiles epochs =
                                        new EpochFiles(
                                                new FileSystemDisk(
                                                        server.dirs().snapshotFiles(), false));
                                long next = epochs.load(0).accepted() + 1;
                                epochs.writeAccepted(next);
                                epochs.writeCurrent(next);
                            }
                        });
        job.printedBy = "--back --dry-run";
        return job;
    }

    static Job rescueDamaged(Installation server) {
        return new RestoreJob(
                server,
                new RescueCommand(),
                "--yes --at 0x100000003",
                () -> {
                    server.install();
                    Path log = server.dirs().logFiles().resolve("log.100000003");
                    byte[] bytes = Files.readAllBytes(log);
                    bytes[bytes.length - 100] ^= 1;
                    Files.write(log, bytes);
                });
    }

    static Job rescue(Installation server) {
        return new RestoreJob(server, new RescueCommand(), "--yes", server::install);
    }

    private static void writeArchive() throws IOException {
        Path other = Path.of("/other");
        History.in(other.toString()).at(1000).commit(1).snapshot().commit(2);
        Disk disk = new FileSystemDisk(new DataDirs(other, other, false).snapshotFiles(), false);
        try (OutputStream out = Files.newOutputStream(Path.of(ARCHIVE))) {
            Backup.write(disk, disk, false, "", out, _ -> {});
        }
    }

    @Override
    public void prepare() throws IOException {
        preparation.run();
        oldTree = server.dataFiles().isEmpty() ? null : ownTree();
        if (printedBy != null) {
            String out =
                    Installation.execute(
                            command, (Installation.CONFIG + " " + printedBy).split(" ", -1));
            List<String> words = List.of(out.lines().toList().getLast().strip().split(" ", -1));
            arguments.clear();
            arguments.addAll(words.subList(2, words.size()));
        }
    }

    @Override
    public void run(int attempt) throws IOException {
        Installation.execute(command, arguments.toArray(String[]::new));
    }

    @Override
    public String state() throws IOException {
        return server.start().state();
    }

    @Override
    public String result() throws IOException {
        String unusual = "(?!(myid|version-2|saved-\\d+)$).*";
        return "zoo.cfg has the members "
                + Installation.membersIn(Path.of(Installation.CONFIG)).members().keySet()
                + ". The way back leads to "
                + wayBack()
                + ". Leftovers: "
                + Installation.list(server.dirs().data(), unusual)
                + Installation.list(server.dirs().log(), unusual);
    }

    private String wayBack() throws IOException {
        String saved =
                RestoreMark.read(FileSystemDisk.forReading(server.dirs().snapshotFiles()))
                        .map(RestoreMark::saved)
                        .orElse(RestoreMark.NOTHING);
        if (!saved.startsWith("saved-")) {
            return saved;
        }
        String tree = treeIn(server.dirs().data().resolve(saved));
        // A server that starts on an empty disk between two runs writes an empty database.
        return oldTree == null && tree.startsWith("zxid 0,") ? RestoreMark.NOTHING : tree;
    }

    /** Each saved copy can be restored. One of them, or the server, has the old tree. */
    @Override
    public void checkCopies() throws IOException {
        List<String> trees = new ArrayList<>();
        for (Path saved : Installation.list(server.dirs().data(), "saved-\\d+")) {
            if (oldTree != null) {
                trees.add(treeIn(saved));
            }
        }
        CrashPoints.require(
                oldTree == null || trees.contains(oldTree) || ownTree().equals(oldTree),
                "the old tree is lost. The saved copies have " + trees);
    }

    /** A damaged log counts up to its damage. */
    private static String treeIn(Object place) throws IOException {
        try (Source source = Source.open(place.toString(), null, null)) {
            Optional<ReadableEnd> end = ReadableEnd.of(source, new Replay(false, _ -> {}, _ -> {}));
            return end.isPresent()
                    ? History.text(end.get().past().tree()) + " before damage"
                    : History.read(place, Moment.END);
        }
    }

    private static String ownTree() {
        try {
            return treeIn(Installation.CONFIG);
        } catch (IOException | StorageException e) {
            return e.toString();
        }
    }

    /** Each rescue begins another epoch. */
    @Override
    public boolean changesEachTime() {
        return command.getCommand() instanceof RescueCommand;
    }
}
