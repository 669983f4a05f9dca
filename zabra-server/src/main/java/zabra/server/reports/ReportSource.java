package zabra.server.reports;

import java.io.IOException;
import java.util.List;

/**
 * The members of an ensemble, as one user can ask them. Paths are relative to {@code
 * /zookeeper/zabra}. One thread.
 */
public interface ReportSource {
    /** A silent server delays a result by this much. */
    int ANSWER_SECONDS = 3;

    /**
     * Returns an answer for each member, in the order of their ids.
     *
     * @throws IOException if none has a report for this user
     */
    List<Answer> askAll(String path) throws IOException, InterruptedException;

    /** Asks one server, and waits for its answer or its problem. Any thread may call this. */
    Answer ask(Answer server, String path);

    /** Asks the servers that have answered before. The others keep their problems. */
    default List<Answer> askAgain(List<Answer> before, String path) {
        return Survey.askAll(before, each -> each.isGood() ? ask(each, path) : each);
    }

    /** Returns false if that server has nothing at the path. */
    boolean delete(Answer server, String path) throws IOException, InterruptedException;

    /** Waits for the effect of {@link #delete}, and returns whether the path is gone. */
    boolean awaitDeleted(Answer server, String path) throws IOException, InterruptedException;
}
