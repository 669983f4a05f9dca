package zabra.peer.connection;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One lane's part of the {@link LongReplyQueue}. It pauses the connections whose reads wait, and
 * measures the long replies that are under way. Its timer runs only while there are such
 * connections. Lane thread only.
 */
final class LongReplies {
    /** The pause between two measurements while reads wait, and while none waits. */
    private static final int URGENT_MILLIS = 5;

    private static final int CALM_MILLIS = 25;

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

        /** When the last bytes before the wait came, or a later ping. */
        private long askedMillis;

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
        boolean admit(long replyBytes) {
            if (admitted || !mustQueue(replyBytes)) {
                return true;
            }
            if (pace.isFastFor(replyBytes)) {
                admitted = true;
                begin(replyBytes);
                return true;
            }
            if (queue.takeRoom(replyBytes, pace.roomBytes())) {
                beginAdmitted(replyBytes);
                return true;
            }
            connection.waits.begin(WaitReason.LONG_REPLIES);
            connection.flow().pauseForLong();
            askedMillis = connection.pings.cameMillis();
            Runnable onTurn = () -> guarded(() -> endWait(replyBytes));
            entry =
                    new LongReplyQueue.Entry(
                            replyBytes, timeoutMillis(), () -> scheduler.mailbox().execute(onTurn));
            waiting.add(this);
            checkLater();
            queue.add(entry, connection.output.sentMillis());
            return false;
        }

        private boolean mustQueue(long replyBytes) {
            return queue.isLong(replyBytes)
                    && connection.session() != null
                    && !connection.isLocal();
        }

        private int timeoutMillis() {
            return connection.session().timeoutMillis();
        }

        /** The client gets a ping reply. */
        void pinged() {
            if (entry != null) {
                askedMillis = lane.nowMillis();
                queue.heard(entry, askedMillis);
            }
        }

        private void endWait(long replyBytes) {
            entry = null;
            waiting.remove(this);
            connection.waits.end(WaitReason.LONG_REPLIES);
            connection.resumeSoon();
            beginAdmitted(replyBytes);
        }

        private void beginAdmitted(long replyBytes) {
            // From now on the pace counts what the queue has taken for this reply.
            change.roomBytes += replyBytes;
            change.underWay--;
            admitted = true;
            begin(replyBytes);
        }

        /** A request was answered or passed on. */
        void replied(long replyBytes) {
            repliedMillis = lane.nowMillis();
            if (!admitted && mustQueue(replyBytes)) {
                begin(replyBytes);
            }
            admitted = false;
        }

        private void begin(long replyBytes) {
            if (connection.isOpen()) {
                update(() -> pace.begin(replyBytes, connection.output, lane.nowMillis()));
                measureLater(URGENT_MILLIS);
            }
            publish();
        }

        private void measure() {
            boolean moreToCome = admitted || connection.flow().inFlight() > 0;
            update(
                    pace.ageMillis(lane.nowMillis()) > timeoutMillis()
                            ? pace::end
                            : () ->
                                    pace.measure(
                                            connection.output,
                                            moreToCome,
                                            change.signs,
                                            lane.nowMillis()));
        }

        /** Runs a step of the pace, and notes its effect for the queue. */
        private void update(Runnable step) {
            count(-1);
            try {
                step.run();
            } finally {
                count(1);
                if (pace.state() == ReplyPace.State.OVER) {
                    measured.remove(this);
                } else {
                    measured.add(this);
                }
            }
        }

        private void count(int sign) {
            change.roomBytes += sign * pace.roomBytes();
            change.underWay += pace.isUnderWay() ? sign : 0;
            change.measured += pace.state() == ReplyPace.State.OVER ? 0 : sign;
        }

        /**
         * Ends the wait before the session can expire. Case: a client that sends no pings and does
         * not leave, such as Rust's crate {@code zookeeper}, or a frozen client.
         */
        private void admitIfSilent() {
            if (lane.nowMillis() - askedMillis >= timeoutMillis() * 3L / 4) {
                queue.admit(entry);
            }
        }

        /** Leaves the queue and gives the room back, because the connection ends. */
        void release() {
            if (waiting.remove(this)) {
                queue.remove(entry, true);
            } else if (pace.isUnderWay() && queue.hasWaiters()) {
                queue.crowds().countUnfinished();
            }
            update(pace::end);
            publish();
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
    private final Set<Ticket> waiting = new LinkedHashSet<>();
    private final Set<Ticket> measured = new LinkedHashSet<>();
    private LongReplyQueue.Change change = new LongReplyQueue.Change();
    private boolean measuresLater;
    private boolean checksLater;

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

    private void apply() {
        LongReplyQueue.Change full = change;
        change = new LongReplyQueue.Change();
        queue.apply(full);
    }

    private void measureLater(int millis) {
        if (!measuresLater) {
            measuresLater = true;
            scheduler.schedule(this::measureAll, millis + measured.size() / MEASUREMENTS_PER_MILLI);
        }
    }

    private void measureAll() {
        measuresLater = false;
        List.copyOf(measured).forEach(ticket -> ticket.guarded(ticket::measure));
        apply();
        if (!measured.isEmpty()) {
            measureLater(queue.hasWaiters() ? URGENT_MILLIS : CALM_MILLIS);
        }
    }

    private void checkLater() {
        if (!checksLater && !waiting.isEmpty()) {
            checksLater = true;
            scheduler.schedule(this::checkAll, CALM_MILLIS);
        }
    }

    private void checkAll() {
        checksLater = false;
        waiting.forEach(Ticket::admitIfSilent);
        checkLater();
    }
}
