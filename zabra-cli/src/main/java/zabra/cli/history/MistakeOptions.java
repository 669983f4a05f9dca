package zabra.cli.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.tools.history.Accidents;
import zabra.tools.history.ChangeRun;
import zabra.tools.history.Clients;
import zabra.tools.history.LogFilter;
import zabra.tools.history.Mistake;
import zabra.tools.history.Moment;
import zabra.tools.history.SessionSearch;
import zabra.tools.history.Source;

/** The options of undo that choose a mistake in the log, and what it prints about that mistake. */
final class MistakeOptions {
    private static final String ALL = "all";

    @Option(
            names = "--accident",
            paramLabel = "ZXID|all",
            split = ",",
            description =
                    "Take back the run of deletes that begins at this zxid, or all candidates. May"
                            + " be repeated.")
    private final List<String> accidents = new ArrayList<>();

    @Option(
            names = "--session",
            paramLabel = "ID",
            converter = SessionIdConverter.class,
            description = "Take back the creates, deletes, data and ACLs of this session.")
    private Long session;

    @Option(
            names = "--since",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "Take back nothing that happened before this moment.")
    private Moment since = LogFilter.BEGINNING;

    @Option(
            names = "--until",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "Take back nothing that happened after this moment.")
    private Moment until = Moment.END;

    private Clients clients;

    boolean isSession() {
        return session != null;
    }

    boolean hasEnd() {
        return !until.equals(Moment.END);
    }

    /** Fails if the options contradict each other, or {@code --at}. */
    void check(boolean hasMoment, Report report) {
        boolean narrowed = !since.equals(LogFilter.BEGINNING) || hasEnd();
        if (hasMoment && (isSession() || narrowed || !accidents.isEmpty())) {
            throw report.usage(
                    "--at puts a whole moment back. Leave out --accident, --session, --since and"
                            + " --until");
        }
        if (isSession() && !accidents.isEmpty()) {
            throw report.usage("Give either --accident or --session");
        }
        for (String accident : accidents) {
            if (!accidents.equals(List.of(ALL)) && !accident.matches("0x\\p{XDigit}{1,16}")) {
                throw report.usage(
                        "--accident takes zxids such as 0x300000a2c, or only the word all, but not"
                                + " '"
                                + accident
                                + "'");
            }
        }
    }

    /** Finds the mistake and describes it. Fails unless it is clear which one the user means. */
    Mistake find(Source source, String root, Report report) throws IOException {
        clients = new Clients(source, e -> report.warn(Failure.text(e)));
        Mistake mistake =
                isSession()
                        ? new SessionSearch(session, root, since, until)
                                .find(source, report::warn, report::progress)
                        : accident(source, root, report);
        list("To take back:", mistake.runs(), report);
        list("Other deletes, which stay (see --accident):", mistake.others(), report);
        mistake.doubts().forEach(report::warn);
        return mistake;
    }

    private Mistake accident(Source source, String root, Report report) throws IOException {
        Set<Long> zxids =
                accidents.stream()
                        .filter(text -> !text.equals(ALL))
                        .map(text -> Long.parseUnsignedLong(text.substring(2), 16))
                        .collect(Collectors.toSet());
        Accidents found =
                Accidents.find(
                        source,
                        new Accidents.Query(root, since, until, zxids),
                        SourceOptions.room(source),
                        report::warn,
                        report::progress);
        report.note(found.searched());
        List<ChangeRun> candidates = found.candidates();
        if (candidates.isEmpty()) {
            offer("The largest runs of deletes:", found.ordinary(), report);
            throw new IOException(nothing(root, found.ordinary()));
        }
        if (found.isIncomplete()) {
            offer("The newest candidates:", candidates, report);
            throw new IOException(
                    "there are more candidates than these. Narrow the search with --since, --until"
                            + " or a longer path, or choose with "
                            + choice(candidates.getLast()));
        }
        if (candidates.size() > 1 && accidents.isEmpty()) {
            offer("Candidates:", candidates, report);
            throw new IOException(
                    candidates.size()
                            + " runs of deletes may be the accident. Run the command again with"
                            + " the zxid of one, as in "
                            + choice(candidates.getLast())
                            + ", or with --accident all");
        }
        return found.mistake();
    }

    private static String nothing(String root, List<ChangeRun> ordinary) {
        return (ordinary.isEmpty()
                        ? "no client deleted a znode at or below " + root + " in that time"
                        : "all deletes at or below "
                                + root
                                + " look like an application's ordinary work. If a run is the"
                                + " accident, give its zxid, as in "
                                + choice(ordinary.getFirst()))
                + ". If the accident is older, give a backup with --from. For other changes, use"
                + " --session or --at";
    }

    private static String choice(ChangeRun run) {
        return "--accident " + Zxid.toString(run.first().zxid());
    }

    /** Prints runs from which the user, or a program, chooses. */
    private void offer(String title, List<ChangeRun> runs, Report report) {
        list(title, runs, report);
        report.jsonResult(new JsonObject().put("candidates", json(runs)));
    }

    private void list(String title, List<ChangeRun> runs, Report report) {
        if (!runs.isEmpty()) {
            report.say(title);
        }
        runs.forEach(run -> report.say("  " + run.text(clients.of(run.session()))));
    }

    /** Describes the result of {@link #find}. */
    JsonObject json(Mistake mistake) {
        return new JsonObject()
                .put("runs", json(mistake.runs()))
                .put("others", json(mistake.others()))
                .put("warnings", mistake.doubts());
    }

    private List<JsonObject> json(List<ChangeRun> runs) {
        return runs.stream().map(run -> run.json(clients.of(run.session()))).toList();
    }
}
