package zabra.peer.exchange;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The sessions whose watches this server could not restore at their last return. The next return of
 * such a client renews its session only after its watches. So a session ends if no server has room
 * for its watches, and its locks pass on. Thread-safe.
 */
public final class UnrestoredSessions {
    /** Sessions that have ended stay in the set until newer ones replace them. */
    private static final int SESSIONS_MAX = 4_096;

    private final SequencedSet<Long> sessions = new LinkedHashSet<>();

    public synchronized void add(long sessionId) {
        sessions.addLast(sessionId);
        if (sessions.size() > SESSIONS_MAX) {
            sessions.removeFirst();
        }
    }

    public synchronized boolean contains(long sessionId) {
        return sessions.contains(sessionId);
    }

    public synchronized void remove(long sessionId) {
        sessions.remove(sessionId);
    }
}
