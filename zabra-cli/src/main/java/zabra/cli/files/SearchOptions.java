package zabra.cli.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import zabra.cli.history.MomentConverter;
import zabra.cli.history.SourceOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.protocol.Paths;
import zabra.server.audit.SessionFile;
import zabra.server.audit.SessionRecord;
import zabra.tools.data.Ticker;
import zabra.tools.history.Change;
import zabra.tools.history.LogFilter;
import zabra.tools.history.LogSearch;
import zabra.tools.history.Moment;
import zabra.tools.history.Source;

/** The options of {@code zabra log} that search a whole history. */
final class SearchOptions {
    private static final Duration FOLLOW_PAUSE = Duration.ofMillis(500);

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Only changes of this znode and below it. May be repeated.")
    private final List<String> paths = new ArrayList<>();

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
            converter = SessionId.class,
            description = "Only this session, such as 0x100007a3c2f0001. May be repeated.")
    private final Set<Long> sessions = new HashSet<>();

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description =
                    "Only these kinds: create, delete, set, acl, reconfig, open, close, error.")
    private final Set<Change.Kind> kinds = new HashSet<>();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing what the server logs. Without --since, print only that.")
    private boolean follow;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The dataLogDir, if the source is a dataDir.")
    private Path log;

    private Map<Long, List<SessionRecord>> clients;

    boolean isUsed() {
        return !paths.isEmpty()
                || since != null
                || until != null
                || !sessions.isEmpty()
                || !kinds.isEmpty()
                || follow
                || log != null;
    }

    /** Selects one transaction. */
    void only(long zxid) {
        since = new Moment(Moment.Kind.ZXID, zxid);
        until = since;
    }

    /** Returns the exit code. */
    int search(List<String> places, Report report) throws IOException, InterruptedException {
        if (!paths.stream().allMatch(Paths::isValid)) {
            throw report.usage("--path must be the path of a znode, such as /app");
        }
        Moment start = follow ? Moment.END : new Moment(Moment.Kind.ZXID, 0);
        LogFilter filter =
                new LogFilter(
                        paths,
                        since == null ? start : since,
                        until == null ? Moment.END : until,
                        sessions,
                        kinds);
        try (Source source =
                places.size() == 1
                        ? Source.open(places.getFirst(), log, SourceOptions.scratch())
                        : Source.ofLogs(places.stream().map(Path::of).toList())) {
            if (follow && source.directory().isEmpty()) {
                throw report.usage("--follow needs a zoo.cfg or a data directory");
            }
            LogSearch search =
                    new LogSearch(
                            source,
                            filter,
                            change -> print(change, source, report),
                            report::warn,
                            report::progress);
            boolean whole = search.search();
            if (follow) {
                report.note("Following the log. Stop with Ctrl-C.");
            }
            Ticker ticker = Ticker.every(FOLLOW_PAUSE);
            while (follow && !report.out().checkError() && search.poll()) {
                ticker.await();
                clients = null;
            }
            report.note(search.summary());
            return whole ? 0 : 1;
        }
    }

    private void print(Change change, Source source, Report report) {
        if (clients == null) {
            clients = Map.of();
            try {
                if (source.directory().isPresent()) {
                    clients = SessionFile.read(source.directory().get());
                }
            } catch (IOException e) {
                report.warn(Failure.text(e));
            }
        }
        List<SessionRecord> known = clients.getOrDefault(change.txn().sessionId(), List.of());
        report.result(() -> change.json(known), () -> change.text(known));
    }

    /** Logs show a session id in hexadecimal, and the admin server in decimal. */
    static final class SessionId implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return text.startsWith("0x")
                        ? Long.parseUnsignedLong(text.substring(2), 16)
                        : Long.parseLong(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is not a session id");
            }
        }
    }
}
