package zabra.cli.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.history.KeyOptions;
import zabra.cli.history.MomentConverter;
import zabra.cli.history.PathConverter;
import zabra.cli.history.SessionIdConverter;
import zabra.cli.history.SourceOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.peer.access.TypedPath;
import zabra.protocol.Paths;
import zabra.server.data.history.Change;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.tools.data.Ticker;
import zabra.tools.history.ChangeText;
import zabra.tools.history.Clients;
import zabra.tools.history.LogFilter;
import zabra.tools.history.LogSearch;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tools.history.ValueTrail;

/** The options of {@code zabra log} that search a whole history. */
final class SearchOptions {
    private static final Duration FOLLOW_PAUSE = Duration.ofMillis(500);

    @Mixin private KeyOptions key;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            converter = PathConverter.class,
            description = "Only changes of this znode and below it. May be repeated.")
    private List<String> paths = new ArrayList<>();

    @Option(
            names = "--history",
            paramLabel = "PATH",
            converter = PathConverter.class,
            description =
                    "Only changes of this one znode, each with the old and the new data or ACL.")
    private String znode;

    @Option(
            names = "--since",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "Begin here: " + Moment.FORMS + ".")
    private Moment since;

    @Option(
            names = "--until",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "End here.")
    private Moment until;

    @Option(
            names = "--session",
            paramLabel = "ID",
            converter = SessionIdConverter.class,
            description = "Only this session, such as 0x100007a3c2f0001. May be repeated.")
    private Set<Long> sessions = new HashSet<>();

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description =
                    "Only these kinds: create, delete, set, acl, reconfig, open, close, error.")
    private Set<Change.Kind> kinds = new HashSet<>();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing what the server logs. Without --since, print only that.")
    private boolean follow;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The dataLogDir, if the source is a dataDir.")
    private Path log;

    @Option(
            names = "--summary",
            description =
                    "Print one line for each run of changes of znodes: those of one kind that a"
                            + " session made without a pause of ten seconds.")
    private boolean summary;

    boolean isUsed() {
        return !paths.isEmpty()
                || znode != null
                || since != null
                || until != null
                || !sessions.isEmpty()
                || !kinds.isEmpty()
                || follow
                || summary
                || log != null;
    }

    /** Selects one transaction. */
    void only(long zxid) {
        since = new Moment(Moment.Kind.ZXID, zxid);
        until = since;
    }

    /** Returns the exit code. */
    int search(List<String> places, Report report) throws IOException, InterruptedException {
        if (follow && summary) {
            throw report.usage("Give either --follow or --summary");
        }
        if (znode != null && (summary || !paths.isEmpty())) {
            throw report.usage("--history shows one znode. Leave out --path and --summary");
        }
        Stream.concat(paths.stream(), Stream.ofNullable(znode))
                .forEach(path -> TypedPath.mistake(path).ifPresent(report::warn));
        Moment start = follow ? Moment.END : LogFilter.BEGINNING;
        LogFilter filter =
                new LogFilter(
                        this::selects,
                        since == null ? start : since,
                        until == null ? Moment.END : until,
                        sessions,
                        kinds);
        try (Source source =
                places.size() == 1
                        ? Source.open(
                                places.getFirst(),
                                log,
                                SourceOptions.scratch(),
                                key.keys(),
                                report::note)
                        : Source.ofLogs(places.stream().map(Path::of).toList())) {
            if (follow && source.directory().isEmpty()) {
                throw report.usage("--follow needs a zoo.cfg or a data directory");
            }
            Clients clients = new Clients(source, e -> report.warn(Failure.text(e)));
            RunSummary runs = new RunSummary(summary, clients, report);
            LogSearch search =
                    znode != null
                            ? history(source, filter, clients, report)
                            : new LogSearch(
                                    source,
                                    filter,
                                    summary
                                            ? runs
                                            : runs.andThen(
                                                    change -> print(change, clients, report)),
                                    report::warn,
                                    report::progress);
            if (!follow) {
                report.printInBlocks();
            }
            boolean whole = search.search();
            if (follow) {
                report.note("Following the log. Stop with Ctrl-C.");
            }
            Ticker ticker = Ticker.every(FOLLOW_PAUSE);
            while (follow && !report.out().checkError() && search.poll()) {
                ticker.await();
                clients.forget();
            }
            runs.finish();
            report.note(search.summary());
            return whole ? 0 : 1;
        }
    }

    private boolean selects(String path) {
        return znode != null
                ? path.equals(znode)
                : paths.isEmpty() || paths.stream().anyMatch(top -> Paths.isIn(path, top));
    }

    private LogSearch history(Source source, LogFilter filter, Clients clients, Report report) {
        ValueTrail trail =
                new ValueTrail(
                        source,
                        znode,
                        new Replay(false, report::progress, report::warn),
                        SourceOptions.room(source));
        return trail.search(
                filter,
                values -> {
                    List<SessionRecord> known = clients.of(values.change().txn().sessionId());
                    report.result(() -> values.json(known), () -> values.text(known));
                });
    }

    private static void print(Change change, Clients clients, Report report) {
        ChangeText text = new ChangeText(change, clients.of(change.txn().sessionId()));
        report.result(text::json, text::line);
    }
}
