package zabra.cli.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.tools.history.Accidents;
import zabra.tools.history.Account;
import zabra.tools.history.ChangeRun;
import zabra.tools.history.Choice;
import zabra.tools.history.Clients;
import zabra.tools.history.DeleteSearch;
import zabra.tools.history.Deletes;
import zabra.tools.history.GapsInAccident;
import zabra.tools.history.LogFilter;
import zabra.tools.history.MissingLogException;
import zabra.tools.history.Mistake;
import zabra.tools.history.Moment;
import zabra.tools.history.Scratch;
import zabra.tools.history.SessionSearch;
import zabra.tools.history.Source;
import zabra.tools.history.Verdict;

/** The options of undo that choose a mistake in the log, and what it prints about that mistake. */
final class MistakeOptions {
    private static final int LINES_MAX = 5;

    @Option(
            names = "--accident",
            paramLabel = "ZXID|all",
            split = ",",
            description =
                    "Take back the run of deletes that begins at this zxid, the deletes of the"
                            + " session with this id, or all candidates. May be repeated.")
    private List<String> accidents = new ArrayList<>();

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

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** A mistake, and what the user was told about the deletes beside it. */
    record Found(Mistake mistake, AccountText text) {
        JsonObject json() {
            return text.addTo(new JsonObject().put("runs", text.json(mistake.runs())))
                    .put("warnings", mistake.doubts());
        }
    }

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
            if (!accident.equals(Choice.ALL) && !accident.matches("0x\\p{XDigit}{1,16}")) {
                throw report.usage(
                        "--accident takes zxids such as 0x300000a2c, ids of sessions, or the word"
                                + " all, but not '"
                                + accident
                                + "'");
            }
        }
    }

    /** Finds the mistake and describes it. Asks or fails if it is unclear which one is meant. */
    Found find(Source source, String root, boolean verbose, Report report) throws IOException {
        Clients clients = new Clients(source, e -> report.warn(Failure.text(e)));
        int lines = verbose ? Integer.MAX_VALUE : LINES_MAX;
        Function<Account, AccountText> texts =
                account -> new AccountText(account, root, clients, lines, report);
        Scratch room = SourceOptions.room(source);
        if (isSession()) {
            Mistake mistake =
                    new SessionSearch(session, root, since, until)
                            .find(source, report::warn, report::progress);
            Deletes facts =
                    new DeleteSearch(root, since, until, new Choice(false, List.of(session)))
                            .read(source, room, _ -> {}, report::progress);
            return describe(mistake, texts.apply(Accidents.ofSession(facts, session)), report);
        }
        Choice choice =
                new Choice(
                        accidents.contains(Choice.ALL),
                        accidents.stream()
                                .filter(text -> !text.equals(Choice.ALL))
                                .map(text -> Long.parseUnsignedLong(text.substring(2), 16))
                                .toList());
        Deletes facts =
                new DeleteSearch(root, since, until, choice)
                        .read(source, room, report::warn, report::progress);
        report.note(facts.searched());
        Found found = follow(facts, choice, texts, report);
        if (since.equals(LogFilter.BEGINNING)) {
            new GapsInAccident(found.mistake(), root).check(source, room, report::progress);
        }
        return found;
    }

    private Found follow(
            Deletes facts, Choice choice, Function<Account, AccountText> texts, Report report)
            throws IOException {
        return switch (Accidents.decide(facts, choice)) {
            case Verdict.Sure sure -> {
                Found found = describe(sure.mistake(), texts.apply(sure.account()), report);
                offerMore(sure, report);
                yield found;
            }
            case Verdict.Unsure unsure ->
                    follow(
                            facts,
                            ask(unsure, texts.apply(unsure.account()), report),
                            texts,
                            report);
            case Verdict.NoAccident(Account account) -> throw nothing(texts.apply(account), report);
            case Verdict.UnknownId(long id) ->
                    throw new IOException(
                            "no run of deletes at or below %s begins at %s, and no session with that id has deleted there. Without --accident the command lists the runs"
                                    .formatted(facts.root(), Zxid.toString(id)));
            case Verdict.CutOff(ChangeRun run) ->
                    throw Mistake.tooShort(
                            "the log lacks the time directly before %s, so session %s may have begun to delete earlier"
                                    .formatted(run.first(), Zxid.toString(run.session())),
                            run.first().zxid());
        };
    }

    private static Found describe(Mistake mistake, AccountText text, Report report) {
        text.sayTaken("To take back:", mistake.runs());
        text.sayStaying("To take back");
        mistake.doubts().forEach(report::warn);
        return new Found(mistake, text);
    }

    private UndoLine line() {
        return new UndoLine(command.commandLine().getParseResult());
    }

    /** No example names the application's work: finished jobs would run again. */
    private void offerMore(Verdict.Sure sure, Report report) {
        if (sure.wider() != null) {
            report.say(
                    "To take back %s more, which do not look like the application's work:\n  %s"
                            .formatted(
                                    Account.count(sure.wider().runs()),
                                    line().with(sure.wider().choice())));
        }
        if (sure.account().staying() > 0) {
            report.say(
                    "If a listed session belongs to the accident, add its id:\n  "
                            + line().with(sure.choice())
                            + ",SESSION");
            report.say(moment(sure.account()));
        }
    }

    private String moment(Account account) {
        return "To bring back all that existed before, also jobs that were finished since:\n  "
                + line().before(account.taken().getFirst().first().zxid());
    }

    private static IOException nothing(AccountText text, Report report) {
        Account account = text.account();
        if (account.total() > 0) {
            text.sayStaying("Candidates");
        }
        List<ChangeRun> largest = account.ordinary().stream().limit(LINES_MAX).toList();
        report.jsonResult(text.addTo(new JsonObject().put("candidates", text.json(largest))));
        String finding;
        if (account.staying() > 0) {
            finding =
                    "all deletes at or below %s look like an application's ordinary work. If a"
                        + " listed session made the accident, give its id with --accident, and the"
                        + " beginning with --since";
        } else if (account.total() > 0) {
            finding = "no delete at or below %s needs an undo";
        } else {
            finding = "no client deleted a znode at or below %s in that time";
        }
        return new MissingLogException(
                finding.formatted(text.root())
                        + ". If the accident is older, give a backup with --from. For other"
                        + " changes, use --session or --at. zabra log --history shows which session"
                        + " changed a znode");
    }

    /** Lists the candidates, and returns the user's choice. Fails if nobody can answer. */
    private Choice ask(Verdict.Unsure unsure, AccountText text, Report report) throws IOException {
        List<ChangeRun> candidates = unsure.account().taken();
        text.sayTaken("Candidates:", candidates);
        text.sayStaying("Candidates");
        report.jsonResult(text.addTo(new JsonObject().put("candidates", text.json(candidates))));
        StringBuilder question = new StringBuilder(reason(unsure));
        List<Verdict.Offer> offers = unsure.offers();
        for (int i = 0; i < offers.size(); i++) {
            Verdict.Offer offer = offers.get(i);
            question.append(
                    "\n%d. Take back %s from %s on%s:\n  %s"
                            .formatted(
                                    i + 1,
                                    AccountText.sum(offer.runs()),
                                    offer.runs().getFirst().first(),
                                    offer.hasDoubtful() ? ", if none of them was a consumer" : "",
                                    line().with(offer.choice())));
        }
        question.append('\n').append(moment(unsure.account()));
        if (offers.isEmpty() || !report.canAsk()) {
            throw new IOException("nothing was changed. " + question);
        }
        report.note(question.toString());
        String answer = report.ask("Type the number of your choice:");
        for (int i = 0; i < offers.size(); i++) {
            if (answer.equals(Integer.toString(i + 1))) {
                return offers.get(i).choice();
            }
        }
        throw new IOException("nothing was changed. Type a number, or run one of these commands");
    }

    private static String reason(Verdict.Unsure unsure) {
        return switch (unsure.reason()) {
            case SEVERAL_ACCIDENTS ->
                    unsure.account().taken().size()
                            + " runs of deletes may be the accident, and they may not belong"
                            + " together.";
            case ATTEMPTS_OR_CONSUMERS ->
                    "Some candidates took only znodes that a consumer also takes. The log does not"
                            + " show whether they belong to an accident.";
            case TOO_MANY_RUNS ->
                    "There are more candidates than these. Narrow the search with --since, --until"
                            + " or a longer path, or name runs with --accident.";
        };
    }
}
