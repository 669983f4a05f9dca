package zabra.server.console;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import zabra.server.reports.Answer;
import zabra.server.reports.ReportSource;
import zabra.server.reports.Row;

/** The {@link ReportService}s of these members, as one user of the console asks them. */
record MemberReports(MemberRequests members, List<Long> ids, UserSession user)
        implements ReportSource {
    private static final int POLL_MILLIS = 50;
    private static final int POLLS_MAX = 60;

    @Override
    public List<Answer> askAll(String path) throws IOException {
        List<Answer> answers =
                askAgain(
                        ids.stream().map(sid -> new Answer(sid, "", Row.empty(), "")).toList(),
                        path);
        if (answers.stream().noneMatch(Answer::isGood)) {
            throw new IOException(
                    Answer.missing(Answer.heading(answers)).collect(Collectors.joining("; ")));
        }
        return answers;
    }

    @Override
    public List<Answer> askAgain(List<Answer> before, String path) {
        Map<Long, MemberRequests.Pending> asked = new HashMap<>();
        before.stream()
                .filter(Answer::isGood)
                .forEach(each -> asked.put(each.sid(), send(each, false, path)));
        return before.stream()
                .map(each -> each.isGood() ? await(each.sid(), asked.get(each.sid())) : each)
                .toList();
    }

    private static Answer await(long sid, MemberRequests.Pending pending) {
        try {
            return new Answer(sid, "", pending.await(), "");
        } catch (ApiException e) {
            return new Answer(sid, "", Row.empty(), e.getMessage());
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
            send(server, delete, path).await();
            return true;
        } catch (ApiException e) {
            if (e.code().equals("NONODE")) {
                return false;
            }
            throw new IOException(
                    "server " + server.sid() + " has not confirmed this: " + e.getMessage(), e);
        }
    }

    private MemberRequests.Pending send(Answer server, boolean delete, String path) {
        return members.send(
                server.sid(),
                ReportService.NAME,
                ReportService.request(user, delete, path),
                ANSWER_SECONDS * 1000);
    }
}
