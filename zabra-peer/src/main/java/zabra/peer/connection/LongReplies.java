package zabra.peer.connection;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import zabra.peer.load.EndedSessions;

/**
 * One lane's part of the {@link LongReplyQueue}. It measures the long replies that are under way,
 * and sends ping replies to the clients that wait. Its timers run only while there are such
 * connections. Lane thread only.
 */
final class LongReplies {
    /** The pause between two measurements while reads wait. */
    private static final int URGENT_MILLIS = 5;

    /** The pause between two measurements while no read waits. */
    private static final int CALM_MILLIS = 25;

    /**
     * The pause grows by a millisecond for this many measurements, because each is a system call.
     */
    private static final int MEASUREMENTS_PER_MILLI = 8;

    /** A connection is busy if it has had a reply within this time. */
    private static final int BUSY_MILLIS = 20;

    /** The pause between two checks of the clients that wait. */
    private static final int PING_CHECK_MILLIS = 100;

    /** A client that waits gets so many ping replies in one session timeout. */
    private static final int PINGS_PER_TIMEOUT = 8;

    /** The long replies of one connection. */
    final class Ticket {
        private final ClientConnection connection;

        /** Null unless the connection waits. */
        private LongReplyQueue.Entry entry;

        private long nextPingMillis;

        /** How many bytes the machine of the waiting client has confirmed, and when it last did. */
        private long confirmedBytes;

        private long confirmedMillis;

        /** Null unless the connection is measured. */
        private ReplyPace pace;

        /** What this connection has added to the queue's room. */
        private long roomBytes;

        /** What this connection has added to the queue's number of replies under way. */
        private int underWay;

        /** Whether the next request has taken its room. */
        private boolean admitted;

        private long repliedMillis = Long.MIN_VALUE / 2;

        Ticket(ClientConnection connection) {
            this.connection = connection;
        }

        /**
         * Whether a read may run before its length is known. That saves a busy connection a search
         * in the tree. In a crowd, each lane would begin a reply before any has taken room.
         */
        boolean mayRunUnsized() {
            return lane.nowMillis() - repliedMillis < BUSY_MILLIS && queue.hasRoom(roomBytes);
        }

        /** Whether a read with such a reply may run now. Otherwise the connection pauses. */
        boolean admit(long replyBytes) {
            if (admitted || !queue.isLong(replyBytes) || isExempt()) {
                return true;
            }
            if (queue.hasRoom(roomBytes) || (pace != null && pace.isFastFor(replyBytes))) {
                admitted = true;
                begin(replyBytes);
                return true;
            }
            connection.waits.begin(WaitReason.LONG_REPLIES);
            connection.flow().pauseWithoutReplyRoom();
            nextPingMillis = lane.nowMillis();
            confirmedMillis = lane.nowMillis();
            Runnable onTurn = () -> run(ticket -> ticket.endWait(replyBytes));
            entry =
                    new LongReplyQueue.Entry(
                            replyBytes,
                            lane.nowMillis(),
                            () -> scheduler.mailbox().execute(onTurn));
            waiting.add(this);
            pingSoon();
            queue.add(entry);
            return false;
        }

        private boolean isExempt() {
            return connection.session() == null || connection.isLocal();
        }

        private void endWait(long replyBytes) {
            roomBytes -= replyBytes;
            underWay++;
            entry = null;
            waiting.remove(this);
            if (!connection.isOpen()) {
                noteChange();
                publish();
                return;
            }
            if (lane.nowMillis() - confirmedMillis >= PING_CHECK_MILLIS
                    && connection.output.isDelivered()) {
                // The client's whole patience is then left for the reply.
                ping();
            }
            admitted = true;
            begin(replyBytes);
            connection.waits.end(WaitReason.LONG_REPLIES);
            connection.resumeSoon();
        }

        /**
         * Begins to measure the reply of a request that was answered or passed on, if that reply is
         * long.
         */
        void replied(long replyBytes) {
            repliedMillis = lane.nowMillis();
            if (admitted) {
                admitted = false;
            } else if (queue.isLong(replyBytes) && connection.isOpen() && !isExempt()) {
                begin(replyBytes);
            }
        }

        private void begin(long replyBytes) {
            if (pace == null) {
                pace =
                        new ReplyPace(
                                connection.session().timeoutMillis(),
                                connection.output.delivery().confirmedBytes());
                measured.add(this);
            }
            pace.begin(replyBytes, lane.nowMillis());
            noteChange();
            publish();
            measureAfter(URGENT_MILLIS);
        }

        /**
         * Notes how the room and the replies of this connection have changed, for {@link #publish}.
         */
        private void noteChange() {
            long room = pace == null ? 0 : pace.room(lane.nowMillis());
            int replies = pace != null && pace.isUnderWay() ? 1 : 0;
            moreRoom += room - roomBytes;
            moreReplies += replies - underWay;
            roomBytes = room;
            underWay = replies;
        }

        private void measure() {
            ConnectionOutput output = connection.output;
            if (!pace.isDone()) {
                long bytes =
                        pace.measure(
                                output.delivery(),
                                admitted || output.bytes() > 0 || connection.flow().inFlight() > 0,
                                output.bytes() > 0 && !output.isBlocked(),
                                lane.nowMillis());
                traffic.add(bytes, pace.ageMillis(lane.nowMillis()));
            }
            if (pace.isOver(lane.nowMillis())) {
                pace = null;
                measured.remove(this);
            }
            noteChange();
        }

        /**
         * Sends a ping reply, because the server reads no pings of this client. Output renews the
         * session, so a machine that has not confirmed the earlier output gets no ping reply.
         */
        private void pingIfDue() {
            if (lane.nowMillis() < nextPingMillis) {
                return;
            }
            if (connection.output.isDelivered()) {
                ping();
            } else {
                closeIfSilent();
            }
        }

        private void ping() {
            confirmedMillis = lane.nowMillis();
            nextPingMillis =
                    lane.nowMillis() + connection.session().timeoutMillis() / PINGS_PER_TIMEOUT;
            connection.sender.replyToUnreadPing();
            connection.sender.takeLaneBuffer();
        }

        /**
         * Closes the connection if the client's machine has confirmed nothing for a session
         * timeout. Otherwise watch events would renew the session of a dead client until its turn.
         */
        private void closeIfSilent() {
            long bytes = connection.output.delivery().confirmedBytes();
            if (bytes != confirmedBytes) {
                confirmedBytes = bytes;
                confirmedMillis = lane.nowMillis();
            } else if (lane.nowMillis() - confirmedMillis > connection.session().timeoutMillis()) {
                connection.load.ended(
                        EndedSessions.Reason.EXPIRED, "it received nothing while its read waited");
                connection.close(CloseReason.ABORTED);
            }
        }

        /**
         * Leaves the queue and gives the room back, because the connection takes no more requests.
         */
        void release() {
            if (entry != null) {
                queue.remove(entry);
                waiting.remove(this);
            }
            if (underWay > 0) {
                queue.countUnfinished();
            }
            pace = null;
            measured.remove(this);
            noteChange();
            publish();
        }

        /** Runs a task of the lane for this connection. An error closes only this connection. */
        private void run(Consumer<Ticket> task) {
            try {
                task.accept(this);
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
    private boolean measuresLater;
    private boolean pingsLater;

    // The changes that the lane has not yet passed to LongReplyQueue#change.
    private long moreRoom;
    private int moreReplies;
    private final ThroughputSearch.Traffic traffic = new ThroughputSearch.Traffic();

    LongReplies(Lane scheduler) {
        this.scheduler = scheduler;
        this.lane = scheduler.state;
        this.queue = scheduler.context.longReplies();
    }

    private void publish() {
        // Most replies of a busy reader change nothing, and so need no lock.
        if (moreRoom != 0 || moreReplies != 0 || !traffic.isEmpty()) {
            queue.change(moreRoom, moreReplies, traffic);
            moreRoom = 0;
            moreReplies = 0;
            traffic.clear();
        }
    }

    private void measureAfter(int millis) {
        if (!measuresLater) {
            measuresLater = true;
            scheduler.schedule(this::measureAll, millis + measured.size() / MEASUREMENTS_PER_MILLI);
        }
    }

    private void measureAll() {
        measuresLater = false;
        List.copyOf(measured).forEach(ticket -> ticket.run(Ticket::measure));
        publish();
        if (!measured.isEmpty()) {
            measureAfter(queue.hasWaiters() ? URGENT_MILLIS : CALM_MILLIS);
        }
    }

    private void pingSoon() {
        if (!pingsLater) {
            pingsLater = true;
            scheduler.schedule(this::pingAll, PING_CHECK_MILLIS);
        }
    }

    private void pingAll() {
        pingsLater = false;
        List.copyOf(waiting).forEach(ticket -> ticket.run(Ticket::pingIfDue));
        if (!waiting.isEmpty()) {
            pingSoon();
        }
    }
}
