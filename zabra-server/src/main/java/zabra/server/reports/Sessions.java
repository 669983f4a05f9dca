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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.protocol.Paths;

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

    /** Who owns or watches a znode, and who holds it or waits for it as a lock. */
    public Row who(String path) throws IOException, InterruptedException {
        List<Answer> answers = servers.askAll("/znode" + (path.equals(Paths.ROOT) ? "" : path));
        Row owner =
                answers.stream()
                        .filter(each -> !each.report().text("owner").isEmpty())
                        .map(each -> located(each, each.report().row("owner")))
                        .max(Comparator.comparing(row -> row.text("address")))
                        .orElse(null);
        Row newest =
                answers.stream()
                        .map(Answer::report)
                        .filter(report -> !report.text("pzxid").isEmpty())
                        .max(Comparator.comparing(report -> Long.decode(report.text("pzxid"))))
                        .orElse(Row.empty());
        return Answer.heading(answers)
                .put("path", path)
                .put("exists", answers.stream().anyMatch(each -> each.report().is("exists")))
                .put("owner", owner)
                .put(
                        "watcherCount",
                        (long)
                                answers.stream()
                                        .mapToDouble(each -> each.report().number("watcherCount"))
                                        .sum())
                .putRows("watchers", EnsembleLoad.rows(answers, "watchers").toList())
                .put("queueLength", newest.fields().get("queueLength"))
                .putRows("queue", queue(newest, answers));
    }

    /** The queue of one report, with each client as its own server describes it. */
    private static List<Row> queue(Row report, List<Answer> answers) {
        Map<String, Row> connected = new HashMap<>();
        EnsembleLoad.rows(answers, "queue")
                .filter(row -> !row.text("address").isEmpty())
                .forEach(row -> connected.put(row.text("name"), row));
        return report.rows("queue").stream()
                .map(row ->
                        connected
                                .getOrDefault(row.text("name"), row.put("server", null))
                                .put("role", row.text("role")))
                .toList();
    }

    /**
     * One page of all sessions. Its field {@code next} is the id behind which the next page begins,
     * or null.
     */
    public Row page(SessionQuery query) throws IOException, InterruptedException {
        return page(servers.askAll(LIST + query.encode()));
    }

    /** All sessions that match: see {@link SessionQuery}. */
    public Row list(boolean limited, String text) throws IOException, InterruptedException {
        List<Answer> answers =
                servers.askAll(
                        LIST + new SessionQuery(0, Integer.MAX_VALUE, limited, text).encode());
        Row page = page(answers);
        List<Row> all = new ArrayList<>(page.rows("sessions"));
        while (!page.text("next").isEmpty()) {
            answers =
                    servers.askAgain(
                            answers,
                            LIST
                                    + new SessionQuery(
                                                    SessionQuery.id(page.text("next")),
                                                    Integer.MAX_VALUE,
                                                    limited,
                                                    text)
                                            .encode());
            page = page(answers);
            all.addAll(page.rows("sessions"));
        }
        return Answer.heading(answers).putRows("sessions", all);
    }

    /**
     * It ends where the shortest page of a server ends, because that server may have sessions
     * behind it.
     */
    private static Row page(List<Answer> answers) {
        TreeMap<Long, Row> byId = new TreeMap<>(Long::compareUnsigned);
        for (Answer answer : answers) {
            answer.rows("sessions")
                    .forEach(row ->
                            byId.merge(
                                    id(row),
                                    located(answer, row),
                                    BinaryOperator.maxBy(
                                            Comparator.comparingDouble(
                                                    each -> each.number("connectedSince")))));
        }
        Optional<Long> end =
                answers.stream()
                        .map(Answer::report)
                        .filter(report -> report.is("more"))
                        .map(report -> id(report.rows("sessions").getLast()))
                        .min(Long::compareUnsigned);
        end.ifPresent(last -> byId.tailMap(last, false).clear());
        return Answer.heading(answers)
                .putRows("sessions", List.copyOf(byId.values()))
                .put("next", end.map(last -> byId.get(last).text("session")).orElse(null));
    }

    private static long id(Row session) {
        return SessionQuery.id(session.text("session"));
    }

    private static Row located(Answer answer, Row client) {
        return client.put("server", client.text("address").isEmpty() ? null : answer.sid());
    }

    public Row show(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        return describe(reached, knowing(reached, id).getFirst());
    }

    /** Returns the session as it was before. */
    public Row disconnect(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        Answer server = knowing(reached, id).getFirst();
        if (!servers.delete(server, "/connections/" + id)) {
            throw failure(reached, "session " + id + " is not connected to a server that answers");
        }
        return describe(reached, server);
    }

    /** Returns the session as it was before, when it has ended. */
    public Row expire(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        List<Answer> knowing = knowing(reached, id);
        for (Answer server : knowing) {
            if (servers.delete(server, "/sessions/" + id)) {
                confirmEnd(server, id);
                return describe(reached, knowing.getFirst());
            }
        }
        throw failure(
                reached,
                "neither the server of session "
                        + id
                        + " nor the leader answers. With a server's zoo.cfg, zabra session expire"
                        + " needs neither");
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
                        .sorted(Comparator.comparing(each -> !each.report().is("connected")))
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

    private static IOException failure(List<Answer> reached, String text) {
        return new IOException(withMissing(reached, text));
    }

    /** Also names the servers that gave no report, because the session may be there. */
    private static String withMissing(List<Answer> reached, String text) {
        return Stream.concat(Stream.of(text), Answer.missing(Answer.heading(reached)))
                .collect(Collectors.joining("\n"));
    }

    private static Row describe(List<Answer> reached, Answer server) {
        Row result = Answer.heading(reached);
        result.fields().putAll(located(server, server.report()).fields());
        return result;
    }
}
