package zabra.cli.data;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.history.MomentConverter;
import zabra.cli.history.SourceOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.Subcommand;
import zabra.cli.terminal.TerminalWriter;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.storage.Backup;
import zabra.storage.LastWrite;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.RestoreTool.Archive;
import zabra.tools.data.RestoreTool.Installed;
import zabra.tools.history.FileKind;
import zabra.tools.history.Moment;
import zabra.tools.history.Point;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tools.recovery.NewStart;
import zabra.tools.recovery.Rewind;

/** Reads a state from standard input into a data directory. */
@Command(
        name = "restore",
        description = {
            "Restores a backup into the directories of a stopped server.",
            "",
            "It reads standard input, unless you give --from. The backup is checked before it"
                    + " replaces anything. If it is damaged, the old state stays. In an ensemble,"
                    + " restore the same backup on every server before you start any of them.",
            "",
            "The old files stay in DATADIR/saved-N until you delete them.",
            "",
            "The mode exact restores an archive as it is. Clients that ran after the backup need a"
                + " restart. In the mode new-epoch all sessions expire, and running clients recover"
                + " by themselves. That is the default with --from, --at or --epoch, and for a"
                + " snapshot of the admin server."
        },
        footer = {
            "",
            "Examples:",
            "  zabra restore --replace zoo.cfg < backup.zip",
            "  zabra restore --replace zoo.cfg --from zoo.cfg --at 14:05",
            "  zabra restore zoo.cfg --from s3://backups/zabra --at end"
        })
public final class RestoreCommand extends Subcommand {
    /** What becomes of the sessions and the zxids. */
    private enum Mode {
        EXACT,
        NEW_EPOCH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Mixin private DataOptions directories;

    @Option(names = "--replace", description = "Save and replace the state that is there.")
    private boolean replace;

    @Option(names = "--create", description = "Create missing directories.")
    private boolean create;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = "Read this instead of standard input. " + SourceOptions.FORMS)
    private String from;

    @Option(
            names = {"--at", "--until"},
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

    @Option(
            names = "--mode",
            paramLabel = "exact|new-epoch",
            description = "Keep the archive's sessions and zxids, or expire all sessions.")
    private Mode mode;

    @Option(names = "--unverified", description = SourceOptions.UNVERIFIED)
    private boolean unverified;

    @Option(
            names = "--dry-run",
            description = "Check the source, and show what would be restored. Change nothing.")
    private boolean dryRun;

    private final InputStream in;

    /** From standard input. */
    public RestoreCommand() {
        this(System.in);
    }

    RestoreCommand(InputStream in) {
        this.in = in;
    }

    @Override
    protected int run() throws IOException {
        RestoreTool tool = new RestoreTool(directories.location(), replace, create);
        ProgressLine progress = ProgressLine.on(report.err(), !report.isJson());
        if (mode == Mode.EXACT && (until != null || epoch != null || unverified)) {
            throw report.usage("--at, --epoch and --unverified need --mode new-epoch");
        }
        if (mode == Mode.EXACT && from != null && !BackupTool.isBackup(Path.of(from))) {
            throw report.usage(
                    "--mode exact needs an archive of zabra backup, and " + from + " is none");
        }
        if (from == null && until != null && TerminalWriter.isTerminal(0) && in.equals(System.in)) {
            throw report.usage(
                    "--until needs --from, or a backup on standard input. For the server's own"
                            + " files, give its zoo.cfg to --from");
        }
        try (InputStream file =
                mode == Mode.EXACT && from != null ? Files.newInputStream(Path.of(from)) : null) {
            InputStream input =
                    new BufferedInputStream(progress.watch(file == null ? in : file, "Read"));
            if (!dryRun) {
                tool.putBack();
            }
            if (startsNewEpoch(input)) {
                rewind(tool, input);
            } else {
                unpack(tool, input, progress);
            }
        } finally {
            progress.clear();
        }
        return 0;
    }

    private boolean startsNewEpoch(InputStream input) throws IOException {
        return mode == null
                ? from != null || until != null || epoch != null || isSnapshot(input)
                : mode == Mode.NEW_EPOCH;
    }

    private void unpack(RestoreTool tool, InputStream input, ProgressLine progress)
            throws IOException {
        if (dryRun) {
            tool.check();
        }
        Optional<LastWrite> present = tool.present();
        Installed<Archive> done =
                dryRun
                        ? new Installed<>(RestoreTool.inspect(input, scratch()), Optional.empty())
                        : tool.restore(input);
        progress.clear();
        Backup.Summary summary = done.result().summary();
        LastWrite end = done.result().end().orElse(new LastWrite(summary.lastZxid(), 0));
        if (report.isJson()) {
            JsonObject json =
                    BackupCommand.json(summary)
                            .put("end", point(end).json())
                            .put("saved", done.saved().orElse(null));
            present.ifPresent(old -> json.put("replaced", point(old).json()));
            report.jsonResult(json);
            return;
        }
        report.say((dryRun ? "Would restore: " : "Restored: ") + BackupCommand.describe(summary));
        report.say("The backup ends at " + point(end) + ".");
        present.ifPresent(old -> compare(old, end.timeMillis()));
        done.saved().ifPresent(this::saySaved);
        if (!dryRun) {
            report.say(
                    "Restore this backup on every server of the ensemble before you start any of"
                            + " them.");
            report.say(
                    "Then restart the clients that ran after the backup was made: servers refuse a"
                            + " client that has seen later transactions than they have.");
        }
    }

    private static Point point(LastWrite write) {
        return new Point(
                write.zxid(),
                write.timeMillis() == 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(write.timeMillis()));
    }

    /**
     * @param restoredMillis 0 if it is unknown
     */
    private void compare(LastWrite old, long restoredMillis) {
        boolean newer = restoredMillis > 0 && old.timeMillis() > restoredMillis;
        report.say(
                "The data that it replaces ends at "
                        + point(old)
                        + (newer ? ", which is newer." : "."));
    }

    private void saySaved(Path directory) {
        report.say("The old files are in " + directory + ".");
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
        OptionalLong wanted = epoch == null ? OptionalLong.empty() : OptionalLong.of(epoch);
        Replay replay = new Replay(unverified, report::progress, report::warn);
        Optional<NewStart> done =
                from == null ? Optional.empty() : rewind.findDone(from, moment, wanted, replay);
        NewStart start = done.orElse(null);
        if (start == null) {
            try (Source source = open(input)) {
                start = rewind.prepare(source, moment, wanted, replay);
            }
        }
        JsonObject json = start.json().put("applied", !dryRun);
        report.say("The moment " + moment + " is " + start.past() + ".");
        Optional<LastWrite> present = done.isPresent() ? Optional.empty() : tool.present();
        if (present.isPresent()) {
            compare(present.get(), start.past().point().timeMillis().orElse(0));
            json.put("replaced", point(present.get()).json());
        }
        report.say(start.text());
        String same =
                "--until "
                        + Zxid.toString(start.past().point().zxid())
                        + " --epoch "
                        + Zxid.epoch(start.zxid());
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
        Optional<Path> saved = done.isPresent() ? rewind.finish() : rewind.apply(start);
        saved.ifPresent(this::saySaved);
        report.result(
                () -> json.put("saved", saved.orElse(null)),
                () -> "Restored. Before you start any server, restore all others with " + same);
    }

    private Source open(InputStream input) throws IOException {
        DataLocation own = directories.location();
        return from == null
                ? Source.read(input, scratch())
                : Source.open(
                        from, from.equals(own.place().toString()) ? own.log() : null, scratch());
    }
}
