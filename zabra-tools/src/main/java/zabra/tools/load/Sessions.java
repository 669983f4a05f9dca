package zabra.tools.load;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.peer.port.AdminRequests;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * Finds sessions on any server of an ensemble, and ends them. Ids are written as {@code 0x1a2b}.
 */
public record Sessions(Servers servers) {
    /** Who owns or watches a znode. */
    public Row who(String path) throws IOException, InterruptedException {
        List<Answer> answers = servers.askAll("/znode" + (path.equals(Paths.ROOT) ? "" : path));
        Row owner =
                answers.stream()
                        .filter(each -> !each.report().text("owner").isEmpty())
                        .map(each -> located(each, each.report().row("owner")))
                        .max(Comparator.comparing(row -> row.text("address")))
                        .orElse(null);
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
                .putRows("watchers", EnsembleLoad.rows(answers, "watchers").toList());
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
        if (!delete(server, "/connections/" + id)) {
            throw failure(reached, "session " + id + " is not connected to a server that answers");
        }
        return describe(reached, server);
    }

    /** Returns the session as it was before, when it has ended. */
    public Row expire(String id) throws IOException, InterruptedException {
        List<Answer> reached = reach();
        List<Answer> knowing = knowing(reached, id);
        for (Answer server : knowing) {
            if (delete(server, "/sessions/" + id)) {
                confirmEnd(server.session().client().join(), id);
                return describe(reached, knowing.getFirst());
            }
        }
        throw failure(reached, "neither the server of session " + id + " nor the leader answers");
    }

    private static void confirmEnd(ZabraClient client, String id)
            throws IOException, InterruptedException {
        // The sync follows the end of the session through the leader.
        client.sync(AdminRequests.PATH).await();
        if (finds(client.get(AdminRequests.PATH + "/sessions/" + id))) {
            throw new IOException(
                    "session "
                            + id
                            + " is still open, because it has moved or the leader has changed; try"
                            + " again");
        }
    }

    private static boolean delete(Answer server, String path) throws InterruptedException {
        return finds(
                server.session()
                        .client()
                        .join()
                        .delete(AdminRequests.PATH + path, ZabraClient.ANY_VERSION));
    }

    private static boolean finds(Reply<?> reply) throws InterruptedException {
        try {
            reply.await();
            return true;
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NONODE) {
                return false;
            }
            throw e;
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
            throw failure(
                    reached, "no server reports a session " + id + ". See zabra top --view ended");
        }
        return knowing;
    }

    /** Also names the servers that gave no report, because the session may be there. */
    private static IOException failure(List<Answer> reached, String text) {
        StringBuilder message = new StringBuilder(text);
        new LoadText(Answer.heading(reached))
                .warnings()
                .forEach(line -> message.append("\n" + line));
        return new IOException(message.toString());
    }

    private static Row describe(List<Answer> reached, Answer server) {
        Row result = Answer.heading(reached);
        result.fields().putAll(located(server, server.report()).fields());
        return result;
    }
}
