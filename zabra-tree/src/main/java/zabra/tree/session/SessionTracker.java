package zabra.tree.session;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import zabra.protocol.ErrorCode;
import zabra.tree.prepare.SessionCheck;

/**
 * Which sessions live, where they are attached, and when they expire.
 *
 * <p>Replica thread only, but for {@link Session#touch} and {@link Session#extend}. Callers give
 * monotonic milliseconds, from any origin. Deadlines use hearing time, and allowances use worked
 * time. The name of each field says which clock it uses.
 *
 * <p><b>Deadlines.</b> A session last heard of at t expires at {@code floor((t + timeout) / tick) *
 * tick + tick}: between its timeout and one tick more. Sessions lie in buckets, one per tick. A
 * touch only notes the time; when a session's bucket comes due, it moves on to the bucket of its
 * deadline as it is then. So a touch is one comparison, and a tick costs what lies in one bucket,
 * whatever the number of sessions. Only the first tick after a stall visits all sessions.
 *
 * <p><b>The allowance.</b> A touch follows an answer to the client. Every other renewal is an
 * extension. Extensions keep a session beyond its deadline only for its allowance: one more timeout
 * of the time that {@link #countWork} has counted. Only a touch refills the allowance, so an event
 * that recurs cannot keep a session for good.
 *
 * <p><b>Stalls.</b> While this process stands still (stopped, paused, swapped out) it cannot hear
 * its sessions, so that time must not count against them. All deadlines are kept in hearing time
 * ({@link HearingClock}), which {@link #expire} moves on by at most one tick per call; in a call
 * that comes more than two ticks after the one before it does not move at all, so that what waits
 * in the sockets is read before anybody is expired. (Where each call comes that late, every one but
 * the first moves it by a tick, so that the silent still end.) It falls to the caller to call at
 * least once per tick. A session that expires right after a stall was therefore silent, while we
 * listened, for its timeout less one tick; clients speak every third of it.
 */
public final class SessionTracker implements SessionCheck {
    /**
     * The number of buckets. A session that expires later is put into the last one, and is moved
     * again when that one is due.
     */
    private static final int BUCKETS = 256;

    private final int tickMillis;
    private final LongMap<TrackedSession> sessions = new LongMap<>();

    /** Lists by {@code due tick mod BUCKETS}. */
    private final TrackedSession[] buckets = new TrackedSession[BUCKETS];

    /** All buckets up to this tick are empty. */
    private long emptyHearingTick;

    private final HearingClock clock;
    private final TouchedSessions touched = new TouchedSessions();

    /** No session counts as heard of before this time. */
    private long floorHearingMillis = Long.MIN_VALUE;

    /** The sum of the time in which clients could get answers. */
    private long workedMillis;

    private long countedMonotonicMillis;

    /** The most that one call of {@link #countWork} has been allowed to count. */
    private long workStepMillis;

    /**
     * @param tickMillis the bucket width
     */
    public SessionTracker(int tickMillis) {
        if (tickMillis <= 0) {
            throw new IllegalArgumentException("tick of " + tickMillis + " ms");
        }
        this.tickMillis = tickMillis;
        this.clock = new HearingClock(tickMillis);
    }

    /** One live session. */
    public interface Session {
        long id();

        /** As negotiated at the last attach. */
        int timeoutMillis();

        /**
         * Its client gets an answer at {@code nowMillis} (monotonic). Any thread; never moves the
         * deadline back.
         */
        void touch(long nowMillis);

        /**
         * Its client may be alive, but gets no answer. The session lives for a timeout from {@code
         * nowMillis}, unless its allowance ends sooner. Any thread.
         */
        void extend(long nowMillis);

        /** Whether it was touched at {@code millis} (monotonic) or later. Any thread. */
        boolean isHeardSince(long millis);

        /** Whether it was touched since the last call. */
        boolean takeTouch();

        /** It is in the report that has just come from that server. */
        void reportedBy(SessionReporter server);

        /** Whether it was handed out as expired or is being closed. Any thread. */
        boolean isClosing();

        void setClosing();

        /** The moves to another connection that this server has counted. The count may wrap. */
        int moves();

        void countMove();
    }

    /** Adds a session (or finds it), with a full fresh timeout from {@code nowMillis}. */
    public Session add(long sessionId, int timeoutMillis, long nowMillis) {
        start(nowMillis);
        TrackedSession session = sessions.get(sessionId);
        if (session == null) {
            session = new TrackedSession(sessionId, timeoutMillis, clock, touched, nowMillis);
            sessions.put(sessionId, session);
            touched.add(session);
            schedule(session);
        } else {
            session.touch(nowMillis);
        }
        return session;
    }

    /** The session, or null where it is unknown. */
    public Session get(long sessionId) {
        return sessions.get(sessionId);
    }

    /**
     * Attaches a session to a connection with a newly negotiated timeout. A connection it was
     * attached to before can no longer write ({@link #check}).
     *
     * @throws IllegalStateException where the session is unknown
     */
    public void attach(long sessionId, Object attachment, int timeoutMillis, long nowMillis) {
        TrackedSession session = sessions.get(sessionId);
        if (session == null) {
            throw new IllegalStateException("attach of unknown session " + sessionId);
        }
        session.attach(attachment, timeoutMillis);
        session.touch(nowMillis);
        // A shorter timeout may be due before the bucket it lies in.
        if (session.bucket != TrackedSession.IN_NO_BUCKET) {
            unschedule(session);
            schedule(session);
        }
    }

    /**
     * Gives a known session this timeout, and no owner. The first connection that uses it becomes
     * its owner.
     */
    public void disown(long sessionId, int timeoutMillis, long nowMillis) {
        attach(sessionId, null, timeoutMillis, nowMillis);
    }

    /** The session is closed: forget it. */
    public void remove(long sessionId) {
        TrackedSession session = sessions.remove(sessionId);
        if (session == null) {
            return;
        }
        touched.remove(session);
        if (session.bucket != TrackedSession.IN_NO_BUCKET) {
            unschedule(session);
        }
    }

    /**
     * As {@link SessionCheck} asks. A connection that was closed still counts as the session's own
     * until another is attached, so that what it had sent is done, and one that was replaced stays
     * shut out.
     */
    @Override
    @SuppressWarnings("ReferenceEquality") // A connection is itself.
    public ErrorCode check(long sessionId, Object attachment) {
        if (attachment == null) {
            return ErrorCode.OK;
        }
        TrackedSession session = sessions.get(sessionId);
        if (session == null || session.isClosing()) {
            return ErrorCode.SESSIONEXPIRED;
        }
        return session.claim(attachment) == attachment ? ErrorCode.OK : ErrorCode.SESSIONMOVED;
    }

    @Override
    public void setClosing(long sessionId) {
        TrackedSession session = sessions.get(sessionId);
        if (session != null) {
            session.setClosing();
        }
    }

    /**
     * Takes the time since the last call from the allowances that are in use.
     *
     * @param millisMax the most that counts; 0 if no client could get an answer in that time
     */
    public void countWork(long nowMillis, long millisMax) {
        workedMillis += Math.clamp(nowMillis - countedMonotonicMillis, 0, millisMax);
        countedMonotonicMillis = nowMillis;
        workStepMillis = Math.max(workStepMillis, millisMax);
    }

    /**
     * Hands every session whose deadline has passed at {@code nowMillis} to {@code expired}, once,
     * already marked as closing; one that was closing before is not handed out. See the class for
     * calls that come late. {@code expired} may call back.
     */
    public void expire(long nowMillis, LongConsumer expired) {
        start(nowMillis);
        boolean stalled = clock.advance(nowMillis);
        long tick = tickOf(clock.toHearing(nowMillis));
        while (emptyHearingTick < tick) {
            emptyHearingTick++;
            expireBucket(nowMillis, expired);
        }
        if (stalled) {
            // A touch between the stall and this call got a time in the future. Correct that time
            // now, because the session's bucket may be due a whole timeout later.
            sessions.forEach(session -> session.limitHeard(latestHeardMillis()));
        }
    }

    private void expireBucket(long nowMillis, LongConsumer expired) {
        int index = index(emptyHearingTick);
        TrackedSession head = buckets[index];
        while (head != null) {
            unschedule(head);
            if (!head.isClosing()) {
                head.limitHeard(latestHeardMillis());
                if (dueTick(head) <= emptyHearingTick) {
                    head.allowForLostReports();
                }
                // Reads the deadline once, because a lane may move the deadline at any time.
                long dueTick = dueTick(head);
                if (dueTick <= emptyHearingTick && extendedTick(head) > emptyHearingTick) {
                    beginAllowance(head, dueTick, nowMillis);
                }
                if (dueTick(head) > emptyHearingTick || isExtended(head)) {
                    schedule(head);
                } else {
                    head.setClosing();
                    expired.accept(head.id());
                }
            }
            head = buckets[index];
        }
    }

    private void beginAllowance(TrackedSession session, long dueTick, long nowMillis) {
        // The next count includes time before now, which a new allowance must not pay for.
        long uncountedMillis = Math.clamp(nowMillis - countedMonotonicMillis, 0, workStepMillis);
        session.beginAllowance(dueTick, workedMillis + uncountedMillis);
    }

    /** Whether an extension keeps a session that is due. Such a session is checked at each tick. */
    private boolean isExtended(TrackedSession session) {
        return extendedTick(session) > emptyHearingTick
                && workedMillis < session.allowanceEndWorkedMillis();
    }

    /**
     * This server took charge of all sessions now: each has a full fresh timeout, and none is
     * closing.
     */
    public void restart(long nowMillis) {
        start(nowMillis);
        clock.skipTo(nowMillis);
        floorHearingMillis = clock.toHearing(nowMillis);
        emptyHearingTick = tickOf(floorHearingMillis);
        Arrays.fill(buckets, null);
        sessions.forEach(session -> {
            session.setOpen();
            session.previous = null;
            session.next = null;
            schedule(session);
        });
    }

    /**
     * This server does not lead any more. The next leader may drop a closeSession that this server
     * has proposed, so no session counts as closing.
     */
    public void reopenAll() {
        sessions.forEach(TrackedSession::setOpen);
    }

    /**
     * Does {@link Session#takeTouch} for all sessions, and returns the ids of the touched ones.
     * Idle sessions cost no time.
     */
    public long[] takeTouched() {
        return touched.takeAll();
    }

    /** Returns the ids of the sessions that were extended since the last call. */
    public long[] takeExtended() {
        return touched.takeExtended();
    }

    public int count() {
        return sessions.size();
    }

    /** All sessions, in the order they were added. The visitor must not call back. */
    public void forEach(Consumer<Session> visitor) {
        sessions.forEach(visitor);
    }

    /**
     * The deadlines, soonest first, in the caller's time as if no further stall came, and which
     * sessions that are not closing expire at each, in ascending order.
     */
    public SortedMap<Long, long[]> deadlines() {
        SortedMap<Long, LongStream.Builder> due = new TreeMap<>();
        sessions.forEach(session -> {
            if (!session.isClosing()) {
                long tick = Math.max(dueTick(session), extendedTick(session));
                long deadline = clock.toCaller(tick * tickMillis);
                due.computeIfAbsent(deadline, _ -> LongStream.builder()).add(session.id());
            }
        });
        SortedMap<Long, long[]> deadlines = new TreeMap<>();
        due.forEach((deadline, ids) -> deadlines.put(deadline, ids.build().sorted().toArray()));
        return deadlines;
    }

    private void start(long nowMillis) {
        if (clock.start(nowMillis)) {
            emptyHearingTick = tickOf(nowMillis);
        }
    }

    /** The tick, in hearing time, at which the session expires if it stays silent. */
    private long dueTick(TrackedSession session) {
        long heard = Math.max(floorHearingMillis, session.heardHearingMillis());
        return tickOf(heard + session.timeoutMillis()) + 1;
    }

    /** The tick, in hearing time, at which the last extension of the session ends. */
    private long extendedTick(TrackedSession session) {
        return tickOf(session.extendedHearingMillis() + session.timeoutMillis()) + 1;
    }

    /**
     * The most that the hearing time can be after the next {@link #expire}. A session that is heard
     * before a stall is noticed gets a later time, and would outlive its client by the whole stall.
     */
    private long latestHeardMillis() {
        return (emptyHearingTick + 2) * tickMillis;
    }

    private long tickOf(long millis) {
        return Math.floorDiv(millis, (long) tickMillis);
    }

    private static int index(long tick) {
        return (int) (tick & (BUCKETS - 1));
    }

    private void schedule(TrackedSession session) {
        long latest =
                Math.min(
                        tickOf(latestHeardMillis() + session.timeoutMillis()) + 1,
                        emptyHearingTick + BUCKETS - 1);
        long due = Math.max(emptyHearingTick + 1, Math.min(dueTick(session), latest));
        session.bucket = index(due);
        TrackedSession head = buckets[session.bucket];
        session.next = head;
        if (head != null) {
            head.previous = session;
        }
        buckets[session.bucket] = session;
    }

    private void unschedule(TrackedSession session) {
        if (session.previous == null) {
            buckets[session.bucket] = session.next;
        } else {
            session.previous.next = session.next;
        }
        if (session.next != null) {
            session.next.previous = session.previous;
        }
        session.previous = null;
        session.next = null;
        session.bucket = TrackedSession.IN_NO_BUCKET;
    }
}
