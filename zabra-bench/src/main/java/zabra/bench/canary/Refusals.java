package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;

/** Words the requests that a server refuses. A refusal ends the run, or becomes a gap. */
final class Refusals {
    /** If a server refuses the first write in this way, a longer run would not help. */
    private static final List<ErrorCode> LASTING =
            List.of(
                    ErrorCode.NOAUTH,
                    ErrorCode.NONODE,
                    ErrorCode.QUOTAEXCEEDED,
                    ErrorCode.NOCHILDRENFOREPHEMERALS,
                    ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);

    private final String znode;
    private final Observations seen;
    private final Consumer<String> fail;

    /**
     * A read that was refused before the first write. It is reported after that write, so that a
     * run with a wrong login stores no gap.
     */
    private @Nullable Answer refusedLook;

    /**
     * @param fail ends the run with this reason
     */
    Refusals(String znode, Observations seen, Consumer<String> fail) {
        this.znode = znode;
        this.seen = seen;
        this.fail = fail;
    }

    void onAnswers(Checker.Round round, List<Answer> answers) {
        Optional<Answer> refusal = Checker.refusal(round, answers);
        if (!seen.hasWritten() && Checker.hasPassedBarrier(answers)) {
            refusedLook = refusal.orElse(refusedLook);
        } else {
            refusal.ifPresent(this::report);
        }
        if (seen.hasWritten() && refusedLook != null) {
            report(refusedLook);
            refusedLook = null;
        }
    }

    /** After the first write, a refused login is only an outage of its place. */
    void onRefusedLogin(String reason) {
        if (!seen.hasWritten()) {
            fail.accept(reason + ". Check the user and the password of the canary's login");
        }
    }

    private void report(Answer answer) {
        boolean hasOwnPath = answer.action() == Action.CREATE || answer.action() == Action.SIBLINGS;
        String message =
                "%s refuses %s of %s: %s"
                        .formatted(
                                answer.origin().address(),
                                answer.action().request,
                                hasOwnPath ? answer.probe().path() : znode,
                                answer.code());
        if (!seen.hasWritten() && LASTING.contains(answer.code())) {
            fail.accept(message + advice(answer.code()));
        } else {
            seen.report(seen.notice(Gap.REFUSED, message + "."));
        }
    }

    private static String advice(ErrorCode code) {
        return switch (code) {
            case NOAUTH ->
                    ". Give the canary's login all permissions there, or choose another path";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                    ". The server requires a login: docs/logins.md#users-with-passwords";
            default -> "";
        };
    }
}
