package zabra.cli.data;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.history.KeyOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.StandardOutput;
import zabra.cli.terminal.Subcommand;
import zabra.cli.terminal.TerminalWriter;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.server.run.ServerExit;
import zabra.storage.Backup;
import zabra.tools.backup.BackupNotice;
import zabra.tools.data.BackupTool;
import zabra.tools.data.TimeoutOutputStream;
import zabra.tools.keys.BackupKeys;
import zabra.tools.settings.WrongSettingException;

/** Writes the state in a data directory to standard output. */
@Command(
        name = "backup",
        description = {
            "Writes a backup to standard output, or keeps copying to a store.",
            "",
            "The backup is a zip archive with a snapshot and the log after it. The server may be"
                    + " running. The summary goes to standard error.",
            "",
            "Everything is checked while it is copied. Keep the archive only if the exit code is"
                    + " 0.",
            "",
            "With --to it keeps running, and copies snapshots and committed transactions to a"
                + " store. It asks the server what is committed: without a zoo.cfg, give its client"
                + " port with --server."
        },
        footer = {
            "",
            "Examples:",
            "  zabra backup zoo.cfg > backup.zip",
            "  zabra backup zoo.cfg --key-file backup.key > backup.zip.age",
            "  zabra backup zoo.cfg --to s3://backups/zabra --metrics-port 7001",
            "  zabra backup --log=/var/log/zookeeper /var/lib/zookeeper > backup.zip"
        })
public final class BackupCommand extends Subcommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Mixin private DataOptions directories;

    @Mixin private KeyOptions key;

    @ArgGroup(exclusive = false, heading = "%nContinuous backup:%n")
    private ContinuousOptions continuous;

    /** With --to, it asks the owner of the files a four-letter word, which needs no identity. */
    @Mixin
    private final ConnectionOptions connection =
            ConnectionOptions.without(
                    "--auth", "--auth-file", "--local", ConnectionOptions.LOCAL_ARGUMENT);

    private final OutputStream out;

    /** To standard output. */
    public BackupCommand() {
        this(new StandardOutput());
    }

    BackupCommand(OutputStream out) {
        this.out = out;
    }

    @Override
    protected boolean printsData() {
        return true;
    }

    @Override
    protected int run() throws IOException, InterruptedException {
        if (continuous != null) {
            try {
                continuous.run(directories.location(), connection, key, report);
                return 0;
            } catch (WrongSettingException e) {
                return fail(
                        "zabra: ", Failure.invalid(e.getMessage()), ServerExit.INVALID.number());
            }
        }
        if (connection.hasServers() || connection.hasIdentity()) {
            throw report.usage("--server and --client-configuration need --to");
        }

        if (out instanceof StandardOutput && TerminalWriter.isTerminal(1)) {
            throw report.usage(
                    "Standard output is a terminal, which would damage the archive. Add >"
                            + " backup.zip. With kubectl exec, docker exec or ssh, leave out -t");
        }
        if (out instanceof StandardOutput standard && standard.followsOtherBytes()) {
            throw report.usage(
                    "The output file is not empty, so no restore would find the archive. Use >"
                            + " instead of >>. Leave out 2>&1, and JVM flags that print");
        }
        BackupKeys keys = key.keys();
        if (!keys.isEmpty()) {
            // The summary follows the archive. That harms no zip file, but breaks the decryption.
            refuseTextInArchive();
        }
        if (out instanceof StandardOutput standard) {
            standard.closeToOthers(this::warn);
        }
        Instant began = Instant.now();
        ProgressLine progress = ProgressLine.on(report.err(), !report.isJson());
        try (TimeoutOutputStream guarded = new TimeoutOutputStream(out, TIMEOUT, this::abort)) {

            progress.show("Checking the snapshot");
            OutputStream archive = keys.encrypted(guarded);
            Backup.Summary summary =
                    BackupTool.write(
                            directories.location(), progress.watch(archive, "Wrote"), this::warn);
            archive.close();
            out.close();
            progress.clear();
            BackupNotice.toOwner(directories.location(), connection::settings).completeAt(began);
            JsonObject json = json(summary);
            if (!keys.isEmpty()) {
                json.put("key", keys.id());
            }
            report.summary(
                    json,
                    "Backed up: "
                            + describe(summary)
                            + (keys.isEmpty() ? "" : ", encrypted with the key " + keys.id()));
            // With --json, the result is on standard error.
            return report.isJson() && report.err().checkError() ? 1 : 0;
        } finally {
            progress.clear();
        }
    }

    private void warn(String text) {
        report.warn(text);
        refuseTextInArchive();
    }

    private void refuseTextInArchive() {
        if (out instanceof StandardOutput standard && standard.takesStandardError()) {
            throw report.usage(
                    "Standard error goes into the archive, and damages it. Leave out 2>&1");
        }
    }

    private void abort() {
        int code =
                fail(
                        "zabra: ",
                        Failure.failed("standard output was closed before the backup was complete"),
                        1);
        // Not by exit: the thread that writes holds what that waits for.
        Runtime.getRuntime().halt(code);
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
                .put("transactions", summary.txnCount())
                .put("cluster", summary.cluster().isEmpty() ? null : summary.cluster());
    }
}
