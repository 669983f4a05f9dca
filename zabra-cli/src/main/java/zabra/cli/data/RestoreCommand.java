package zabra.cli.data;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import zabra.cli.history.MomentConverter;
import zabra.cli.history.SourceOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.Report;
import zabra.cli.terminal.TerminalWriter;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.storage.Backup;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.FileKind;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tools.recovery.NewStart;
import zabra.tools.recovery.Rewind;

/** Reads a state from standard input into a data directory. */
@Command(
        name = "restore",
        description = {
            "Restores a backup from standard input into the directories of a server that does not"
                    + " run.",
            "",
            "The backup is checked before it replaces anything. If it is damaged, the old state"
                + " stays. In an ensemble, restore the same backup on every server before you start"
                + " any of them.",
            "",
            "With --until or --from, or with a snapshot of the admin server, the old files are"
                    + " saved and all sessions expire. Running clients then recover by themselves."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra restore --replace zoo.cfg < backup.zip",
            "  zabra restore --replace zoo.cfg --from zoo.cfg --until 14:05",
            "  zabra restore zoo.cfg --from s3://backups/zabra --until end"
        })
public final class RestoreCommand implements Callable<Integer> {
    @Mixin private DataOptions directories;

    @Option(names = "--replace", description = "Replace the state that is there.")
    private boolean replace;

    @Option(names = "--create", description = "Create missing directories.")
    private boolean create;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = "Read this instead of standard input. " + SourceOptions.FORMS)
    private String from;

    @Option(
            names = "--until",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "The moment to restore: " + Moment.FORMS + ".")
    private Moment until;

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description =
                    "The new epoch. It must be above all earlier ones, and the same on every"
                            + " server.")
    private Long epoch;

    @Option(names = "--unverified", description = SourceOptions.UNVERIFIED)
    private boolean unverified;

    @Option(
            names = "--dry-run",
            description = "Check the source, and show what would be restored. Change nothing.")
    private boolean dryRun;

    @Mixin private Report report;

    @Spec private CommandSpec spec;

    private final InputStream in;

    /** From standard input. */
    public RestoreCommand() {
        this(System.in);
    }

    RestoreCommand(InputStream in) {
        this.in = in;
    }

    @Override
    public Integer call() throws IOException {
        RestoreTool tool = new RestoreTool(directories.location(), replace, create);
        ProgressLine progress = ProgressLine.on(spec.commandLine().getErr(), !report.isJson());
        InputStream input = new BufferedInputStream(progress.watch(in, "Read"));
        if (from == null && until != null && TerminalWriter.isTerminal(0) && in.equals(System.in)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--until needs --from, or a backup on standard input. For the server's own"
                            + " files, give its zoo.cfg to --from");
        }
        try (Report _ = report) {
            if (from != null || until != null || epoch != null || isSnapshot(input)) {
                rewind(tool, input);
            } else if (dryRun) {
                tool.check();
                Backup.Summary summary = BackupTool.verify(input, scratch());
                progress.clear();
                spec.commandLine()
                        .getOut()
                        .println(
                                report.isJson()
                                        ? BackupCommand.json(summary)
                                        : "Would restore: " + BackupCommand.describe(summary));
            } else {
                Backup.Summary summary = tool.restore(input);
                progress.clear();
                say(summary);
            }
        } finally {
            progress.clear();
        }
        return 0;
    }

    private static boolean isSnapshot(InputStream input) throws IOException {
        input.mark(FileKind.HEAD_LENGTH);
        byte[] head = input.readNBytes(FileKind.HEAD_LENGTH);
        input.reset();
        return FileKind.of(head) == FileKind.SNAPSHOT;
    }

    /** In a container, the dataDir may be the only place to write. */
    private Path scratch() throws IOException {
        Path data = directories.location().dirs().data();
        return Files.isWritable(data) ? data : SourceOptions.scratch();
    }

    private void rewind(RestoreTool tool, InputStream input) throws IOException {
        if (!dryRun) {
            tool.check();
        }
        Moment moment = until == null ? Moment.END : until;
        Rewind rewind = new Rewind(tool);
        NewStart start;
        DataLocation own = directories.location();
        try (Source source =
                from == null
                        ? Source.read(input, scratch())
                        : Source.open(
                                from,
                                from.equals(own.place().toString()) ? own.log() : null,
                                scratch())) {
            start =
                    rewind.prepare(
                            source,
                            moment,
                            epoch == null ? OptionalLong.empty() : OptionalLong.of(epoch),
                            new Replay(unverified, report::progress, report::warn));
        }
        report.say("The moment " + moment + " is " + start.past() + ".");
        report.say(start.text());
        String same =
                "--until "
                        + Zxid.toString(start.past().point().zxid())
                        + " --epoch "
                        + Zxid.epoch(start.zxid());
        JsonObject json = start.json().put("applied", !dryRun);
        if (dryRun) {
            try {
                tool.check();
            } catch (IOException e) {
                report.warn(Failure.text(e));
                json.put("obstacle", Failure.text(e));
            }
            report.result(
                    () -> json,
                    () ->
                            "Nothing was changed. Stop all servers, and restore each one with "
                                    + same);
            return;
        }
        if (moment.kind() == Moment.Kind.TIME_AGO) {
            throw new IOException(
                    "a relative time would be another moment on each server. Nothing was changed."
                            + " Use "
                            + same);
        }
        report.progress("Writing the snapshot");
        Optional<Path> saved = rewind.apply(start);
        saved.ifPresent(directory -> report.say("The old files are in " + directory + "."));
        report.result(
                () -> json.put("saved", saved.orElse(null)),
                () -> "Restored. Before you start any server, restore all others with " + same);
    }

    private void say(Backup.Summary summary) {
        PrintWriter out = spec.commandLine().getOut();
        if (report.isJson()) {
            out.println(BackupCommand.json(summary));
            return;
        }
        out.println("Restored: " + BackupCommand.describe(summary));
        out.println(
                "Restore this backup on every server of the ensemble before you start any of"
                        + " them.");
        out.println(
                "Then restart the clients that ran after the backup was made: servers refuse a"
                        + " client that has seen later transactions than they have.");
    }
}
