package zabra.server.console;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import zabra.json.JsonRecords;
import zabra.json.JsonRecords.Inline;
import zabra.server.reports.Answer;
import zabra.server.reports.EnsembleLoad;
import zabra.server.reports.ReportSource;
import zabra.server.reports.Reports;
import zabra.server.reports.Result;
import zabra.server.reports.SessionQuery;
import zabra.server.reports.Sessions;
import zabra.server.status.ServerStatus;

/**
 * Answers the calls that show or change the clients of all members, with the code of {@code zabra
 * top}. Thread-safe.
 */
record LoadApi(
        MemberRequests members,
        ServerStatus status,
        TreeBrowser browser,
        Predicate<UserSession> administrators) {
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

    /** What {@link ChartSamples} has of one server. An older release sends none. */
    public record Samples(List<Map<String, Object>> samples) {}

    private record VersionedLimits(@Inline EnsembleLoad.Limits limits, int version) {}

    void addTo(ConsolePages pages) {
        pages.add("outlook", ConsolePages.Access.READ, this::outlook);
        BiConsumer<String, Query> read =
                (name, query) ->
                        pages.add(name, ConsolePages.Access.READ, forAdministrators(query));
        read.accept("load", merged("/load", EnsembleLoad::traffic));
        read.accept("subtrees", merged("/subtrees", EnsembleLoad::sizes));
        read.accept("events", merged("/events", EnsembleLoad::events));
        read.accept("capacity", merged("/capacity", EnsembleLoad::capacity));
        read.accept("limits", merged("/limits", LoadApi::limits));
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
    private Object outlook(UserSession user, ApiRequest request) throws ApiException {
        List<Long> ids =
                browser.showsMembers(user.identities()) || administrators.test(user)
                        ? allIds()
                        : List.of(members.ownId());
        return run(
                new MemberReports(members, ids, user),
                request,
                (servers, _) -> {
                    List<Answer> answers = servers.askAll(ReportService.OVERVIEW);
                    return Result.of(
                            answers,
                            new Outlook(
                                    EnsembleLoad.events(answers),
                                    EnsembleLoad.capacity(answers),
                                    answers.stream()
                                            .map(one ->
                                                    new Answer.Located<>(
                                                            one.as(Samples.class), one.sid()))
                                            .toList()));
                });
    }

    private static Query merged(String report, Function<List<Answer>, Record> merge) {
        return (servers, request) -> {
            List<Answer> answers = servers.askAll(report + text(request, "of"));
            return Result.of(answers, merge.apply(answers));
        };
    }

    /**
     * With the oldest version among the rows, so that a change fails unless all rows were current.
     */
    private static VersionedLimits limits(List<Answer> answers) {
        return new VersionedLimits(
                EnsembleLoad.limits(answers),
                answers.stream()
                        .filter(Answer::isGood)
                        .mapToInt(each -> each.as(Reports.Limits.class).version())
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
        String text = request.text(name);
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

    private ConsolePages.Handler forAdministrators(Query query) {
        return (user, request) -> {
            if (!administrators.test(user)) {
                throw notAdministrator(user);
            }
            return run(new MemberReports(members, allIds(), user), request, query);
        };
    }

    private List<Long> allIds() {
        Set<Long> ids = new TreeSet<>(Set.of(members.ownId()));
        status.member().ifPresent(member -> ids.addAll(member.membership().members().keySet()));
        return List.copyOf(ids);
    }

    private Object run(ReportSource servers, ApiRequest request, Query query) throws ApiException {
        try {
            return JsonRecords.write(query.run(servers, request));
        } catch (Sessions.NotFoundException e) {
            throw new ApiException(404, "NONODE", sentence(e));
        } catch (IOException e) {
            throw status.isServing()
                    ? new ApiException(503, "FAILED", sentence(e))
                    : ApiException.noQuorum();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.busy();
        }
    }

    private static String sentence(IOException failure) {
        String text = failure.getMessage().replace("\n", "; ");
        return Character.toUpperCase(text.charAt(0))
                + text.substring(1)
                + (text.endsWith(".") ? "" : ".");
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
