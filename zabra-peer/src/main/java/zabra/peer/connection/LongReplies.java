package zabra.peer.connection;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One lane's part of the {@link LongReplyQueue}. It pauses the connections whose reads wait, and
 * measures the long replies that are under way. Lane thread only.
 */
final class LongReplies {
    /** The pause between two measurements. */
    private static final int PAUSE_MILLIS = 5;

    /** With a longer pause, no reply would seem fast. Case: a thousand busy readers. */
    private static final int PAUSE_MILLIS_MAX = 30;

    /** So many measurements add a millisecond to the pause, because each is a system call. */
    private static final int MEASUREMENTS_PER_MILLI = 8;

    /** A connection is busy if it has had a reply within this time. */
    private static final int BUSY_MILLIS = 20;

    /** The long replies of one connection. */
    final class Ticket {
        private final ClientConnection connection;
        private final ReplyPace pace = new ReplyPace();

        /** Null unless the connection waits. */
        private LongReplyQueue.Entry entry;

        /** Whether the next request has taken its room. */
        private boolean admitted;

        private long repliedMillis = Long.MIN_VALUE / 2;

        Ticket(ClientConnection connection) {
            this.connection = connection;
        }

        /** Whether a read may run before its length is known. That saves a search in the tree. */
        boolean mayRunUnsized() {
            return lane.nowMillis() - repliedMillis < BUSY_MILLIS
                    && queue.hasRoom(pace.roomBytes());
        }

        /** Whether a read with such a reply may run now. Otherwise the connection pauses. */
        boolean admit(long bytes) {
            if (admitted || !isPaced(bytes) || pace.isFastFor(bytes)) {
                return true;
            }
            Runnable onTurn = () -> guarded(() -> endWait(bytes));
            var read =
                    new LongReplyQueue.Entry(
                            bytes, timeoutMillis(), () -> scheduler.mailbox().execute(onTurn));
            // Output alone does not end the silence, because a frozen client gets output, too.
            long since = Math.min(connection.output.sentMillis(), connection.pings.cameMillis());
            if (queue.enter(read, pace.roomBytes(), since)) {
                beginAdmitted(bytes);
                return true;
            }
            entry = read;
            connection.waits.begin(WaitReason.LONG_REPLIES);
            connection.flow().pauseForLong();
            return false;
        }

        private boolean isPaced(long bytes) {
            return queue.isLong(bytes) && connection.session() != null && !connection.isLocal();
        }

        private int timeoutMillis() {
            return connection.session().timeoutMillis();
        }

        /** The client gets a ping reply. */
        void pinged() {
            if (entry != null) {
                queue.setSilentSince(entry, lane.nowMillis());
            }
        }

        private void endWait(long bytes) {
            entry = null;
            connection.waits.end(WaitReason.LONG_REPLIES);
            connection.resumeSoon();
            beginAdmitted(bytes);
        }

        private void beginAdmitted(long bytes) {
            // From now on the pace counts what the queue has taken for this reply.
            change.roomBytes += bytes;
            change.underWay--;
            admitted = true;
            begin(bytes);
        }

        /** A request was answered or passed on. */
        void replied(long bytes) {
            repliedMillis = lane.nowMillis();
            if (!admitted && isPaced(bytes)) {
                begin(bytes);
            }
            admitted = false;
        }

        private void begin(long bytes) {
            if (connection.isOpen()) {
                update(() -> pace.begin(bytes, connection.output, lane.nowMillis()));
            }
            publish();
        }

        private void measure() {
            long now = lane.nowMillis();
            boolean moreToCome = admitted || connection.flow().inFlight() > 0;
            update(
                    pace.ageMillis(now) > timeoutMillis()
                            ? pace::end
                            : () -> pace.measure(connection.output, moreToCome, change.signs, now));
        }

        /** Leaves the queue and gives the room back, because the connection ends. */
        void release() {
            if (entry != null) {
                queue.remove(entry, true);
            } else if (pace.isUnderWay() && queue.size() > 0) {
                queue.crowds().countUnfinished();
            }
            update(pace::end);
            publish();
        }

        /** Runs a step of the pace, and notes its effect for the queue. */
        private void update(Runnable step) {
            count(-1);
            try {
                step.run();
            } finally {
                count(1);
                if (pace.isOver()) {
                    measured.remove(this);
                } else {
                    measured.add(this);
                }
            }
        }

        private void count(int sign) {
            change.roomBytes += sign * pace.roomBytes();
            change.underWay += pace.isUnderWay() ? sign : 0;
            change.measured += pace.isOver() ? 0 : sign;
        }

        /** An error in the task closes only this connection. */
        private void guarded(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                connection.fail(e);
            }
        }
    }

    private final Lane scheduler;
    private final LaneState lane;
    private final LongReplyQueue queue;
    private final Set<Ticket> measured = new LinkedHashSet<>();
    private LongReplyQueue.Change change = new LongReplyQueue.Change();
    private boolean measuresLater;

    LongReplies(Lane scheduler) {
        this.scheduler = scheduler;
        this.lane = scheduler.state;
        this.queue = scheduler.context.longReplies();
    }

    /** Most replies of a busy reader change nothing, and so need no lock. */
    private void publish() {
        if (change.roomBytes != 0 || change.underWay != 0 || change.measured != 0) {
            apply();
        }
    }

    /** A read waits only while some lane measures, so the queue needs no timer of its own. */
    private void apply() {
        LongReplyQueue.Change full = change;
        change = new LongReplyQueue.Change();
        queue.apply(full);
        if (!measuresLater && !measured.isEmpty()) {
            measuresLater = true;
            int millis = PAUSE_MILLIS + measured.size() / MEASUREMENTS_PER_MILLI;
            scheduler.schedule(this::measureAll, Math.min(millis, PAUSE_MILLIS_MAX));
        }
    }

    private void measureAll() {
        measuresLater = false;
        List.copyOf(measured).forEach(ticket -> ticket.guarded(ticket::measure));
        apply();
    }
}
