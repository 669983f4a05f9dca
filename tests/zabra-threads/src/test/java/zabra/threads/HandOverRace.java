package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jctools.queues.MpscUnboundedArrayQueue;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ReplicaHost;

/**
 * The replica's inbox, and the threads that do its work in turn. No message waits while all threads
 * sleep, each thread's messages keep their order, and only one thread works at a time.
 */
final class HandOverRace implements Race, ReplicaHost {
    private enum State {
        WORKING,
        ASLEEP,
        WOKEN
    }

    private record Message(int sender, int number) {}

    private final FrozenServer server = new FrozenServer();
    private final Replica replica = server.peer.replica();
    private final List<Runnable> threads = new ArrayList<>();
    private final List<Integer> sent = new ArrayList<>();
    private final List<Message> handled = new ArrayList<>();
    private final AtomicBoolean permit = new AtomicBoolean();
    private State state = State.WORKING;
    private boolean insideWork;

    /** The thread that has worked, until just before it returns the lock. */
    private Thread worker;

    private boolean overlapped;

    HandOverRace() {
        replica.runBy(this);
        replica.work();
        server.duringWork =
                () -> {
                    overlapped |= worker != null && !worker.equals(Thread.currentThread());
                    worker = Thread.currentThread();
                };
    }

    /** The replica thread sleeps when the race begins. */
    HandOverRace asleep() {
        runReplica();
        return this;
    }

    /** Threads are also switched inside the replica's work, and inside the queue. */
    HandOverRace insideWork() {
        insideWork = true;
        return this;
    }

    HandOverRace withReplica() {
        threads.add(this::runReplica);
        return this;
    }

    /** Adds a thread that wakes the replica thread for each message. */
    HandOverRace withSender(int count) {
        List<ReplicaMessage> messages = messages(count);
        threads.add(() -> messages.forEach(replica::submit));
        return this;
    }

    /** Adds a thread that offers to do the work, as a lane does. */
    HandOverRace withHelper(int count) {
        List<ReplicaMessage> messages = messages(count);
        threads.add(() -> {
            messages.forEach(replica::enqueue);
            replica.help();
        });
        return this;
    }

    private List<ReplicaMessage> messages(int count) {
        List<ReplicaMessage> messages = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Message message = new Message(sent.size(), i);
            messages.add(new ReplicaMessage.Task(() -> handled.add(message)));
        }
        sent.add(count);
        return messages;
    }

    /**
     * The loop of {@code ReplicaThread}, which returns where that one waits. Lincheck ends each
     * real sleep at once, so it would not notice a lost wake-up.
     */
    private void runReplica() {
        State now = state;
        while (now != State.ASLEEP || permit.getAndSet(false)) {
            if (now != State.WORKING && !replica.awake()) {
                now = State.WOKEN;
                break;
            }
            now = replica.work() || maySleep() == 0 ? State.WORKING : State.ASLEEP;
        }
        state = now;
    }

    private long maySleep() {
        worker = null;
        return replica.maySleep();
    }

    @Override
    public void wakeUp() {
        permit.set(true);
    }

    @Override
    public boolean mayHelp() {
        return true;
    }

    @Override
    public void helped() {
        worker = null;
    }

    @Override
    public List<Class<?>> classes() {
        Class<?> lock = Race.load("zabra.peer.replica.ReplicaLock");
        return insideWork
                ? List.of(Replica.class, lock, MpscUnboundedArrayQueue.class)
                : List.of(Replica.class, lock);
    }

    @Override
    public List<Step> steps() {
        return insideWork
                ? List.of(new Step(Replica.class, "untilNextMillis", "removeWatches", "apply"))
                : List.of(
                        new Step(Replica.class, "untilNextMillis", "work"),
                        new Step(MpscUnboundedArrayQueue.class, "offer", "isEmpty", "size"));
    }

    @Override
    public List<Runnable> threads() {
        return threads;
    }

    @Override
    public void check() {
        runReplica();
        assertThat(overlapped).as("two threads worked at once").isFalse();
        assertThat(state).as("the replica thread").isEqualTo(State.ASLEEP);
        assertThat(replica.awake()).as("the lock is free").isTrue();
        int[] next = new int[sent.size()];
        for (Message message : handled) {
            assertThat(message.number()).as("the next message").isEqualTo(next[message.sender()]++);
        }
        assertThat(next).as("handled messages").containsExactly(sent.toArray(Integer[]::new));
    }
}
