package zabra.admin.survey;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;

/** The members of an ensemble, as one user can ask them. */
public interface ReportSource extends Route {

    /** {@link #awaitAnswer} asks this often. */
    int POLLS_MAX = 100;

    Duration POLL_PAUSE = Duration.ofMillis(100);

    /** The ids of the servers to ask, in ascending order. */
    List<Long> members() throws IOException;

    /** Where this user reaches a server; empty if that is not known. */
    default String address(long sid) {
        return "";
    }

    default <R extends Record> Answer<R> ask(long sid, Call<R> call) {
        try {
            return Answer.of(sid, address(sid), call(sid, call));
        } catch (AdminException e) {
            return Answer.failed(sid, address(sid), e);
        }
    }

    /**
     * Returns an answer for each member.
     *
     * @throws IOException if none has a report for this user
     */
    default <R extends Record> List<Answer<R>> askAll(Call<R> call) throws IOException {
        List<Answer<R>> answers = Survey.askAll(members(), sid -> ask(sid, call));
        if (answers.stream().anyMatch(Answer::isGood)) {
            return answers;
        }
        AdminException first =
                answers.stream()
                        .flatMap(each -> each.failure().stream())
                        .min(Comparator.comparing(each -> !each.isRefusal()))
                        .orElseThrow();
        if (first.kind() == AdminException.Kind.NO_LOGIN) {
            throw first;
        }
        throw new AdminException(
                first.kind(),
                answers.stream().map(Answer::problem).distinct().collect(Collectors.joining("; ")));
    }

    /** Asks the servers that have answered before. The others keep their failures. */
    default <B, R extends Record> List<Answer<R>> askAgain(List<Answer<B>> before, Call<R> call) {
        return Survey.askAll(
                before,
                each ->
                        each.isGood()
                                ? ask(each.sid(), call)
                                : Answer.failed(
                                        each.sid(), each.address(), each.failure().orElseThrow()));
    }

    /** Asks until a report shows a change, or the call fails. It gives up after ten seconds. */
    default <R extends Record> Answer<R> awaitAnswer(
            long sid, Call<R> call, Predicate<R> hasChanged) throws InterruptedException {
        for (int poll = 1; ; poll++) {
            Answer<R> answer = ask(sid, call);
            if (poll == POLLS_MAX || answer.report().map(hasChanged::test).orElse(true)) {
                return answer;
            }
            Thread.sleep(POLL_PAUSE);
        }
    }
}
