package zabra.peer.connection;

import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.SharedLimit;
import zabra.peer.load.LoadSampler;
import zabra.peer.load.RequestClass;
import zabra.peer.port.Clock;
import zabra.peer.read.ChildListCache;
import zabra.peer.read.ReadBuffers;
import zabra.peer.stats.LaneStats;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/**
 * What the connections of one lane share: buffers, counters, the time, and the read side of the
 * tree lock during a batch of input.
 */
final class LaneState {
    /**
     * Output that may wait until the end of a wake-up. Beyond this, saving memory is more important
     * than saving a system call.
     */
    static final int UNFLUSHED_BYTES_MAX = 256 << 10;

    /** A larger buffer for the replies of reads is not kept. */
    static final int OUT_BYTES_MAX = 768 << 10;

    private static final byte[] NOTHING = {};

    /**
     * After this much output, connections with more of it wait until the sockets were read again.
     */
    private static final int PASS_BYTES = 1 << 20;

    /** The same after this time. TLS on a small or cold CPU needs long for few bytes. */
    private static final int PASS_MILLIS = 3;

    private final Mailbox mailbox;
    private final Clock clock;
    private final TreeLock treeLock;
    final JuteWriter out = new JuteWriter(64 << 10);
    final JuteReader in = new JuteReader();
    final RequestClass request = new RequestClass(in);
    final LoadSampler sampler;
    private final ChildListCache names = new ChildListCache();
    final LaneStats stats = new LaneStats();
    final ReadBuffers scratch;
    final JuteWriter encodedEvents = new JuteWriter();
    final LaneMemory memory;
    private final SharedLimit.Part requests;
    private final SharedLimit.Part requestBytes;
    int unflushedBytes;
    long passBytes;
    private long passStartMillis;

    // See Turn.
    int pass;
    int lastTurnId;
    int modestTurnId;
    long protectedUntilMillis = Long.MIN_VALUE;

    private int outstanding;
    private long readStamp;
    private boolean locked;
    boolean submittedAny;
    private long nowMillis;
    private long nowMicros;

    LaneState(ConnectionContext context, LaneMemory memory, Mailbox mailbox) {
        this.clock = context.clock;
        this.treeLock = context.shared.treeLock();
        this.requests = context.outstanding.new Part();
        this.requestBytes = context.outstandingBytes.new Part();
        this.memory = memory;
        this.mailbox = mailbox;
        this.sampler = new LoadSampler(context.shared.accounting(), clock.monotonicMillis());
        this.scratch =
                new ReadBuffers(
                        names, stats.namespaceReads(), memory.pieces, context.shared.watches());
    }

    void readClock() {
        nowMillis = clock.monotonicMillis();
        sampler.at(nowMillis);
    }

    /** Takes the read side of the tree lock, once per batch, and then empties the mailbox. */
    void lockForRead() {
        if (!locked) {
            readStamp = treeLock.readLock();
            locked = true;
            mailbox.drain();
        }
    }

    /** Releases the lock of {@link #lockForRead}. */
    void unlock() {
        if (locked) {
            locked = false;
            try {
                scratch.watches.register();
            } finally {
                treeLock.unlockRead(readStamp);
            }
        }
    }

    void submitted(int bytes) {
        submittedAny = true;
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
     * A batch of input begins, after {@link #readClock}. Output that the replica has posted is sent
     * first, so that no answer of the lane overtakes an event.
     */
    void beginBatch() {
        nowMicros = clock.monotonicMicros();
        names.at(nowMillis);
        mailbox.drain();
    }

    /** A batch of input is processed. The readers must not keep its array in the heap. */
    void endBatch() {
        unlock();
        stats.publish();
        request.shrink();
        scratch.checks.forget();
        in.wrap(NOTHING, 0, 0);
        scratch.preview.wrap(NOTHING, 0, 0);
    }

    /** The monotonic clock, read once per batch of input. */
    long nowMillis() {
        return nowMillis;
    }

    /** The same time in microseconds. */
    long nowMicros() {
        return nowMicros;
    }

    /** Counts output that was queued for a socket. */
    void queued(int bytes) {
        if (passBytes == 0) {
            passStartMillis = nowMillis;
        }
        unflushedBytes += bytes;
        passBytes += bytes;
    }

    /** Whether long output should wait for the next pass. */
    boolean isBusy() {
        return passBytes >= PASS_BYTES
                || (passBytes > 0 && clock.monotonicMillis() - passStartMillis >= PASS_MILLIS);
    }
}
