package zabra.server.console;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;
import zabra.admin.operations.Right;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.Reports;
import zabra.admin.reports.SessionQuery;
import zabra.admin.survey.Answer;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Result;
import zabra.admin.survey.Sessions;
import zabra.json.JsonRecords;
import zabra.json.JsonRecords.Inline;
import zabra.protocol.Paths;
import zabra.server.administration.control.Dispatcher;
import zabra.server.telemetry.status.ServerStatus;

/**
 * Answers the calls that show or change the clients of all members, with the code of {@code zabra
 * top}. Thread-safe.
 */
record LoadApi(Dispatcher dispatcher, ServerStatus status) {
    private static final int SESSION_ROWS = 100;
    private static final int TEXT_CHARACTERS_MAX = 16_000;

    private interface Query {
        Result<?> run(ReportSource servers, ApiRequest request)
                throws ApiException, IOException, InterruptedException;
    }

    private record Outlook(
            @Inline EnsembleLoad.Events events,
            @Inline EnsembleLoad.Capacity capacity,
            List<Answer.Located<Samples>> charts) {}

    /** The chart of one server. */
    private record Samples(List<Map<String, Number>> samples) {}

    private record VersionedLimits(@Inline EnsembleLoad.Limits limits, int version) {}

    private record FilteredTraffic(
            @Inline EnsembleLoad.Traffic traffic, Optional<String> warning) {}

    void addTo(ConsolePages pages) {
        pages.add(
                "outlook",
                ConsolePages.Access.READ,
                (user, request) -> run(user, request, (servers, _) -> outlook(servers)));
        BiConsumer<String, Query> read =
                (name, query) ->
                        pages.add(name, ConsolePages.Access.READ, forAdministrators(query));
        read.accept("load", LoadApi::load);
        read.accept("subtrees", merged(Operations.SUBTREES, EnsembleLoad::sizes));
        read.accept("events", merged(Operations.EVENTS, EnsembleLoad::events));
        read.accept("capacity", merged(Operations.CAPACITY, EnsembleLoad::capacity));
        read.accept("limits", merged(Operations.LIMITS, LoadApi::limits));
        read.accept("znode", (all, request) -> new Sessions(all).who("/" + subject(request)));
        read.accept("sessions", (all, call) -> new Sessions(all).show(session(subject(call))));
        read.accept("session-list", LoadApi::sessionPage);
        pages.add(
                "disconnect",
                ConsolePages.Access.WRITE,
                forAdministrators((servers, request) ->
                        new Sessions(servers).disconnect(session(request.text("session")))));
        pages.add(
                "expire",
                ConsolePages.Access.WRITE,
                forAdministrators((servers, request) ->
                        new Sessions(servers).expire(session(request.text("session")))));
    }

    /**
     * The timeline, the charts and the capacity warnings. A user who may not see the members gets
     * only those of this server.
     */
    private static Result<Outlook> outlook(ReportSource servers) throws IOException {
        var answers = servers.askAll(Operations.OVERVIEW.call());
        var events =
                parts(answers, each -> new Reports.Events(List.of(), List.of(), each.timeline()));
        var capacity = parts(answers, each -> new Reports.Capacity(each.capacity()));
        return Result.of(
                answers,
                new Outlook(
                        EnsembleLoad.events(events),
                        EnsembleLoad.capacity(capacity),
                        answers.stream().map(LoadApi::chart).toList()));
    }

    private static <T> List<Answer<T>> parts(
            List<Answer<Reports.Overview>> answers, Function<Reports.Overview, T> part) {
        return answers.stream().map(each -> each.map(part)).toList();
    }

    private static Answer.Located<Samples> chart(Answer<Reports.Overview> answer) {
        return new Answer.Located<>(
                new Samples(answer.report().map(Reports.Overview::samples).orElse(List.of())),
                answer.sid());
    }

    private static Result<?> load(ReportSource servers, ApiRequest request)
            throws ApiException, IOException {
        LoadQuery query = loadQuery(request);
        var answers = servers.askAll(Operations.LOAD.with(query));
        return Result.of(
                answers, new FilteredTraffic(EnsembleLoad.traffic(answers), query.mistake()));
    }

    private static LoadQuery loadQuery(ApiRequest request) throws ApiException {
        boolean recent = subject(request).equals("recent");
        if (request.has("session")) {
            return new LoadQuery(
                    recent, LoadQuery.Filter.SESSION, session(request.text("session")));
        }
        if (request.has("identity")) {
            String identity = request.identity().withoutSecret().toString();
            return new LoadQuery(recent, LoadQuery.Filter.IDENTITY, bounded(identity));
        }
        return request.has("path") && !request.path().equals(Paths.ROOT)
                ? new LoadQuery(recent, LoadQuery.Filter.PATH, bounded(request.path()))
                : LoadQuery.all(recent);
    }

    private static <R extends Record> Query merged(
            Operation<?, R> operation, Function<List<Answer<R>>, Record> merge) {
        return (servers, request) -> {
            String of = subject(request);
            List<Answer<R>> answers =
                    servers.askAll(new Call<>(operation, of.isEmpty() ? "" : "/" + of));
            return Result.of(answers, merge.apply(answers));
        };
    }

    /**
     * With the oldest version among the rows, so that a change fails unless all rows were current.
     */
    private static VersionedLimits limits(List<Answer<Reports.Limits>> answers) {
        return new VersionedLimits(
                EnsembleLoad.limits(answers),
                Answer.reports(answers).stream()
                        .mapToInt(Reports.Limits::version)
                        .min()
                        .orElseThrow());
    }

    private static Result<?> sessionPage(ReportSource servers, ApiRequest request)
            throws ApiException, IOException, InterruptedException {
        return new Sessions(servers)
                .page(
                        new SessionQuery(
                                SessionQuery.id(session(request.text("after"))),
                                SESSION_ROWS,
                                request.flag("limited"),
                                text(request, "text")));
    }

    private static String subject(ApiRequest request) throws ApiException {
        return text(request, "of").replaceFirst("^/", "");
    }

    private static String text(ApiRequest request, String name) throws ApiException {
        return bounded(request.text(name));
    }

    private static String bounded(String text) throws ApiException {
        if (text.length() > TEXT_CHARACTERS_MAX) {
            throw ApiException.invalid("This path or text is too long for the console.");
        }
        return text;
    }

    private static String session(String id) throws ApiException {
        if (!id.matches("0x[0-9a-fA-F]{1,16}")) {
            throw ApiException.invalid("This is not a session id, such as 0x100a3f2c4d50001.");
        }
        return id;
    }

    /** Asks the dispatcher first, so that a stranger is refused whatever the arguments are. */
    private ConsolePages.Handler forAdministrators(Query query) {
        return (user, request) -> {
            if (!dispatcher.allows(user.caller(), Right.ADMINISTRATOR)) {
                throw notAdministrator(user);
            }
            return run(user, request, query);
        };
    }

    private Object run(UserSession user, ApiRequest request, Query query) throws ApiException {
        try {
            return JsonRecords.write(query.run(dispatcher.membersFor(user.caller()), request));
        } catch (Sessions.NotFoundException e) {
            throw new ApiException(404, "NONODE", ApiException.sentence(e.getMessage()));
        } catch (IOException e) {
            throw status.isServing()
                    ? new ApiException(503, "FAILED", ApiException.sentence(e.getMessage()))
                    : ApiException.noQuorum();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.busy();
        }
    }

    static ApiException notAdministrator(UserSession user) {
        return new ApiException(
                403,
                "NOT_ADMINISTRATOR",
                "This shows the paths and identities of other clients. "
                        + (user.hasUncheckedPassword()
                                ? "Your password may be wrong: digest accepts any password. Log"
                                        + " out, and log in again"
                                : "Log in")
                        + " as the super user, or with an identity that load.administrators"
                        + " names.");
    }
}
