package zabra.server.health;

import java.util.Optional;
import zabra.network.http.HttpAnswer;

/** Whether a voter serves, as another one sees it. */
enum Readiness {
    /** It serves, and nobody told it to stop. */
    READY,
    /** It was asked to stop, and still serves. */
    LEAVING,
    /** It runs without serving: it starts, catches up, or looks for a leader. */
    IDLE,
    /** It stops, or does not answer. */
    AWAY;

    /**
     * @param answer what its page {@code /readyz} says; empty if it does not answer
     */
    static Readiness of(Optional<HttpAnswer> answer) {
        if (answer.isEmpty()) {
            return AWAY;
        }
        if (answer.get().isOk()) {
            return READY;
        }
        return switch (answer.get().text()) {
            case HealthPages.LEAVING -> LEAVING;
            case HealthPages.STOPPING, HealthPages.ENDING -> AWAY;
            default -> IDLE;
        };
    }
}
