package zabra.peer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jctools.queues.SpscArrayQueue;
import org.jctools.queues.SpscLinkedQueue;
import zabra.peer.memory.SharedLimit;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/**
 * One event loop as the peer sees it: the mailbox for the replica's output, the buffers for
 * reading, and the read side of the tree lock during a batch of input.
 *
 * <p>Everything that is not marked otherwise belongs to the lane's thread.
 */
public final class Lane {
    /**
     * Output that may wait until the end of a wake-up. Beyond this, saving memory is more important
     * than saving a system call.
     */
    private static final int UNFLUSHED_BYTES_MAX = 256 << 10;

    /** A larger buffer for the replies of reads is not kept. */
    static final int OUT_BYTES_MAX = 768 << 10;

    private static final byte[] NOTHING = {};

    /**
     * After this much output, connections with more of it wait until the sockets were read again.
     */
    private static final int PASS_BYTES = 1 << 20;

    /** Empty batches that are kept for reuse. */
    private static final int SPARE_MAX = 16;

    private final Clock clock;
    private final TreeLock treeLock;
    private final Runnable wakeUp;
    private final Executor later;
    private final Runnable help;
    private final Queue<OutBatch> mailbox = new SpscLinkedQueue<>();
    private final Queue<OutBatch> spare = new SpscArrayQueue<>(SPARE_MAX);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean awake = new AtomicBoolean();

    // Lane thread.
    final JuteWriter out = new JuteWriter(64 << 10);
    final JuteReader in = new JuteReader();
    private final ListedNames names = new ListedNames();
    final LaneStats stats = new LaneStats();
    final ReadScratch scratch;
    final JuteWriter encodedEvents = new JuteWriter();
    final LaneMemory memory;
    final SlowClients slow;
    private final List<ClientConnection> dirty = new ArrayList<>();
    private final ArrayDeque<ClientConnection> resumable = new ArrayDeque<>();
    private final ArrayDeque<ClientConnection> deferred = new ArrayDeque<>();
    private final SharedLimit.Part requests;
    private final SharedLimit.Part requestBytes;
    private int unflushedBytes;
    private long passBytes;
    private int outstanding;
    private long readStamp;
    private boolean locked;
    private boolean draining;
    private boolean brought;
    private boolean continuesLater;
    private long nowMillis;
    private long nowMicros;

    // Replica thread.
    private OutBatch current;

    /**
     * @param requests limit for requests in flight, over all lanes; at the limit, connections with
     *     a request in flight are not read
     * @param requestBytes the same, in bytes
     * @param wakeUp makes the lane's thread call {@link #onWakeUp} soon; called by the replica
     *     thread
     * @param later runs a task on the lane's thread after it has looked at its sockets; null to use
     *     {@code wakeUp}
     * @param help called at the end of a batch of input that had something for the replica; no lock
     *     is held then
     */
    Lane(
            Clock clock,
            TreeLock treeLock,
            SharedLimit requests,
            SharedLimit requestBytes,
            LaneMemory memory,
            Runnable wakeUp,
            Executor later,
            Runnable help) {
        this.clock = clock;
        this.treeLock = treeLock;
        this.requests = requests.new Part();
        this.requestBytes = requestBytes.new Part();
        this.wakeUp = wakeUp;
        this.help = help;
        this.later = later == null ? this::execute : later;
        this.memory = memory;
        this.slow = new SlowClients(memory);
        this.scratch = new ReadScratch(names, stats.namespaceReads(), memory.pieces);
    }

    public LaneStats stats() {
        return stats;
    }

    /** Runs a task on the lane's thread soon. Any thread. */
    void execute(Runnable task) {
        tasks.add(task);
        wakeUp.run();
    }

    // ---- replica thread

    /** The batch that is being filled. */
    OutBatch batch() {
        if (current == null) {
            OutBatch used = spare.poll();
            current = used != null ? used : new OutBatch(memory);
        }
        return current;
    }

    /**
     * Puts the batch into the mailbox. Called while the replica holds the write side of the tree
     * lock.
     */
    void post() {
        if (current != null && !current.isEmpty()) {
            current.sealEvents();
            mailbox.offer(current);
            current = null;
        }
    }

    /** Wakes the lane if its mailbox may have something new. */
    boolean wake() {
        if (!mailbox.isEmpty() && awake.compareAndSet(false, true)) {
            wakeUp.run();
            return true;
        }
        return false;
    }

    // ---- lane thread

    /** The replica has posted something. */
    public void onWakeUp() {
        nowMillis = clock.monotonicMillis();
        // Cleared before the mailbox is emptied: whatever is posted afterwards wakes this lane
        // again.
        awake.set(false);
        drain();
        // A task that these add has to wait for the next wake-up.
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
        flush();
    }

    /** Takes the read side of the tree lock, once per batch, and then empties the mailbox. */
    void lockForRead() {
        if (!locked) {
            readStamp = treeLock.readLock();
            locked = true;
            drain();
        }
    }

    /** Releases the lock of {@link #lockForRead}. */
    void unlock() {
        if (locked) {
            locked = false;
            treeLock.unlockRead(readStamp);
        }
    }

    private void drain() {
        if (draining) {
            return;
        }
        draining = true;
        try {
            OutBatch batch;
            while ((batch = mailbox.poll()) != null) {
                batch.deliver();
                if (batch.recycle()) {
                    spare.offer(batch);
                }
            }
        } finally {
            draining = false;
        }
    }

    void submitted(int bytes) {
        brought = true;
        outstanding++;
        requests.add(1);
        requestBytes.add(bytes);
        stats.setOutstanding(outstanding);
    }

    void completed(int bytes) {
        outstanding--;
        requests.add(-1);
        requestBytes.add(-bytes);
        stats.setOutstanding(outstanding);
    }

    boolean isOverLimit() {
        return requests.isReached()
                || requestBytes.isReached()
                || memory.requests.isReached()
                || memory.allRequests.hasWaiters();
    }

    /**
     * A batch of input begins. Output that the replica has posted is sent first, so that no answer
     * of the lane overtakes an event.
     */
    void beginBatch(long nowMillis) {
        this.nowMillis = nowMillis;
        nowMicros = clock.monotonicMicros();
        names.at(nowMillis);
        drain();
    }

    /** A batch of input is processed. The readers must not keep its array in the heap. */
    void endBatch() {
        unlock();
        stats.publish();
        in.wrap(NOTHING, 0, 0);
        scratch.preview.wrap(NOTHING, 0, 0);
    }

    /** The monotonic clock, read once per batch of input. */
    long nowMillis() {
        return nowMillis;
    }

    /** The same moment, finer. */
    long nowMicros() {
        return nowMicros;
    }

    /** So much output was put before one of the lane's sockets. */
    void queued(int bytes) {
        unflushedBytes += bytes;
        passBytes += bytes;
    }

    /** Whether long output should wait for the next pass. */
    boolean isBusy() {
        return passBytes >= PASS_BYTES;
    }

    /**
     * The connection has more to write or to read, and continues when the others had their turn.
     */
    void defer(ClientConnection connection) {
        deferred.add(connection);
    }

    private void continueDeferred() {
        continuesLater = false;
        nowMillis = clock.monotonicMillis();
        passBytes = 0;
        for (int left = deferred.size(); left > 0 && !isBusy(); left--) {
            deferred.remove().continueDeferred();
            flushDirty();
        }
        flush();
    }

    /** Whether to {@link #flush} now, before all ready sockets are read. */
    public boolean isFull() {
        return unflushedBytes >= UNFLUSHED_BYTES_MAX;
    }

    void markDirty(ClientConnection connection) {
        dirty.add(connection);
    }

    void markResumable(ClientConnection connection) {
        resumable.add(connection);
    }

    /**
     * Ends a batch of input: continues connections that may be read again, sends queued output to
     * the sockets, and lets the replica process new requests.
     */
    public void flush() {
        ClientConnection connection;
        while ((connection = resumable.poll()) != null) {
            connection.resume();
            if (isFull()) {
                // Hundreds of connections may continue at once, each with a reply of a megabyte.
                flushDirty();
            }
        }
        flushDirty();
        memory.publish();
        if (deferred.isEmpty()) {
            passBytes = 0;
            encodedEvents.clearAndShrink(OUT_BYTES_MAX / 4);
        } else if (!continuesLater) {
            continuesLater = true;
            later.execute(this::continueDeferred);
        }
        handOver();
    }

    private void flushDirty() {
        for (int i = 0; i < dirty.size(); i++) {
            dirty.get(i).flush();
        }
        dirty.clear();
        unflushedBytes = 0;
    }

    /**
     * Lets the replica process the requests that connections have passed on, without waiting for
     * the input of other sockets.
     */
    public void handOver() {
        if (brought) {
            brought = false;
            help.run();
        }
    }
}
