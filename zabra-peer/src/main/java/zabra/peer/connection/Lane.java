package zabra.peer.connection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import zabra.peer.exchange.Mailbox;
import zabra.peer.limits.MemoryKind;
import zabra.peer.stats.LaneStats;
import zabra.tree.session.LongMap;

/** One event loop as the peer sees it. It decides when each of its connections reads and writes. */
public final class Lane {

    /** Runs tasks on the lane's thread, after it has looked at its sockets. */
    public interface Timer {
        void schedule(Runnable task, long delayMillis);
    }

    /** The place of one connection in the lane's three queues. */
    final class Place {
        private final ClientConnection connection;
        private boolean inDirty;
        private boolean inResumable;
        private boolean inDeferred;

        Place(ClientConnection connection) {
            this.connection = connection;
        }

        /** Its output is sent at the end of this pass. */
        void flushSoon() {
            if (!inDirty) {
                inDirty = true;
                dirty.add(this);
            }
        }

        /** Its input is processed at the end of this pass, unless it must still wait. */
        void resumeSoon() {
            if (!inResumable) {
                inResumable = true;
                resumable.add(this);
            }
        }

        /** It has more to write or to read, and continues when the others had their turn. */
        void defer() {
            if (!inDeferred) {
                inDeferred = true;
                deferred.add(this);
            }
        }

        private void flush() {
            inDirty = false;
            connection.sender.flush();
        }

        private void resume() {
            inResumable = false;
            connection.resume();
        }

        private void continueDeferred() {
            inDeferred = false;
            flushSoon();
            resume();
        }
    }

    private final Timer timer;
    private final Mailbox mailbox;
    final ConnectionContext context;
    final LaneState state;

    final SlowClients slow;
    final ReadRounds rounds;
    final LongReplies longReplies;
    private final List<Place> dirty = new ArrayList<>();
    private final ArrayDeque<Place> resumable = new ArrayDeque<>();
    private final ArrayDeque<Place> deferred = new ArrayDeque<>();
    private boolean continuesLater;

    /** The connections that have a session, by its id. */
    private final LongMap<ClientConnection> sessions = new LongMap<>();

    /**
     * @param wakeUp makes the lane's thread call {@link #onWakeUp} soon; called by any thread
     * @param timer null to run tasks at the next wake-up, without their delays
     */
    public Lane(ConnectionContext context, Runnable wakeUp, Timer timer) {
        this.context = context;
        LaneMemory memory = new LaneMemory(context.shared.budget(), context.shared.pieces());
        this.slow = new SlowClients(memory);
        this.mailbox =
                new Mailbox(wakeUp, memory.events, memory.budget.of(MemoryKind.EVENTS), slow);
        this.state = new LaneState(context, memory, mailbox);
        this.rounds = new ReadRounds(this);
        this.longReplies = new LongReplies(this);
        this.timer = timer == null ? (task, _) -> mailbox.execute(task) : timer;
        context.shared.limits().onChange(() -> mailbox.execute(this::refreshLimits));
        context.shared.access().onChange(() -> mailbox.execute(this::forgetAccess));
    }

    public Mailbox mailbox() {
        return mailbox;
    }

    public LaneStats stats() {
        return state.stats;
    }

    /** The replica has posted something. */
    public void onWakeUp() {
        state.readClock();
        mailbox.onWakeUp();
        flush();
    }

    private void continueDeferred() {
        continuesLater = false;
        state.readClock();
        state.passBytes = 0;
        for (int left = deferred.size(); left > 0 && !state.isBusy(); left--) {
            deferred.remove().continueDeferred();
            flushDirty();
        }
        flush();
    }

    /** Whether to {@link #flush} now, before all ready sockets are read. */
    public boolean isFull() {
        return state.unflushedBytes >= LaneState.UNFLUSHED_BYTES_MAX;
    }

    /** The connection of a session; null if it is not on this lane. Lane thread. */
    public ClientConnection connectionOf(long sessionId) {
        return sessions.get(sessionId);
    }

    /** A copy of the list of connections that have a session. Lane thread. */
    public List<ClientConnection> connections() {
        List<ClientConnection> all = new ArrayList<>();
        sessions.forEach(all::add);
        return all;
    }

    void opened(ClientConnection connection) {
        sessions.put(connection.sessionId(), connection);
    }

    void closed(ClientConnection connection) {
        if (sessions.get(connection.sessionId()) == connection) {
            sessions.remove(connection.sessionId());
        }
    }

    /** Idle connections count for new limits, too. */
    private void refreshLimits() {
        for (ClientConnection connection : connections()) {
            try {
                connection.admission.refresh();
            } finally {
                state.unlock();
            }
        }
    }

    private void forgetAccess() {
        connections().forEach(connection -> connection.dispatcher.forgetAccess());
    }

    /** Runs a task after a delay, and then ends a batch. */
    void schedule(Runnable task, long millis) {
        timer.schedule(
                () -> {
                    state.readClock();
                    task.run();
                    flush();
                },
                millis);
    }

    /**
     * Ends a batch of input: continues connections that may be read again, sends queued output to
     * the sockets, and lets the replica process new requests.
     */
    public void flush() {
        // The next round runs while the reads of the last one are answered.
        rounds.start();
        Place place;
        while ((place = resumable.poll()) != null) {
            place.resume();
            if (isFull()) {
                // Hundreds of connections may continue at once, each with a reply of a megabyte.
                flushDirty();
            }
        }
        flushDirty();
        state.pass++;
        rounds.start();
        state.memory.publish();
        if (deferred.isEmpty()) {
            state.passBytes = 0;
            state.encodedEvents.clearAndShrink(LaneState.OUT_BYTES_MAX / 4);
        } else if (!continuesLater) {
            continuesLater = true;
            timer.schedule(this::continueDeferred, 0);
        }
        handOver();
    }

    private void flushDirty() {
        for (int i = 0; i < dirty.size(); i++) {
            dirty.get(i).flush();
        }
        dirty.clear();
        state.unflushedBytes = 0;
    }

    /**
     * Lets the replica process the requests that connections have passed on, without waiting for
     * the input of other sockets.
     */
    public void handOver() {
        if (state.submittedAny) {
            state.submittedAny = false;
            context.replica.help();
        }
    }
}
