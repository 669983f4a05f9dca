package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.OpenStep;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.port.PeerEvents;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteWriter;
import zabra.tree.session.LongMap;
import zabra.tree.session.SessionPassword;

/** The clients that wait for their ConnectResponse, and the writing of it. Replica thread only. */
final class PendingSessions {
    /** Anybody can ask for an unknown session, and nothing is confirmed while the disks hang. */
    private static final int REFUSING_MAX = 1_000;

    /** A client that must log in, and waits until this learner has applied that transaction. */
    private static final class CatchingUp {
        final ReplicaMessage.OpenSession open;
        long zxid = ClientHandle.NOT_YET;

        CatchingUp(ReplicaMessage.OpenSession open) {
            this.open = open;
        }
    }

    /** Sessions whose createSession is proposed, but not applied yet. */
    private final Map<Long, ReplicaMessage.OpenSession> opening = new LinkedHashMap<>();

    /** The timeouts of these sessions, and of local sessions that are becoming global. */
    private final Map<Long, Integer> creating = new LinkedHashMap<>();

    /** Clients that returned with a session, and wait until the leader says whether it is alive. */
    private final ArrayDeque<ReplicaMessage.OpenSession> revalidating = new ArrayDeque<>();

    /** For each of their sessions, the connection that came last. */
    private final LongMap<ClientHandle> newest = new LongMap<>();

    /** Clients that have returned, and are answered when their moves are applied. */
    private final LongMap<ReplicaMessage.OpenSession> moving = new LongMap<>();

    /** Clients whose sessions the leader does not know. They wait for a quorum to confirm it. */
    private final Set<ReplicaMessage.OpenSession> refusing = new LinkedHashSet<>();

    /** In the order of their syncs. They wait as long as the link needs, or until it ends. */
    private final ArrayDeque<CatchingUp> catchingUp = new ArrayDeque<>();

    private final PeerEvents events;

    PendingSessions(PeerEvents events) {
        this.events = events;
    }

    /** The client is answered when its session is created. */
    void awaitCreation(long sessionId, ReplicaMessage.OpenSession open) {
        opening.put(sessionId, open);
    }

    /** The client is answered when the move of its session is applied. */
    void awaitMove(ReplicaMessage.OpenSession open) {
        moving.put(open.sessionId(), open);
    }

    /** The client waits for a sync. Returns what takes the answer to that sync. */
    LongConsumer awaitCatchUp(ReplicaMessage.OpenSession open) {
        CatchingUp client = new CatchingUp(open);
        catchingUp.add(client);
        return zxid -> client.zxid = zxid;
    }

    /** Removes the clients whose syncs are applied, and passes each on. */
    void takeCaughtUp(long applied, Consumer<ReplicaMessage.OpenSession> next) {
        while (!catchingUp.isEmpty() && catchingUp.getFirst().zxid <= applied) {
            next.accept(catchingUp.removeFirst().open);
        }
    }

    boolean isOpening(long sessionId) {
        return opening.containsKey(sessionId);
    }

    /** Visits the connected clients that wait for the leader, and may get their sessions. */
    void forEachWaiting(BiConsumer<Long, ReplicaMessage.OpenSession> visitor) {
        BiConsumer<Long, ReplicaMessage.OpenSession> ifConnected =
                (sessionId, open) -> {
                    if (!open.connection().isGone() && !open.connection().isAborted()) {
                        visitor.accept(sessionId, open);
                    }
                };
        opening.forEach(ifConnected);
        revalidating.forEach(open -> ifConnected.accept(open.sessionId(), open));
        catchingUp.forEach(client -> ifConnected.accept(client.open.sessionId(), client.open));
        moving.forEach(open -> ifConnected.accept(open.sessionId(), open));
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

    /** A createSession was applied. Answers the client that waits for it. */
    void applied(long sessionId, long zxid) {
        creating.remove(sessionId);
        ReplicaMessage.OpenSession created = opening.remove(sessionId);
        if (created != null) {
            answer(created, sessionId, false);
        }
        ReplicaMessage.OpenSession moved = moving.get(sessionId);
        if (moved != null && moved.connection().ownerSince() <= zxid) {
            moving.remove(sessionId);
            if (!moved.connection().isAborted()) {
                answerMoved(moved);
            }
        }
    }

    void closed(long sessionId) {
        moving.remove(sessionId);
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

    /** The client waits for {@link #refusalConfirmed}. Returns false if too many wait. */
    boolean awaitRefusal(ReplicaMessage.OpenSession open) {
        return refusing.size() < REFUSING_MAX && refusing.add(open);
    }

    /** Refuses the client, if it still waits for that. */
    void refusalConfirmed(ReplicaMessage.OpenSession open, String why) {
        if (refusing.remove(open)) {
            refuse(open, why);
        }
    }

    /** Removes and returns the clients that wait for the leader's answer. They must ask again. */
    List<ReplicaMessage.OpenSession> takeRevalidating() {
        List<ReplicaMessage.OpenSession> taken = new ArrayList<>(refusing);
        taken.addAll(revalidating);
        catchingUp.forEach(client -> taken.add(client.open));
        catchingUp.clear();
        refusing.clear();
        revalidating.clear();
        newest.clear();
        return taken;
    }

    /**
     * Only for {@link Sessions#disconnectAll}, which also closes the connections that are moving.
     */
    void disconnectAll() {
        opening.values().forEach(open -> open.connection().abort());
        takeRevalidating().forEach(open -> open.connection().abort());
        opening.clear();
        creating.clear();
        moving.clear();
    }

    /**
     * Gives a returning client its session. After a login the client already has its
     * ConnectResponse. If it has left for a newer connection, its requests must not be executed.
     */
    void answerMoved(ReplicaMessage.OpenSession open) {
        ClientHandle connection = open.connection();
        if (connection.isOvertaken(connection.session(), 1)) {
            connection.abort();
        } else {
            answer(open, open.sessionId(), false);
        }
    }

    /** Gives the client its session. */
    void answer(ReplicaMessage.OpenSession open, long sessionId, boolean readOnly) {
        if (open.step() != OpenStep.AFTER_LOGIN) {
            events.sessionOpened(sessionId, open.timeoutMillis());
            write(
                    open,
                    new ConnectResponse(
                            0,
                            open.timeoutMillis(),
                            sessionId,
                            SessionPassword.of(sessionId),
                            open.hasReadOnly(),
                            readOnly));
        }
        open.connection().batch().mark(open.connection(), OutputBatch.Kind.OPENED);
    }

    /** Tells the client that its session has expired. */
    void refuse(ReplicaMessage.OpenSession open, String why) {
        events.sessionRefused(open.sessionId(), why);
        if (open.step() == OpenStep.AFTER_LOGIN) {
            // The client has its ConnectResponse. It gets the refusal when it connects again.
            open.connection().abort();
            return;
        }
        write(open, ConnectResponse.refused(open.hasReadOnly()));
        open.connection().batch().mark(open.connection(), OutputBatch.Kind.CLOSE);
    }

    private static void write(ReplicaMessage.OpenSession open, ConnectResponse response) {
        JuteWriter out = open.connection().batch().frames;
        int frame = out.beginFrame();
        response.write(out);
        out.endFrame(frame);
    }
}
