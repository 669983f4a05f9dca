package zabra.network.tls;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import zabra.network.threads.Work;

/**
 * Decides when a connection begins its TLS handshake, and which connection must go if there are too
 * many. Thread-safe.
 *
 * <p>The server finishes before it begins: a handshake begins only while the threads have almost
 * nothing to compute. Otherwise each last step would wait behind all first steps, until every
 * client had given up. Until it begins, a connection keeps only the client's first record, the
 * ClientHello.
 */
public final class Handshakes {
    /** The heap that a connection takes without its ClientHello. */
    static final int CONNECTION_BYTES = 2 << 10;

    /** The heap for waiting connections, per allowed handshake. */
    static final int ROOM_BYTES = 32 << 10;

    /** Waiting connections take at most one of so many parts of the heap. */
    private static final int HEAP_PARTS = 16;

    /** While a thread computes one step, an event loop prepares the next one. */
    private static final int STEPS_PER_THREAD = 2;

    static final long CALM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Executor AFTER_A_PAUSE =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    /** What this class asks of a connection. The methods must not wait. Any thread. */
    interface Connection {
        /** Begins the handshake, and then calls {@link Slot#begun}. */
        void begin();

        /** Closes the connection, because others need its slot. */
        void giveUp();
    }

    /**
     * What a test replaces.
     *
     * @param work runs the steps of handshakes, on that many threads
     * @param afterAPause runs a task some time later
     */
    record Environment(
            LongSupplier nanos,
            RandomGenerator random,
            Executor work,
            int threads,
            Executor afterAPause) {}

    private final int max;
    private final Environment environment;
    private final Patience patience = new Patience();

    // A connection is in one of these three, each with the oldest connection first.
    private final SequencedSet<Slot> silent = new LinkedHashSet<>();
    private final SequencedSet<Slot> waiting = new LinkedHashSet<>();
    private final SequencedSet<Slot> begun = new LinkedHashSet<>();

    private final HandshakeQueue<Slot> queue;

    /** Has the silent and the waiting connections. */
    private final WaitingRoom<Slot> room;

    /** How many connections of all three kinds each address has. */
    private final Map<String, Integer> byAddress = new HashMap<>();

    /** The steps that are being prepared or computed, or that wait for a thread. */
    private int steps;

    private boolean pausing;
    private long arrivals;
    private long beginnings;
    private long failed;
    private long exceeded;
    private long turnedAway;
    private long turnedAwayAt;

    /**
     * @param max handshakes at a time; 0 or less for any number
     * @param waitingMax connections that have not begun, each of which takes a file handle
     * @param work runs the computations
     */
    public Handshakes(int max, int waitingMax, Work work) {
        this(
                max,
                waitingMax,
                new Environment(
                        System::nanoTime,
                        new SplittableRandom(),
                        work,
                        work.threadsMax(),
                        AFTER_A_PAUSE));
    }

    Handshakes(int max, int waitingMax, Environment environment) {
        this.max = max > 0 ? max : Integer.MAX_VALUE;
        long roomBytes =
                Math.min(
                        (long) ROOM_BYTES * this.max,
                        Runtime.getRuntime().maxMemory() / HEAP_PARTS);
        this.room = new WaitingRoom<>(waitingMax, roomBytes);
        this.environment = environment;
        this.queue = new HandshakeQueue<>(environment.random());
    }

    Executor work() {
        return environment.work();
    }

    private long now() {
        return environment.nanos().getAsLong();
    }

    /** A connection was accepted from that address. */
    synchronized Slot arrive(Connection connection, String address) {
        if (silent.size() >= max) {
            overdue(silent).ifPresent(this::pushOut);
        }
        Slot slot = new Slot(connection, address);
        silent.add(slot);
        byAddress.merge(address, 1, Integer::sum);
        slot.keep(CONNECTION_BYTES);
        return slot;
    }

    /** The oldest of these connections whose client has taken too long for its next message. */
    private Optional<Slot> overdue(SequencedSet<Slot> slots) {
        long now = now();
        for (Slot slot : slots) {
            if (slot.ownSteps == 0 && now - slot.waitsSince >= patienceNanos(slot, now)) {
                return Optional.of(slot);
            }
        }
        return Optional.empty();
    }

    /** The only connection of an address is no part of a flood from few addresses. */
    private long patienceNanos(Slot slot, long now) {
        return byAddress.get(slot.address) == 1
                ? Patience.MAX_NANOS
                : patience.nanosFor(slot.number, now);
    }

    private void pushOut(Slot slot) {
        exceeded++;
        countTurnedAway();
        slot.remove();
        slot.connection.giveUp();
    }

    private void countTurnedAway() {
        turnedAway = turnedAwayLately() + 1;
        turnedAwayAt = now();
    }

    private void beginNext() {
        while (!queue.isEmpty() && steps < STEPS_PER_THREAD * environment.threads()) {
            if (begun.size() >= max) {
                overdue(begun).ifPresent(this::pushOut);
            }
            if (begun.size() >= max) {
                beginAfterAPause();
                break;
            }
            queue.takeNext().begin();
        }
        assert countsAgree() : counts();
    }

    /**
     * Compares the sets with the queue, the room and the counters. Only assertions ask, because in
     * production an exception here would leave each new connection without a handler.
     */
    private boolean countsAgree() {
        int all = silent.size() + waiting.size() + begun.size();
        return queue.size() == waiting.size()
                && room.size() == silent.size() + waiting.size()
                && byAddress.size() <= all
                && byAddress.isEmpty() == (all == 0)
                && begun.size() <= max
                && steps >= 0;
    }

    private String counts() {
        return "%d silent, %d waiting, %d begun, %d in the queue, %d in the room, %d addresses, %d steps"
                .formatted(
                        silent.size(),
                        waiting.size(),
                        begun.size(),
                        queue.size(),
                        room.size(),
                        byAddress.size(),
                        steps);
    }

    /** Polls, because no event marks a client as overdue. */
    private void beginAfterAPause() {
        if (!pausing) {
            pausing = true;
            environment.afterAPause().execute(this::endPause);
        }
    }

    private synchronized void endPause() {
        pausing = false;
        beginNext();
    }

    /** One connection, from its arrival to the end of its handshake. Thread-safe. */
    final class Slot {
        private final Connection connection;
        private final String address;

        /** Counts the arrivals, and from the beginning of the handshake on the beginnings. */
        private long number = ++arrivals;

        /** Since when the connection waits: for its client, or for its beginning. */
        private long waitsSince = now();

        private long slowestAnswer;
        private int ownSteps;
        private boolean finished;
        private volatile boolean gone;

        private Slot(Connection connection, String address) {
            this.connection = connection;
            this.address = address;
        }

        /** The connection keeps so many more bytes until it begins. Another one may have to go. */
        void keep(int more) {
            synchronized (Handshakes.this) {
                if (silent.contains(this) || waiting.contains(this)) {
                    room.add(address, this, more);
                }
                for (var next = room.surplus(address); next.isPresent(); ) {
                    pushOut(next.get());
                    next = room.surplus(address);
                }
                assert countsAgree() : counts();
            }
        }

        /** The ClientHello is complete, so the handshake waits in the queue. */
        void enterQueue() {
            synchronized (Handshakes.this) {
                if (silent.remove(this)) {
                    waitsSince = now();
                    waiting.add(this);
                    queue.add(address, this);
                    beginNext();
                }
            }
        }

        private void begin() {
            waiting.remove(this);
            room.remove(this);
            begun.add(this);
            number = ++beginnings;
            addStep();
            connection.begin();
        }

        /** The connection has passed its ClientHello on, or has closed meanwhile. */
        void begun() {
            endStep();
        }

        /** Computes a step on another thread, unless the connection has left by then. */
        void compute(Runnable step) {
            synchronized (Handshakes.this) {
                slowestAnswer = Math.max(slowestAnswer, ownSteps == 0 ? now() - waitsSince : 0);
                addStep();
            }
            environment
                    .work()
                    .execute(() -> {
                        try {
                            if (!gone) {
                                step.run();
                            }
                        } finally {
                            endStep();
                        }
                    });
        }

        private void addStep() {
            ownSteps++;
            steps++;
        }

        /** Restarts the client's clock. A part of a message does not restart that clock. */
        private void endStep() {
            synchronized (Handshakes.this) {
                ownSteps--;
                steps--;
                waitsSince = now();
                beginNext();
            }
        }

        /** The handshake has succeeded. With TLS 1.2, the client may ask for further steps. */
        void finish() {
            synchronized (Handshakes.this) {
                patience.finished(slowestAnswer, now());
                finished = true;
                leave();
            }
        }

        /** The connection has closed, or needs no handshake. */
        void leave() {
            synchronized (Handshakes.this) {
                // A probe may leave at once, but a client that has waited has given up.
                if (waiting.contains(this) && now() - waitsSince >= Patience.MIN_NANOS) {
                    countTurnedAway();
                }
                remove();
                beginNext();
            }
        }

        private void remove() {
            gone = !finished;
            boolean waited = waiting.remove(this);
            if (waited) {
                queue.remove(address, this);
            }
            if (waited || silent.remove(this) || begun.remove(this)) {
                byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
            }
            room.remove(this);
        }
    }

    synchronized void countFailed() {
        failed++;
    }

    /** How many connections have not finished their handshakes, including those that wait. */
    public synchronized int outstanding() {
        return silent.size() + waiting.size() + begun.size();
    }

    /** Whether a connection waits in the queue. */
    public synchronized boolean hasQueue() {
        return !queue.isEmpty();
    }

    /** How many came to nothing, since start. */
    public synchronized long failedCount() {
        return failed;
    }

    /** How many connections were closed because others needed their slots, since start. */
    public synchronized long exceededCount() {
        return exceeded;
    }

    /**
     * How many connections were closed for others, or have given up waiting in the queue. A minute
     * without such a connection resets the count.
     */
    public synchronized long turnedAwayLately() {
        return now() - turnedAwayAt < CALM_NANOS ? turnedAway : 0;
    }
}
