package zabra.cli.data;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.client.TlsOption;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.StandardOutput;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.storage.Backup;
import zabra.tools.data.BackupTool;
import zabra.tools.data.TimeoutOutputStream;

/** Writes the state in a data directory to standard output. */
@Command(
        name = "backup",
        description = {
            "Writes a backup of a data directory to standard output: a zip archive with a snapshot"
                    + " and the log after it. The server may be running.",
            "",
            "Everything is checked while it is copied. Keep the archive only if the exit code is"
                    + " 0.",
            "",
            "With --to it keeps running, and copies snapshots and committed transactions to a"
                    + " store."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra backup zoo.cfg > backup.zip",
            "  zabra backup zoo.cfg --to s3://backups/zabra --metrics-port 7001",
            "  zabra backup --log=/var/log/zookeeper /var/lib/zookeeper > backup.zip"
        })
public final class BackupCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Mixin private DataOptions directories;

    @Option(
            names = "--json",
            description = "Print what was backed up as one JSON object, on standard error.")
    private boolean json;

    @ArgGroup(exclusive = false, heading = "%nContinuous backup:%n")
    private ContinuousOptions continuous;

    @Mixin private TlsOption tls;

    @Spec private CommandSpec spec;

    private final OutputStream out;

    /** To standard output. */
    public BackupCommand() {
        this(new StandardOutput());
    }

    BackupCommand(OutputStream out) {
        this.out = out;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (continuous != null) {
            continuous.run(directories.location(), tls, json, spec.commandLine());
            return 0;
        }
        PrintWriter err = spec.commandLine().getErr();

        ProgressLine progress = ProgressLine.on(err, !json);
        try (TimeoutOutputStream guarded =
                new TimeoutOutputStream(out, TIMEOUT, BackupCommand::abort)) {

            progress.show("Checking the snapshot");
            Backup.Summary summary =
                    BackupTool.write(
                            directories.location(),
                            progress.watch(guarded, "Wrote"),
                            warning -> err.println("warning: " + warning));
            out.close();
            progress.clear();
            err.println(json ? json(summary) : "Backed up: " + describe(summary));
            // With --json, the result is on standard error.
            return json && err.checkError() ? 1 : 0;
        } finally {
            progress.clear();
        }
    }

    private static void abort() {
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

    static JsonObject json(Backup.Summary summary) {
        return new JsonObject()
                .put("snapshotZxid", Zxid.toString(summary.snapshotZxid()))
                .put("lastZxid", Zxid.toString(summary.lastZxid()))
                .put("transactions", summary.txnCount());
    }
}
