package zabra.admin.survey;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reports;
import zabra.admin.reports.Reports.Client;
import zabra.admin.reports.Reports.ListedSession;
import zabra.admin.reports.Reports.Session;
import zabra.admin.reports.Reports.SessionList;
import zabra.admin.reports.Reports.Waiter;
import zabra.admin.reports.Reports.Znode;
import zabra.admin.reports.SessionQuery;
import zabra.admin.survey.Answer.Located;

/**
 * Finds sessions on any server of an ensemble, and ends them. Ids are written as {@code 0x1a2b}.
 */
public record Sessions(ReportSource servers) {

    /** No server that answers knows the session. */
    public static final class NotFoundException extends IOException {
        private static final long serialVersionUID = 1L;

        NotFoundException(String message) {
            super(message);
        }
    }

    /** The result of {@link #who}. {@code owner} and {@code queueLength} may be null. */
    public record Who(
            String path,
            boolean exists,
            @Nullable Located<Client> owner,
            long watcherCount,
            List<Located<Reports.Watch>> watchers,
            @Nullable Integer queueLength,
            List<Located<Waiter>> queue) {}

    /** {@code next} is the id behind which the next page begins; null on the last page. */
    public record Page(List<Located<ListedSession>> sessions, @Nullable String next) {}

    /** The result of {@link #list}. */
    public record All(List<Located<ListedSession>> sessions) {}

    /** Who owns or watches a znode, and who holds it or waits for it as a lock. */
    public Result<Who> who(String path) throws IOException {
        var answers = servers.askAll(Operations.ZNODE.with(path));
        List<Znode> all = Answer.reports(answers);
        Located<Client> owner =
                Answer.rows(answers, each -> Stream.ofNullable(each.owner()).toList())
                        .max(Comparator.comparing(each -> each.row().address()))
                        .map(each -> located(each.row(), each.row(), each.server()))
                        .orElse(null);
        Optional<Znode> newest =
                all.stream()
                        .filter(each -> each.pzxid() != null)
                        .max(Comparator.comparing(each -> Long.decode(each.pzxid())));
        return Result.of(
                answers,
                new Who(
                        path,
                        all.stream().anyMatch(Znode::exists),
                        owner,
                        all.stream().mapToLong(Znode::watcherCount).sum(),
                        Answer.rows(answers, Znode::watchers).toList(),
                        newest.map(Znode::queueLength).orElse(null),
                        newest.map(each -> queue(each, answers)).orElse(List.of())));
    }

    /** The queue of one report, with each client as its own server describes it. */
    private static List<Located<Waiter>> queue(Znode report, List<Answer<Znode>> answers) {
        Map<String, Located<Waiter>> connected = new HashMap<>();
        Answer.rows(answers, Znode::queue)
                .filter(each -> !each.row().client().address().isEmpty())
                .forEach(each -> connected.put(each.row().name(), each));
        List<Located<Waiter>> queue = new ArrayList<>();
        for (Waiter row : report.queue()) {
            Located<Waiter> own = connected.getOrDefault(row.name(), new Located<>(row, null));
            Waiter waiter =
                    new Waiter(own.row().client(), row.name(), row.role(), own.row().since());
            queue.add(new Located<>(waiter, own.server()));
        }
        return queue;
    }

    public Result<Page> page(SessionQuery query) throws IOException {
        var answers = servers.askAll(Operations.SESSION_LIST.with(query));
        return Result.of(answers, page(answers));
    }

    /** A page ends with the shortest page of a server, because that server may have more. */
    private static Page page(List<Answer<SessionList>> answers) {
        TreeMap<Long, Located<ListedSession>> byId = new TreeMap<>(Long::compareUnsigned);
        BinaryOperator<Located<ListedSession>> newer =
                BinaryOperator.maxBy(
                        Comparator.comparing(each -> each.row().connectedSince().orElse(0L)));
        Answer.rows(answers, SessionList::sessions)
                .map(each -> located(each.row(), each.row().client(), each.server()))
                .forEach(each -> byId.merge(id(each.row()), each, newer));
        Optional<ListedSession> end =
                Answer.reports(answers).stream()
                        .filter(SessionList::more)
                        .map(report -> report.sessions().getLast())
                        .min(Comparator.comparing(Sessions::id, Long::compareUnsigned));
        end.ifPresent(last -> byId.tailMap(id(last), false).clear());
        return new Page(
                List.copyOf(byId.values()), end.map(last -> last.client().session()).orElse(null));
    }

    /** All sessions that match: see {@link SessionQuery}. */
    public Result<All> list(boolean limited, String text) throws IOException {
        LongFunction<Call<SessionList>> after =
                id ->
                        Operations.SESSION_LIST.with(
                                new SessionQuery(id, Integer.MAX_VALUE, limited, text));
        var answers = servers.askAll(after.apply(0));
        Page page = page(answers);
        List<Located<ListedSession>> all = new ArrayList<>(page.sessions());
        while (page.next() != null) {
            answers = servers.askAgain(answers, after.apply(SessionQuery.id(page.next())));
            page = page(answers);
            all.addAll(page.sessions());
        }
        return Result.of(answers, new All(all));
    }

    private static long id(ListedSession session) {
        return SessionQuery.id(session.client().session());
    }

    private static <T extends Record> Located<T> located(
            T row, Client client, @Nullable Long reporter) {
        return new Located<>(row, client.address().isEmpty() ? null : reporter);
    }

    public Result<Located<Session>> show(String id) throws IOException {
        List<Answer<Reports.Limits>> reached = reach();
        return describe(reached, knowing(reached, id).getFirst());
    }

    /** Returns the session as it was before. */
    public Result<Located<Session>> disconnect(String id) throws IOException {
        List<Answer<Reports.Limits>> reached = reach();
        Answer<Session> server = knowing(reached, id).getFirst();
        if (!finds(servers.ask(server.sid(), Operations.DISCONNECT.with(SessionQuery.id(id))))) {
            throw new IOException(
                    withMissing(
                            reached,
                            "session " + id + " is not connected to a server that is included"));
        }
        return describe(reached, server);
    }

    /** Returns the session as it was before, when it has ended. */
    public Result<Located<Session>> expire(String id) throws IOException, InterruptedException {
        List<Answer<Reports.Limits>> reached = reach();
        List<Answer<Session>> knowing = knowing(reached, id);
        for (Answer<Session> server : knowing) {
            Answer<?> answer =
                    servers.ask(server.sid(), Operations.EXPIRE.with(SessionQuery.id(id)));
            boolean nextMayHelp =
                    !server.equals(knowing.getLast())
                            && answer.failure()
                                    .filter(e -> e.kind() == AdminException.Kind.NO_QUORUM)
                                    .isPresent();
            if (!nextMayHelp && finds(answer)) {
                confirmEnd(server, id);
                return describe(reached, knowing.getFirst());
            }
        }
        throw new IOException(
                withMissing(
                        reached,
                        "neither the server of session "
                                + id
                                + " nor the leader answers. With a server's zoo.cfg, zabra session"
                                + " expire needs neither"));
    }

    /** Whether the server knows the session. */
    private static boolean finds(Answer<?> answer) throws IOException {
        Optional<AdminException> failure =
                answer.failure().filter(e -> e.kind() != AdminException.Kind.NOT_FOUND);
        if (failure.isPresent()) {
            throw new IOException(
                    "server " + answer.sid() + " has not confirmed this: " + answer.problem(),
                    failure.get().getCause());
        }
        return answer.isGood();
    }

    private void confirmEnd(Answer<Session> server, String id)
            throws IOException, InterruptedException {
        if (finds(
                servers.awaitAnswer(
                        server.sid(), Operations.SESSION.with(SessionQuery.id(id)), _ -> false))) {
            throw new IOException(
                    "session "
                            + id
                            + " is still open, because it has moved or the leader has changed; try"
                            + " again");
        }
    }

    /** This report exists on each server that has reports, unlike that of a session. */
    private List<Answer<Reports.Limits>> reach() throws IOException {
        return servers.askAll(Operations.LIMITS.call());
    }

    /** The servers that know the session, the one with its client first. */
    private List<Answer<Session>> knowing(List<Answer<Reports.Limits>> reached, String id)
            throws IOException {
        List<Answer<Session>> knowing =
                servers.askAgain(reached, Operations.SESSION.with(SessionQuery.id(id))).stream()
                        .filter(Answer::isGood)
                        .sorted(
                                Comparator.comparing(
                                        each -> !each.report().orElseThrow().connected()))
                        .toList();
        if (knowing.isEmpty()) {
            // A server may have fallen silent since the first question.

            throw new NotFoundException(
                    withMissing(
                            reach(),
                            "no server reports a session " + id + ". See zabra top --view ended"));
        }
        return knowing;
    }

    /** Also names the servers that gave no report, because the session may be there. */
    private static String withMissing(List<Answer<Reports.Limits>> reached, String text) {
        return Stream.concat(Stream.of(text), Result.missing(reached.stream().map(Result::server)))
                .collect(Collectors.joining("\n"));
    }

    private static Result<Located<Session>> describe(
            List<Answer<Reports.Limits>> reached, Answer<Session> server) {
        Session session = server.report().orElseThrow();
        return Result.of(reached, located(session, session.client(), server.sid()));
    }
}
