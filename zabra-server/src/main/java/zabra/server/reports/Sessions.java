package zabra.server.reports;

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
import zabra.protocol.Paths;
import zabra.server.reports.Answer.Located;
import zabra.server.reports.Reports.Client;
import zabra.server.reports.Reports.ListedSession;
import zabra.server.reports.Reports.Session;
import zabra.server.reports.Reports.SessionList;
import zabra.server.reports.Reports.Waiter;
import zabra.server.reports.Reports.Znode;

/**
 * Finds sessions on any server of an ensemble, and ends them. Ids are written as {@code 0x1a2b}.
 */
public record Sessions(ReportSource servers) {
    private static final String LIST = "/session-list/";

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
            Located<Client> owner,
            long watcherCount,
            List<Located<Reports.Watch>> watchers,
            Integer queueLength,
            List<Located<Waiter>> queue) {}

    /** {@code next} is the id behind which the next page begins; null on the last page. */
    public record Page(List<Located<ListedSession>> sessions, String next) {}

    /** The result of {@link #list}. */
    public record All(List<Located<ListedSession>> sessions) {}

    /** Who owns or watches a znode, and who holds it or waits for it as a lock. */
    public Result<Who> who(String path) throws IOException, InterruptedException {
        List<Answer> answers = servers.askAll("/znode" + (path.equals(Paths.ROOT) ? "" : path));
        List<Znode> all = answers.stream().map(each -> each.as(Znode.class)).toList();
        Located<Client> owner =
                Answer.rows(answers, Znode.class, each -> Stream.ofNullable(each.owner()).toList())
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
                        Answer.rows(answers, Znode.class, Znode::watchers).toList(),
                        newest.map(Znode::queueLength).orElse(null),
                        newest.map(each -> queue(each, answers)).orElse(List.of())));
    }

    /** The queue of one report, with each client as its own server describes it. */
    private static List<Located<Waiter>> queue(Znode report, List<Answer> answers) {
        Map<String, Located<Waiter>> connected = new HashMap<>();
        Answer.rows(answers, Znode.class, Znode::queue)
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

    public Result<Page> page(SessionQuery query) throws IOException, InterruptedException {
        List<Answer> answers = servers.askAll(LIST + query.encode());
        return Result.of(answers, page(answers));
    }

    /** A page ends with the shortest page of a server, because that server may have more. */
    private static Page page(List<Answer> answers) {
        TreeMap<Long, Located<ListedSession>> byId = new TreeMap<>(Long::compareUnsigned);
        BinaryOperator<Located<ListedSession>> newer =
                BinaryOperator.maxBy(
                        Comparator.comparing(each -> each.row().connectedSince().orElse(0L)));
        Answer.rows(answers, SessionList.class, SessionList::sessions)
                .map(each -> located(each.row(), each.row().client(), each.server()))
                .forEach(each -> byId.merge(id(each.row()), each, newer));
        Optional<ListedSession> end =
                answers.stream()
                        .map(each -> each.as(SessionList.class))
                        .filter(SessionList::more)
                        .map(report -> report.sessions().getLast())
                        .min(Comparator.comparing(Sessions::id, Long::compareUnsigned));
        end.ifPresent(last -> byId.tailMap(id(last), false).clear());
        return new Page(
                List.copyOf(byId.values()), end.map(last -> last.client().session()).orElse(null));
    }

    /** All sessions that match: see {@link SessionQuery}. */
    public Result<All> list(boolean limited, String text) throws IOException, InterruptedException {
        LongFunction<String> after =
                id -> LIST + new SessionQuery(id, Integer.MAX_VALUE, limited, text).encode();
        List<Answer> answers = servers.askAll(after.apply(0));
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

    private static <T extends Record> Located<T> located(T row, Client client, Long reporter) {
        return new Located<>(row, client.address().isEmpty() ? null : reporter);
    }

    public Result<Located<Session>> show(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        return describe(reached, knowing(reached, id).getFirst());
    }

    /** Returns the session as it was before. */
    public Result<Located<Session>> disconnect(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        Answer server = knowing(reached, id).getFirst();
        if (!servers.delete(server, "/connections/" + id)) {
            throw new IOException(
                    withMissing(
                            reached,
                            "session " + id + " is not connected to a server that answers"));
        }
        return describe(reached, server);
    }

    /** Returns the session as it was before, when it has ended. */
    public Result<Located<Session>> expire(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        List<Answer> knowing = knowing(reached, id);
        for (Answer server : knowing) {
            if (servers.delete(server, "/sessions/" + id)) {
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

    private void confirmEnd(Answer server, String id) throws IOException, InterruptedException {
        if (!servers.awaitDeleted(server, "/sessions/" + id)) {
            throw new IOException(
                    "session "
                            + id
                            + " is still open, because it has moved or the leader has changed; try"
                            + " again");
        }
    }

    /** This report exists on each server that has reports, unlike that of a session. */
    private List<Answer> reach() throws IOException, InterruptedException {
        return servers.askAll("/limits");
    }

    /** The servers that know the session, the one with its client first. */
    private List<Answer> knowing(List<Answer> reached, String id)
            throws IOException, InterruptedException {
        List<Answer> knowing =
                servers.askAgain(reached, "/sessions/" + id).stream()
                        .filter(Answer::isGood)
                        .sorted(Comparator.comparing(each -> !each.as(Session.class).connected()))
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
    private static String withMissing(List<Answer> reached, String text) {
        return Stream.concat(Stream.of(text), Result.missing(reached.stream().map(Result::server)))
                .collect(Collectors.joining("\n"));
    }

    private static Result<Located<Session>> describe(List<Answer> reached, Answer server) {
        Session session = server.as(Session.class);
        return Result.of(reached, located(session, session.client(), server.sid()));
    }
}
