package zabra.server.views.health;

import zabra.admin.survey.MemberStatus;
import zabra.network.http.HttpAnswer;
import zabra.protocol.WordAnswer;

/** Whether a voter serves, as another one sees it. */
public enum Readiness {
    /** It serves, and nobody told it to stop. */
    READY,
    /** It was asked to stop, and still serves. */
    LEAVING,
    /** It runs without serving: it starts, catches up, or looks for a leader. */
    IDLE,
    /** It stops, or does not answer. */
    AWAY;

    /**
     * @param answer what its page {@code /readyz} says
     */
    static Readiness of(HttpAnswer answer) {
        if (answer.isOk()) {
            return READY;
        }
        return switch (answer.text()) {
            case HealthPages.LEAVING -> LEAVING;
            case HealthPages.STOPPING, HealthPages.ENDING -> AWAY;
            default -> IDLE;
        };
    }

    /**
     * @param answer what it says to {@code srvr}; empty if it has closed the connection
     */
    static Readiness ofSrvr(String answer) {
        MemberStatus.Mode mode = MemberStatus.Mode.of(new WordAnswer(answer).mode());
        if (mode == MemberStatus.Mode.LEADING || mode == MemberStatus.Mode.FOLLOWING) {
            return READY;
        }
        return answer.isEmpty() ? AWAY : IDLE;
    }
}
