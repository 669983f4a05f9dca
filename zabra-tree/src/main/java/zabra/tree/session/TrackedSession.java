package zabra.tree.session;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** One session: what is asked of it, and its links in the tracker's buckets. */
final class TrackedSession implements SessionTracker.Session {
    static final int IN_NO_BUCKET = -1;
    private static final VarHandle HEARD;

    static {
        try {
            HEARD =
                    MethodHandles.lookup()
                            .findVarHandle(TrackedSession.class, "heardMillis", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final HearingClock clock;
    private final TouchedSessions allTouched;
    private final long id;
    private volatile int timeoutMillis;

    /** In hearing time. Any thread moves it on, through {@link #HEARD}. */
    private long heardMillis;

    private volatile boolean closing;

    /** The connection attached last, kept after its end. */
    private Object owner;

    private int moves;

    /** The server that reported it last; null for none. */
    private SessionReporter reporter;

    /** The one before. The client may be there, if the last report was of an old connection. */
    private SessionReporter otherReporter;

    /**
     * Not derived from {@link #heardMillis}, which may be ahead of the clock after a stall. Only
     * {@link #allTouched} writes it.
     */
    volatile boolean touched;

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
        this.heardMillis = clock.toHearing(nowMillis);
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
        long heard = heardMillis();
        while (now > heard && !HEARD.weakCompareAndSetPlain(this, heard, now)) {
            heard = heardMillis();
        }
    }

    /** Takes back a time, in hearing time, that a stall has put into the future. */
    void limitHeard(long latestMillis) {
        long heard = heardMillis();
        while (heard > latestMillis && !HEARD.weakCompareAndSetPlain(this, heard, latestMillis)) {
            heard = heardMillis();
        }
    }

    @Override
    public boolean isHeardSince(long millis) {
        return heardMillis() >= clock.toHearing(millis);
    }

    @Override
    public boolean takeTouch() {
        return allTouched.take(this);
    }

    @Override
    public void reportedBy(SessionReporter server) {
        setReporter(server);
        touch(server.reportedMillis());
    }

    @SuppressWarnings("ReferenceEquality") // A server is itself.
    private void setReporter(SessionReporter server) {
        if (reporter != null && reporter != server) {
            otherReporter = reporter;
        }
        reporter = server;
    }

    /**
     * A server whose reports have stopped may have answered the client after its last one. The
     * timeout then starts at that report, unless the client had been silent for long.
     */
    void allowForLostReports() {
        long lastMillis = Math.max(lostAfter(reporter), lostAfter(otherReporter));
        if (lastMillis != Long.MIN_VALUE) {
            touch(lastMillis);
        }
        reporter = null;
        otherReporter = null;
    }

    /**
     * The time of that server's last report, or of one that has overtaken it; the least value if
     * neither counts.
     */
    private long lostAfter(SessionReporter server) {
        return server == null
                ? Long.MIN_VALUE
                : Math.max(ifActiveAt(server.reportedMillis()), ifActiveAt(server.newerMillis()));
    }

    private long ifActiveAt(long reportMillis) {
        return reportMillis != Long.MIN_VALUE && isHeardSince(reportMillis - timeoutMillis * 2L / 3)
                ? reportMillis
                : Long.MIN_VALUE;
    }

    /** Makes that connection the owner, if none is known. Returns the owner. */
    Object claim(Object connection) {
        if (owner == null) {
            owner = connection;
        }
        return owner;
    }

    /** In hearing time. */
    long heardMillis() {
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
        setReporter(connection instanceof SessionReporter server ? server : null);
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
