package zabra.server.console;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import zabra.server.reports.Answer;
import zabra.server.reports.EnsembleLoad;
import zabra.server.reports.ReportSource;
import zabra.server.reports.Row;
import zabra.server.reports.SessionQuery;
import zabra.server.reports.Sessions;
import zabra.server.status.ServerStatus;

/**
 * Answers the calls that show or change the clients of all members, with the code of {@code zabra
 * top}. Thread-safe.
 */
final class LoadApi {
    private static final int SESSION_ROWS = 100;
    private static final int TEXT_CHARACTERS_MAX = 16_000;

    private interface Query {
        Row run(ReportSource servers, ApiRequest request)
                throws ApiException, IOException, InterruptedException;
    }

    private final MemberRequests members;
    private final ServerStatus status;
    private final TreeBrowser browser;
    private final Predicate<UserSession> administrators;

    LoadApi(
            MemberRequests members,
            ServerStatus status,
            TreeBrowser browser,
            Predicate<UserSession> administrators) {
        this.members = members;
        this.status = status;
        this.browser = browser;
        this.administrators = administrators;
    }

    void addTo(ConsolePages pages) {
        pages.add("outlook", ConsolePages.Access.READ, this::outlook);
        Map.<String, Query>of(
                        "load", merged("/load", EnsembleLoad::addTraffic),
                        "subtrees", merged("/subtrees", EnsembleLoad::addSubtrees),
                        "events", merged("/events", EnsembleLoad::addEvents),
                        "capacity", merged("/capacity", EnsembleLoad::addCapacity),
                        "limits", merged("/limits", LoadApi::addLimits),
                        "znode",
                                (servers, request) ->
                                        new Sessions(servers)
                                                .who(
                                                        "/"
                                                                + text(request, "of")
                                                                        .replaceFirst("^/", "")),
                        "sessions",
                                (servers, request) ->
                                        new Sessions(servers)
                                                .show(
                                                        session(
                                                                text(request, "of")
                                                                        .replaceFirst("^/", ""))),
                        "session-list", LoadApi::sessionPage)
                .forEach((name, query) ->
                        pages.add(name, ConsolePages.Access.READ, forAdministrators(query)));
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
     * The timeline and the capacity warnings. A user who may not see the members gets only those of
     * this server.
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
                    return EnsembleLoad.addCapacity(
                            EnsembleLoad.addEvents(Answer.heading(answers), answers), answers);
                });
    }

    private static Query merged(String report, BiFunction<Row, List<Answer>, Row> merge) {
        return (servers, request) -> {
            List<Answer> answers = servers.askAll(report + text(request, "of"));
            return merge.apply(Answer.heading(answers), answers);
        };
    }

    /**
     * With the oldest version among the rows, so that a change fails unless all rows were current.
     */
    private static Row addLimits(Row result, List<Answer> answers) {
        return EnsembleLoad.addLimits(result, answers)
                .put(
                        "version",
                        answers.stream()
                                .filter(Answer::isGood)
                                .mapToInt(each -> (int) each.report().number("version"))
                                .min()
                                .orElseThrow());
    }

    private static Row sessionPage(ReportSource servers, ApiRequest request)
            throws ApiException, IOException, InterruptedException {
        return new Sessions(servers)
                .page(
                        new SessionQuery(
                                SessionQuery.id(session(request.text("after"))),
                                SESSION_ROWS,
                                request.flag("limited"),
                                text(request, "text")));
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
            return query.run(servers, request).fields();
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
