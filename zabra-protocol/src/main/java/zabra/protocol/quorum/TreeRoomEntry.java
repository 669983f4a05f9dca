package zabra.protocol.quorum;

import java.util.List;
import java.util.OptionalLong;

/**
 * How a learner tells its leader the room that its watches leave for the tree: as the session 0 in
 * its reply to a ping, with KiB in place of the timeout. No session has that id, so a leader that
 * does not know this entry ignores it.
 */
public final class TreeRoomEntry {
    private static final long SESSION_ID = 0;
    private static final int UNIT_BYTES = 1 << 10;

    private TreeRoomEntry() {}

    public static SessionTouch of(long bytes) {
        return new SessionTouch(SESSION_ID, Math.clamp(bytes / UNIT_BYTES, 0, Integer.MAX_VALUE));
    }

    /** The bytes of the last such entry in a reply. */
    public static OptionalLong find(List<SessionTouch> reply) {
        for (SessionTouch entry : reply.reversed()) {
            if (entry.sessionId() == SESSION_ID) {
                return OptionalLong.of((long) entry.timeoutMillis() * UNIT_BYTES);
            }
        }
        return OptionalLong.empty();
    }
}
