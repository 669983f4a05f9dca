package zabra.cli.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;
import java.util.OptionalLong;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.history.KeyOptions;
import zabra.cli.history.MomentConverter;
import zabra.cli.history.PlaceConverter;
import zabra.cli.history.SourceOptions;
import zabra.cli.terminal.Report;
import zabra.cli.terminal.TerminalWriter;
import zabra.protocol.Zxid;
import zabra.recovery.NewId;
import zabra.recovery.Request.EpochChoice;
import zabra.server.data.history.ShellLine;
import zabra.tools.backup.ObjectStore;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.data.InputFile;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.FileKind;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tools.recovery.NewTree;

/** The options of {@code zabra restore}, and the request that they make. */
final class RestoreOptions {
    /** What becomes of the sessions and the zxids. */
    private enum Mode {
        EXACT,
        NEW_EPOCH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static final String AUTO = "auto";

    @Mixin private DataOptions directories;

    @Mixin private KeyOptions key;

    @Option(
            names = "--plan",
            description =
                    "Show what would change, and print the command for every server. The source is"
                            + " the server's own files, unless you give --from.")
    boolean plan;

    @Option(
            names = "--replace",
            description =
                    "Save and replace the state that is there. With --back, a server that has no"
                            + " old data gives up the restored data, and copies the tree of the"
                            + " others.")
    boolean replace;

    @Option(names = "--create", description = "Create missing directories.")
    private boolean create;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            converter = PlaceConverter.class,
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
            names = "--ensemble",
            paramLabel = "ID|auto",
            description =
                    "The new id of the ensemble, which a plan has named. With auto, the first"
                            + " leader decides, as it does without --tree.")
    private String ensemble;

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

    @Option(
            names = "--keep-rules",
            description =
                    "Keep the server's present access rules instead of those of the source. All"
                            + " sessions expire.")
    boolean keepRules;

    @Option(names = "--unverified", description = SourceOptions.UNVERIFIED)
    private boolean unverified;

    @Option(
            names = "--dry-run",
            description = "Check the source, and show what would be restored. Change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Restore the backup of another cluster without asking.")
    private boolean yes;

    /** Fails if the options contradict each other. */
    void check(Report report, boolean readsStandardInput) {
        boolean chooses = from != null || until != null || epoch != null || tree != null;
        if (back != null && (chooses || mode != null || create)) {
            throw report.usage("--back takes no source, moment, epoch or mode");
        }
        if (keepRules && (back != null || mode == Mode.EXACT)) {
            throw report.usage(
                    "--keep-rules does not work with --back or --mode exact, which change nothing"
                            + " in the data that they bring");
        }
        if (tree != null && (plan || until == null || epoch == null)) {
            throw report.usage("--tree belongs to the command that --plan prints. Copy all of it");
        }
        if (ensemble != null
                && (tree == null || !ensemble.matches(AUTO + "|(?!0{16})\\p{XDigit}{16}"))) {
            throw report.usage(
                    "--ensemble belongs to the command that --plan prints. Copy all of it");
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
                && readsStandardInput) {
            throw report.usage(
                    "--until needs --from, or a backup on standard input. For the server's own"
                            + " files, add --plan");
        }
    }

    /** The source; null for standard input. */
    String place() {
        if (from == null) {
            return plan ? directories.location().place().toString() : null;
        }
        return from.equals("-") || from.equals("/dev/stdin") ? null : from;
    }

    /** Whether the source has no name that another command could use. */
    boolean isPiped() {
        String place = place();
        return place == null || (!ObjectStore.isRemote(place) && InputFile.isPipe(Path.of(place)));
    }

    RestoreTool target() throws IOException {
        DataLocation location = directories.location();
        location.refuseMistakenDirectory();
        return new RestoreTool(location, replace || plan || goesBack(), create);
    }

    boolean applies() {
        return !dryRun && !plan;
    }

    boolean asks() {
        return applies() && !yes;
    }

    /** What the user can do if this restore changes the access rules. */
    String adviceOnRules() {
        return applies() || goesBack() || followsPlan()
                ? "Check the rules with zabra access when the servers serve again"
                : "To leave the rules as they are, "
                        + (mode == Mode.EXACT ? "replace --mode exact by" : "add")
                        + " --keep-rules";
    }

    boolean followsPlan() {
        return tree != null;
    }

    boolean goesBack() {
        return back != null;
    }

    /** The zxid after --back; empty if there is none. */
    OptionalLong backZxid() throws IOException {
        if (back.isEmpty()) {
            return OptionalLong.empty();
        }
        if (!back.matches("(?i)0x[0-7]?\\p{XDigit}{1,15}")) {
            throw new IOException(
                    back
                            + " is not the zxid of a restore. Nothing was changed. --back without a"
                            + " zxid prints the command");
        }
        return OptionalLong.of(Long.decode(back));
    }

    Moment moment() {
        return until == null ? Moment.END : until;
    }

    Replay replay(Report report) {
        return new Replay(unverified, report::progress, report::warn);
    }

    /** The archive of the mode exact, if it is a file; otherwise null. */
    InputStream openArchive() throws IOException {
        return mode == Mode.EXACT && place() != null
                ? Files.newInputStream(Path.of(place()))
                : null;
    }

    /** Decompresses and decrypts the input, if that is the source. */
    InputStream plain(InputStream input) throws IOException {
        if (place() == null) {
            return InputFile.plain("standard input", input, key.keys());
        }
        return mode == Mode.EXACT ? InputFile.plain(place(), input, key.keys()) : input;
    }

    boolean startsNewEpoch(InputStream input) throws IOException {
        return mode == null
                ? from != null || until != null || epoch != null || keepRules || isSnapshot(input)
                : mode == Mode.NEW_EPOCH;
    }

    private static boolean isSnapshot(InputStream input) throws IOException {
        return FileKind.of(InputFile.head(input)) == FileKind.SNAPSHOT;
    }

    /** In a container, the dataDir may be the only place to write. */
    Path scratch() throws IOException {
        Path data = directories.location().dirs().data();
        return Files.isWritable(data) ? data : SourceOptions.scratch();
    }

    EpochChoice choice() {
        if (tree != null) {
            return new EpochChoice.OfPlan(epoch, tree);
        }
        if (epoch != null) {
            return new EpochChoice.Given(epoch);
        }
        return plan ? new EpochChoice.Planned(Instant.now()) : new EpochChoice.Derived();
    }

    NewId.Choice ids() {
        if (plan) {
            return (source, server) -> NewId.planned(source, server, new SecureRandom()::nextLong);
        }
        if (tree == null || AUTO.equals(ensemble)) {
            return NewId::withoutPlan;
        }
        return (_, _) ->
                ensemble == null
                        ? new NewId.Kept()
                        : new NewId.Given(HexFormat.fromHexDigitsToLong(ensemble));
    }

    /** The command that gives this state on every server, or refuses. */
    String command(NewTree restored, NewId id) {
        ShellLine line = directories.location().restoreLine().add("--replace");
        if (create) {
            line.add("--create");
        }
        if (!isPiped()) {
            line.add("--from", place());
        }
        line.add(key.words().toArray());
        if (unverified) {
            line.add("--unverified");
        }
        if (keepRules) {
            line.add("--keep-rules");
        }
        switch (id) {
            case NewId.Kept() -> {}
            case NewId.Given(long given) ->
                    line.add("--ensemble", HexFormat.of().toHexDigits(given));
            case NewId.Proposed _ -> line.add("--ensemble", AUTO);
        }
        return line.add("--until", Zxid.toString(restored.past().point().zxid()))
                .add("--epoch", restored.epoch(), "--tree", restored.hash())
                .toString();
    }

    Source open(InputStream input, Report report) throws IOException {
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
