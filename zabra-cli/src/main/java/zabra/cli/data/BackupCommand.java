package zabra.cli.data;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.terminal.ProgressLine;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.storage.Backup;
import zabra.storage.DirectoryLock;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;

/** Writes the state in a data directory to standard output. */
@Command(
        name = "backup",
        description = {
            "Writes a backup of a data directory to standard output: a zip archive with a snapshot"
                    + " and the log after it. The server may be running.",
            "",
            "Everything is checked while it is copied. Keep the archive only if the exit code is 0."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra backup zoo.cfg > backup.zip",
            "  zabra backup --log=/var/log/zookeeper /var/lib/zookeeper > backup.zip"
        })
public final class BackupCommand implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Mixin private Directories directories;

    @Option(
            names = "--json",
            description = "Print what was backed up as one JSON object, on standard error.")
    private boolean json;

    @Spec private CommandSpec spec;

    private final OutputStream out;

    /** To standard output. */
    public BackupCommand() {
        this(System.out);
    }

    BackupCommand(OutputStream out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        DataDirs dirs = directories.dirs();
        ProgressLine progress = ProgressLine.on(err, !json);
        try (AttendedOutput attended = new AttendedOutput(out, PATIENCE, BackupCommand::giveUp)) {
            if (!Directories.holds(dirs.logFiles(), "log.")) {
                checkNothingLogged(dirs);
            }
            progress.show("Checking the snapshot");
            Backup.Summary summary =
                    Backup.write(
                            new FileSystemDisk(dirs.snapshotFiles(), false),
                            new FileSystemDisk(dirs.logFiles(), false),
                            mayRun(dirs),
                            progress.watch(attended, "Wrote"),
                            warning -> err.println("warning: " + warning));
            progress.clear();
            err.println(json ? json(summary) : "Backed up: " + describe(summary));
            return 0;
        } catch (StorageException e) {
            progress.clear();
            throw new IOException(e.getMessage(), e);
        }
    }

    /** A server that was written to has a log: where there is none, it may be elsewhere. */
    private void checkNothingLogged(DataDirs dirs) throws IOException {
        boolean noted = Directories.refuseOtherLog(dirs);
        if (!noted && !directories.isLogGiven()) {
            throw new IOException(
                    dirs.logFiles()
                            + " holds no transaction log. Give the server's zoo.cfg instead of the"
                            + " directory, or its dataLogDir with --log. If the server has no"
                            + " dataLogDir and has not written anything yet, use --log="
                            + dirs.data());
        }
    }

    /** ZooKeeper takes no lock, so only a directory that Zabra has used can be known to be idle. */
    private static boolean mayRun(DataDirs dirs) {
        try {
            return DirectoryLock.logs(dirs.snapshotFiles()).isEmpty()
                    || DirectoryLock.holder(dirs.snapshotFiles()).isPresent();
        } catch (IOException e) {
            // This user may not open the lock file.
            return true;
        }
    }

    private static void giveUp() {
        System.err.println("zabra: standard output was closed before the backup was complete");
        // Not by exit: the thread that writes holds what that waits for.
        Runtime.getRuntime().halt(1);
    }

    static String describe(Backup.Summary summary) {
        return "snapshot "
                + Zxid.toString(summary.snapshotZxid())
                + " and "
                + summary.txnCount()
                + (summary.txnCount() == 1 ? " transaction" : " transactions")
                + ", to "
                + Zxid.toString(summary.lastZxid());
    }

    static String json(Backup.Summary summary) {
        return new JsonObject()
                .put("snapshotZxid", Zxid.toString(summary.snapshotZxid()))
                .put("lastZxid", Zxid.toString(summary.lastZxid()))
                .put("transactions", summary.txnCount())
                .toString();
    }
}
