package zabra.cli.data;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.history.KeyOptions;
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
import zabra.storage.StorageException;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.RestoreTool.Archive;
import zabra.tools.data.RestoreTool.Installed;
import zabra.tools.history.FileKind;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.Source;
import zabra.tools.recovery.NewStart;
import zabra.tools.recovery.Rewind;
import zabra.tools.recovery.Rewind.Choice;
import zabra.tools.recovery.ShellLine;

/** Reads a state from standard input into a data directory. */
@Command(
        name = "restore",
        description = {
            "Restores a backup or a past moment on a stopped server.",
            "",
            "Begin with --plan on one server. It shows what is there and what comes, and prints one"
                + " command. Stop all servers, and run that command on each. It refuses where it"
                + " would give another tree.",
            "",
            "The source is checked before it replaces anything. The old files stay in"
                    + " DATADIR/saved-N until you delete them, and --back returns to them.",
            "",
            "Without --plan or --from it reads standard input. The mode exact restores an archive"
                + " as it is. Clients that ran after the backup need a restart. In the mode"
                + " new-epoch all sessions expire, and running clients recover by themselves. That"
                + " is the default with --plan, --from, --at or --epoch, and for a snapshot of the"
                + " admin server."
        },
        footer = {
            "",
            "Examples:",
            "  zabra restore zoo.cfg --plan --at 10m",
            "  zabra restore zoo.cfg --plan --from s3://backups/zabra",
            "  zabra restore --replace zoo.cfg < backup.zip"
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

    @Mixin private KeyOptions key;

    @Option(
            names = "--plan",
            description =
                    "Show what would change, and print the command for every server. The source is"
                            + " the server's own files, unless you give --from.")
    private boolean plan;

    @Option(names = "--replace", description = "Save and replace the state that is there.")
    private boolean replace;

    @Option(names = "--create", description = "Create missing directories.")
    private boolean create;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = "The source, or - for standard input. " + SourceOptions.FORMS)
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
            names = "--tree",
            paramLabel = "HASH",
            description = "Refuse any other tree than this one, which a plan has named.")
    private String tree;

    @Option(
            names = "--back",
            arity = "0..1",
            paramLabel = "ZXID",
            description =
                    "Go back to the data from before the restore that gave this zxid. Without a"
                            + " zxid, print the command for the last restore.")
    private String back;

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
        checkOptions();
        DataLocation location = directories.location();
        location.refuseMistakenDirectory();
        RestoreText text = new RestoreText(report, location);
        if (back != null) {
            new BackRun(report, text, new RestoreTool(location, true, false))
                    .run(back, dryRun || plan, replay());
            return 0;
        }
        RestoreTool tool = new RestoreTool(location, replace || plan, create);
        ProgressLine progress = ProgressLine.on(report.err(), !report.isJson());
        try (InputStream file =
                mode == Mode.EXACT && place() != null
                        ? Files.newInputStream(Path.of(place()))
                        : null) {
            InputStream input =
                    new BufferedInputStream(progress.watch(file == null ? in : file, "Read"));
            if (!dryRun && !plan) {
                tool.putBack();
            }
            if (file != null || place() == null) {
                input = key.keys().decrypted(file == null ? "standard input" : place(), input);
            }
            if (startsNewEpoch(input)) {
                rewind(tool, text, input);
            } else {
                unpack(tool, text, input, progress);
            }
        } finally {
            progress.clear();
        }
        return 0;
    }

    private void checkOptions() {
        boolean chooses = from != null || until != null || epoch != null || tree != null;
        if (back != null && (chooses || mode != null || create)) {
            throw report.usage("--back takes no source, moment, epoch or mode");
        }
        if (tree != null && (plan || until == null || epoch == null)) {
            throw report.usage("--tree belongs to the command that --plan prints. Copy all of it");
        }
        if (plan && back == null && from == null && until == null) {
            throw report.usage("--plan needs a moment with --at, or a backup with --from");
        }
        if (mode == Mode.EXACT && (plan || until != null || epoch != null || unverified)) {
            throw report.usage("--plan, --at, --epoch and --unverified need --mode new-epoch");
        }
        if (mode == Mode.EXACT && place() != null && !BackupTool.isBackup(Path.of(place()))) {
            throw report.usage(
                    "--mode exact needs an archive of zabra backup, and " + from + " is none");
        }
        if (place() == null
                && until != null
                && TerminalWriter.isTerminal(0)
                && in.equals(System.in)) {
            throw report.usage(
                    "--until needs --from, or a backup on standard input. For the server's own"
                            + " files, add --plan");
        }
    }

    /** The source; null for standard input. */
    private String place() {
        if (from == null) {
            return plan ? directories.location().place().toString() : null;
        }
        return from.equals("-") ? null : from;
    }

    private Replay replay() {
        return new Replay(unverified, report::progress, report::warn);
    }

    private boolean startsNewEpoch(InputStream input) throws IOException {
        return mode == null
                ? from != null || until != null || epoch != null || isSnapshot(input)
                : mode == Mode.NEW_EPOCH;
    }

    private void unpack(
            RestoreTool tool, RestoreText text, InputStream input, ProgressLine progress)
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
                            .put("end", RestoreText.point(end).json())
                            .put("saved", done.saved().orElse(null));
            present.ifPresent(old -> json.put("replaced", RestoreText.point(old).json()));
            if (!dryRun) {
                text.backCommand(tool).ifPresent(command -> json.put("backCommand", command));
            }
            report.jsonResult(json);
            return;
        }
        report.say((dryRun ? "Would restore: " : "Restored: ") + BackupCommand.describe(summary));
        report.say("The backup ends at " + RestoreText.point(end) + ".");
        present.ifPresent(old -> text.compare(old, end.timeMillis(), OptionalLong.empty()));
        done.saved().ifPresent(text::saySaved);
        if (!dryRun) {
            report.say(
                    "Restore this backup on every server of the ensemble before you start any of"
                            + " them.");
            report.say(
                    "Then restart the clients that ran after the backup was made: servers refuse a"
                            + " client that has seen later transactions than they have.");
            text.backCommand(tool).ifPresent(text::sayWayBack);
        }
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

    private Choice choice() {
        if (tree != null) {
            return new Choice.OfPlan(epoch, tree);
        }
        if (epoch != null) {
            return new Choice.Given(epoch);
        }
        return plan ? new Choice.Planned(Instant.now()) : new Choice.Derived();
    }

    private void rewind(RestoreTool tool, RestoreText text, InputStream input) throws IOException {
        boolean applies = !dryRun && !plan;
        if (applies) {
            tool.check();
        }
        Moment moment = until == null ? Moment.END : until;
        Rewind rewind = new Rewind(tool);
        Optional<NewStart> done =
                place() == null || plan
                        ? Optional.empty()
                        : rewind.findDone(place(), moment, choice(), replay());
        Optional<LastWrite> present = done.isPresent() ? Optional.empty() : tool.present();
        OptionalLong znodes =
                applies || present.isEmpty() ? OptionalLong.empty() : count(rewind, present.get());
        NewStart start = done.orElse(null);
        if (start == null) {
            try (Source source = open(input)) {
                start = rewind.prepare(source, moment, choice(), replay());
            }
        }
        String command = command(start, text);
        JsonObject json = start.json().put("applied", applies).put("command", command);
        report.say("The moment " + moment + " is " + start.past() + ".");
        if (present.isPresent()) {
            text.compare(present.get(), start.past().point().timeMillis().orElse(0), znodes);
            JsonObject replaced = RestoreText.point(present.get()).json();
            znodes.ifPresent(count -> replaced.put("znodes", count));
            json.put("replaced", replaced);
        } else if (done.isEmpty()) {
            report.say(
                    "This server has no data that it would replace, in "
                            + tool.location().dirs().data().toAbsolutePath()
                            + ".");
        }
        report.say("The restored tree: " + start.text());
        String line = (place() == null ? ", with the same standard input:\n  " : ":\n  ") + command;
        String advice = "Nothing was changed. Stop all servers, and run this on each one" + line;
        if (!applies) {
            findObstacle(tool, json);
            report.result(() -> json, () -> advice);
            return;
        }
        if (moment.kind() == Moment.Kind.TIME_AGO) {
            throw new IOException(
                    "a relative time would be another moment on each server. " + advice);
        }
        if (tree != null) {
            rewind.runningMember()
                    .ifPresent(member ->
                            report.warn(member + ". Stop it, unless it is already restored"));
        }
        report.progress("Writing the snapshot");
        Optional<Path> saved = done.isPresent() ? rewind.finish() : rewind.apply(start);
        saved.ifPresent(text::saySaved);
        Optional<String> wayBack = text.backCommand(tool);
        wayBack.ifPresent(text::sayWayBack);
        wayBack.ifPresent(each -> json.put("backCommand", each));
        report.result(
                () -> json.put("saved", saved.orElse(null)),
                () -> "Restored. Before you start any server, run this on all others" + line);
    }

    /** Damaged data has no count, and must not prevent the restore that replaces it. */
    private OptionalLong count(Rewind rewind, LastWrite end) {
        report.progress("Counting the present znodes");
        try {
            Path room =
                    Files.isWritable(SourceOptions.scratch()) ? SourceOptions.scratch() : scratch();
            return OptionalLong.of(rewind.countPresent(end.zxid(), Scratch.in(room)));
        } catch (IOException | StorageException e) {
            report.warn("the present znodes cannot be counted: " + e.getMessage());
            return OptionalLong.empty();
        }
    }

    private void findObstacle(RestoreTool tool, JsonObject json) {
        try {
            // A plan is made while the server runs, and says itself to stop all servers.
            if (plan) {
                tool.checkDirectories();
            } else {
                tool.check();
            }
        } catch (IOException e) {
            report.warn(Failure.text(e));
            json.put("obstacle", Failure.text(e));
        }
    }

    /** The command that gives this state on every server, or refuses. */
    private String command(NewStart start, RestoreText text) {
        ShellLine line = text.restoreLine().add("--replace");
        if (create) {
            line.add("--create");
        }
        if (place() != null) {
            line.add("--from", place());
        }
        line.add(key.words().toArray());
        if (unverified) {
            line.add("--unverified");
        }
        return line.add("--until", Zxid.toString(start.past().point().zxid()))
                .add("--epoch", Zxid.epoch(start.zxid()), "--tree", start.treeHash())
                .toString();
    }

    private Source open(InputStream input) throws IOException {
        DataLocation own = directories.location();
        String place = place();
        if (place == null) {
            return Source.read(input, scratch());
        }
        return place.equals(own.place().toString())
                ? Source.open(place, own.log(), scratch())
                : Source.open(place, null, scratch(), key.keys(), report::note);
    }
}
