package zabra.server.console;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import zabra.json.JsonObject;
import zabra.server.reports.Answer;
import zabra.server.reports.ReportSource;
import zabra.server.reports.Result;

/** The {@link ReportService}s of these members, as one user of the console asks them. */
record MemberReports(MemberRequests members, List<Long> ids, UserSession user)
        implements ReportSource {
    private static final int POLL_MILLIS = 50;
    private static final int POLLS_MAX = 60;

    @Override
    public List<Answer> askAll(String path) throws IOException {
        List<Answer> answers =
                askAgain(ids.stream().map(sid -> new Answer(sid, "", null, "")).toList(), path);
        if (answers.stream().noneMatch(Answer::isGood)) {
            throw new IOException(
                    Result.missing(answers.stream().map(Result::server))
                            .collect(Collectors.joining("; ")));
        }
        return answers;
    }

    @Override
    public Answer ask(Answer server, String path) {
        try {
            return new Answer(server.sid(), "", send(server, false, path), "");
        } catch (ApiException e) {
            return new Answer(server.sid(), "", null, e.getMessage());
        }
    }

    @Override
    public boolean delete(Answer server, String path) throws IOException {
        return finds(server, true, path);
    }

    /** The user has no session on that server, so no sync could follow the delete. */
    @Override
    public boolean awaitDeleted(Answer server, String path)
            throws IOException, InterruptedException {
        for (int poll = 0; poll < POLLS_MAX; poll++) {
            if (!finds(server, false, path)) {
                return true;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return false;
    }

    private boolean finds(Answer server, boolean delete, String path) throws IOException {
        try {
            send(server, delete, path);
            return true;
        } catch (ApiException e) {
            if (e.code().equals("NONODE")) {
                return false;
            }
            throw new IOException(
                    "server " + server.sid() + " has not confirmed this: " + e.getMessage(), e);
        }
    }

    private Object send(Answer server, boolean delete, String path) throws ApiException {
        JsonObject request = ReportService.request(user, delete, path);
        return members.ask(server.sid(), ReportService.NAME, request, ANSWER_SECONDS * 1000);
    }
}
