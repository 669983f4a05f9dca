package zabra.tree.session;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;

/** One session: what is asked of it, and its links in the tracker's buckets. */
final class TrackedSession implements SessionTracker.Session {
    static final int IN_NO_BUCKET = -1;
    private static final VarHandle HEARD;
    private static final VarHandle EXTENDED;

    static {
        try {
            HEARD =
                    MethodHandles.lookup()
                            .findVarHandle(TrackedSession.class, "heardHearingMillis", long.class);
            EXTENDED =
                    MethodHandles.lookup()
                            .findVarHandle(
                                    TrackedSession.class, "extendedHearingMillis", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final HearingClock clock;
    private final TouchedSessions allTouched;
    private final long id;
    private volatile int timeoutMillis;

    /** The last touch. Any thread moves it on, through {@link #HEARD}. */
    private long heardHearingMillis;

    /** The last extension. Any thread moves it on, by {@link #EXTENDED}. */
    private long extendedHearingMillis = Long.MIN_VALUE;

    /** The deadline for which the running allowance began. A touch makes a new deadline. */
    private long overdueHearingTick = Long.MIN_VALUE;

    /** The tracker's worked time when that deadline passed. */
    private long overdueWorkedMillis;

    private volatile boolean closing;

    /** The connection attached last, kept after its end. */
    private Object owner;

    private int moves;

    /**
     * The servers that have reported it lately. The client may be at any of them, because the last
     * report may be a late one about an old connection.
     */
    private List<SessionReporter> reporters = List.of();

    /**
     * Not derived from {@link #heardHearingMillis}, which may be ahead of the clock after a stall.
     * Only {@link #allTouched} writes it.
     */
    volatile boolean touched;

    /** Whether the tracker has forgotten it. Only under the lock of {@link #allTouched}. */
    boolean removed;

    /** Replica thread only, as the two links. */
    int bucket = IN_NO_BUCKET;

    TrackedSession previous;
    TrackedSession next;

    TrackedSession(
            long id,
            int timeoutMillis,
            HearingClock clock,
            TouchedSessions allTouched,
            long nowMillis) {
        this.allTouched = allTouched;
        this.id = id;
        this.timeoutMillis = timeoutMillis;
        this.clock = clock;
        this.heardHearingMillis = clock.toHearing(nowMillis);
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public int timeoutMillis() {
        return timeoutMillis;
    }

    @Override
    public void touch(long nowMillis) {
        if (!touched) {
            allTouched.add(this);
        }

        // A stall not yet noticed by the clock makes this too late, until limitHeard.
        long now = clock.toHearing(nowMillis);
        long heard = heardHearingMillis();
        while (now > heard && !HEARD.weakCompareAndSetPlain(this, heard, now)) {
            heard = heardHearingMillis();
        }
    }

    @Override
    public void extend(long nowMillis) {
        long now = clock.toHearing(nowMillis);
        long last = extendedHearingMillis();
        while (now > last && !EXTENDED.weakCompareAndSetPlain(this, last, now)) {
            last = extendedHearingMillis();
        }
        allTouched.addExtended(this);
    }

    long extendedHearingMillis() {
        return (long) EXTENDED.getOpaque(this);
    }

    /** Begins a full allowance. Does nothing if this deadline already has one. */
    void beginAllowance(long dueTick, long workedMillis) {
        if (overdueHearingTick != dueTick) {
            overdueHearingTick = dueTick;
            overdueWorkedMillis = workedMillis;
        }
    }

    /** The worked time at which the last allowance ends. */
    long allowanceEndWorkedMillis() {
        return overdueWorkedMillis + timeoutMillis;
    }

    /** Takes back the times, in hearing time, that a stall has put into the future. */
    void limitHeard(long latestMillis) {
        long last = extendedHearingMillis();
        while (last > latestMillis && !EXTENDED.weakCompareAndSetPlain(this, last, latestMillis)) {
            last = extendedHearingMillis();
        }
        long heard = heardHearingMillis();
        while (heard > latestMillis && !HEARD.weakCompareAndSetPlain(this, heard, latestMillis)) {
            heard = heardHearingMillis();
        }
    }

    @Override
    public boolean isHeardSince(long millis) {
        return heardHearingMillis() >= clock.toHearing(millis);
    }

    @Override
    public boolean takeTouch() {
        return allTouched.take(this);
    }

    @Override
    public void reportedBy(SessionReporter server) {
        addReporter(server);
        touch(server.arrivedMillis());
    }

    private void addReporter(SessionReporter server) {
        if (reporters.contains(server)) {
            return;
        }
        List<SessionReporter> next = new ArrayList<>(reporters);
        // A server that has not reported for a timeout has no lease, so it cannot extend the
        // session.
        next.removeIf(each ->
                clock.toHearing(each.arrivedMillis()) < heardHearingMillis() - timeoutMillis);
        next.add(server);
        reporters = List.copyOf(next);
    }

    /**
     * A server whose reports have stopped may have answered the client after its last one. So the
     * session is extended from the arrival of that report, unless the client had been silent for
     * long when the leader asked for it. The allowance is still full, so it covers that timeout.
     */
    void allowForLostReports() {
        long lastMillis = Long.MIN_VALUE;
        for (SessionReporter server : reporters) {
            if (isHeardSince(server.askedMillis() - timeoutMillis * 2L / 3)) {
                lastMillis = Math.max(lastMillis, server.arrivedMillis());
            }
        }
        if (lastMillis != Long.MIN_VALUE) {
            extend(lastMillis);
        }
        reporters = List.of();
    }

    /** Makes that connection the owner, if none is known. Returns the owner. */
    Object claim(Object connection) {
        if (owner == null) {
            owner = connection;
        }
        return owner;
    }

    long heardHearingMillis() {
        return (long) HEARD.getOpaque(this);
    }

    @Override
    public boolean isClosing() {
        return closing;
    }

    @Override
    public void setClosing() {
        closing = true;
    }

    void setOpen() {
        closing = false;
    }

    void attach(Object connection, int negotiatedMillis) {
        owner = connection;
        timeoutMillis = negotiatedMillis;
        if (connection instanceof SessionReporter server) {
            addReporter(server);
        }
    }

    @Override
    public int moves() {
        return moves;
    }

    @Override
    public void countMove() {
        moves++;
    }
}
