package zabra.protocol.quorum;

import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/**
 * A session that a learner heard from since its last ping.
 *
 * @param timeoutMillis the session's timeout; 0 if the session is unanswered
 * @param isUnanswered whether the client got no answer from the learner
 */
public record SessionTouch(long sessionId, int timeoutMillis, boolean isUnanswered) {
    /** The wire has this number in place of the timeout of an unanswered session. */
    private static final int UNANSWERED_ON_WIRE = -1;

    /** A session whose client got an answer. */
    public SessionTouch(long sessionId, int timeoutMillis) {
        this(sessionId, timeoutMillis, false);
    }

    /**
     * A session whose client got no answer. The wire has the timeout -1 for it. Never send it to
     * ZooKeeper, which would use that timeout.
     */
    public static SessionTouch unanswered(long sessionId) {
        return new SessionTouch(sessionId, 0, true);
    }

    static SessionTouch read(JuteReader in) {
        long sessionId = in.readLong();
        int timeoutMillis = in.readInt();
        return timeoutMillis == UNANSWERED_ON_WIRE
                ? unanswered(sessionId)
                : new SessionTouch(sessionId, timeoutMillis);
    }

    void write(JuteWriter out) {
        out.writeLong(sessionId).writeInt(isUnanswered ? UNANSWERED_ON_WIRE : timeoutMillis);
    }
}
