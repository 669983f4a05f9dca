package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ReplicaMessage;
import zabra.tree.session.LongMap;

/** Clients whose sessions are not open yet, and sessions that are being created. */
final class PendingSessions {
    /** Sessions whose createSession is proposed, but not applied yet. */
    private final Map<Long, ReplicaMessage.OpenSession> opening = new LinkedHashMap<>();

    /** The timeouts of these sessions, and of local sessions that are becoming global. */
    private final Map<Long, Integer> creating = new LinkedHashMap<>();

    /** Clients that returned with a session, and wait until the leader says whether it is alive. */
    private final ArrayDeque<ReplicaMessage.OpenSession> revalidating = new ArrayDeque<>();

    /** For each of their sessions, the connection that came last. */
    private final LongMap<ClientHandle> newest = new LongMap<>();

    void open(long sessionId, ReplicaMessage.OpenSession open) {
        opening.put(sessionId, open);
    }

    boolean isOpening(long sessionId) {
        return opening.containsKey(sessionId);
    }

    /** A createSession was asked for. */
    void creating(long sessionId, int timeoutMillis) {
        creating.put(sessionId, timeoutMillis);
    }

    boolean isCreating(long sessionId) {
        return creating.containsKey(sessionId);
    }

    /**
     * The sessions whose createSession was asked for and is not applied yet, with their timeouts.
     */
    Map<Long, Integer> creating() {
        return new LinkedHashMap<>(creating);
    }

    /** The createSession was applied. Returns the client that waits for it, or null. */
    ReplicaMessage.OpenSession created(long sessionId) {
        creating.remove(sessionId);
        return opening.remove(sessionId);
    }

    /** The leader cannot tell two connections of one server apart, so an older one is closed. */
    void revalidate(ReplicaMessage.OpenSession open) {
        revalidating.add(open);
        ClientHandle older = newest.get(open.sessionId());
        if (older != null) {
            older.abort();
        }
        newest.put(open.sessionId(), open.connection());
    }

    /** The leader has answered for this session. Returns the client that asked. */
    ReplicaMessage.OpenSession revalidated(long sessionId) {
        ReplicaMessage.OpenSession open = revalidating.poll();
        if (open == null || open.sessionId() != sessionId) {
            throw new IllegalStateException(
                    "the leader answers for session 0x"
                            + Long.toHexString(sessionId)
                            + ", asked was "
                            + open);
        }
        if (newest.get(sessionId) == open.connection()) {
            newest.remove(sessionId);
        }
        return open;
    }

    /** Removes and returns the clients that wait for the leader's answer. They must ask again. */
    List<ReplicaMessage.OpenSession> takeRevalidating() {
        List<ReplicaMessage.OpenSession> taken = List.copyOf(revalidating);
        revalidating.clear();
        newest.clear();
        return taken;
    }

    /** Removes and returns all clients. */
    List<ReplicaMessage.OpenSession> takeAll() {
        List<ReplicaMessage.OpenSession> taken = new ArrayList<>(opening.values());
        taken.addAll(takeRevalidating());
        opening.clear();
        creating.clear();
        return taken;
    }
}
