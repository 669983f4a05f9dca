package zabra.peer.network;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import zabra.peer.ensemble.LinkStats;

/**
 * The output queue of one link: messages and transfers. A transfer is written by another thread,
 * before anything that follows it. Loop only, unless a method says otherwise.
 *
 * <p>The wire gets as much as it accepts, and the rest waits here. If more waits than the limit,
 * the link is closed. During a transfer there is a larger limit, because the ensemble continues
 * while a learner reads a large state.
 */
final class LinkOutput implements SyncThreads.Progress {
    /** Nobody waits for a server that has read nothing for this long. */
    private static final long STALLED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Nor for one that needs longer to read a quarter of the limit. */
    private static final long CONGESTED_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /**
     * After so many bytes the loop serves its other connections. TLS encrypts on this thread, and
     * slowly in a new JVM, so megabytes at once would keep heartbeats back.
     */
    static final int TURN_BYTES = 256 << 10;

    private final Wire wire;
    private final Loop loop;
    private final SyncThreads threads;
    private final LinkOptions options;
    private final LinkStats stats;
    private final Runnable moved;
    private final ArrayDeque<Outgoing> queue = new ArrayDeque<>();
    private final JoinBacklog backlog;
    private long queuedBytes;
    private long turnBytes;
    private boolean transferring;

    /** From the start of a transfer until everything that gathered behind it is written. */
    private boolean syncing;

    private volatile boolean congested;
    private volatile long congestedAt;
    private volatile long progressAt;
    private volatile boolean sendingState;
    private volatile boolean released;

    /**
     * @param stats is told how much waits
     * @param moved called from time to time during a transfer, on any thread
     */
    LinkOutput(
            Wire wire,
            Loop loop,
            SyncThreads threads,
            LinkOptions options,
            LinkStats stats,
            Runnable moved) {
        this.wire = wire;
        this.loop = loop;
        this.threads = threads;
        this.options = options;
        this.stats = stats;
        this.moved = moved;
        backlog = new JoinBacklog(options);
    }

    JoinBacklog backlog() {
        return backlog;
    }

    /**
     * Queues these, which belong to this object from now on, and writes what the wire accepts.
     *
     * @return false if too much waits: close the link
     */
    boolean add(List<Outgoing> encoded) {
        for (Outgoing item : encoded) {
            switch (item) {
                case Piece piece -> queuedBytes += piece.length();
                case Transfer _ -> syncing = true;
            }
            queue.addLast(item);
        }
        pump();
        long pending = queuedBytes + wire.pendingBytes();
        if (syncing && !transferring && pending <= options.queuedBytesMax()) {
            syncing = queue.stream().anyMatch(item -> item instanceof Transfer);
        }
        boolean hasMoreRoom = syncing || backlog.isJoining();
        return pending <= (hasMoreRoom ? options.syncQueuedBytesMax() : options.queuedBytesMax());
    }

    /** Writes what the wire accepts. */
    void pump() {
        boolean wrote = false;
        // A full wire only becomes writable after a flush.
        while (turnBytes < TURN_BYTES
                && !transferring
                && !queue.isEmpty()
                && wire.isOpen()
                && wire.isWritable()) {
            switch (queue.removeFirst()) {
                case Piece piece -> {
                    queuedBytes -= piece.length();
                    turnBytes += piece.length();
                    wire.write(piece);
                    wrote = true;
                }
                case Transfer transfer -> {
                    transferring = true;
                    threads.send(transfer, wire, this);
                }
            }
        }
        if (wrote) {
            wire.flush();
            if (turnBytes >= TURN_BYTES) {
                loop.after(0, this::nextTurn);
            }
        }
        stats.setQueued(queue.size(), queuedBytes);
        if (wrote && queuedBytes > 0) {
            progressAt = loop.nanos();
        }
        if (backlog.isJoining()) {
            backlog.update(queuedBytes, loop.nanos());
        } else if (congested) {
            congested = queuedBytes > options.queuedBytesMax() / 4;
        } else if (queuedBytes > options.queuedBytesMax() / 2) {
            congestedAt = loop.nanos();
            congested = true;
        }
    }

    private void nextTurn() {
        turnBytes = 0;
        pump();
    }

    /** Whether writes should wait for a server that is likely to catch up. Any thread. */
    boolean isCongested() {
        if (backlog.isJoining()) {
            return backlog.isTooLarge(stats.queuedBytes(), loop.nanos());
        }
        return congested
                && loop.nanos() - congestedAt < CONGESTED_NANOS_MAX
                && loop.nanos() - progressAt < STALLED_NANOS;
    }

    /** The next transfer is an image of the tree. Any thread. */
    void expectState() {
        progressAt = loop.nanos();
        sendingState = true;
    }

    /**
     * Returns true once if the image has made no progress for so long. The caller must then close
     * the link. Replica thread.
     */
    boolean giveUpState(long idleMillis) {
        boolean idle =
                sendingState
                        && loop.nanos() - progressAt >= TimeUnit.MILLISECONDS.toNanos(idleMillis);
        if (idle) {
            sendingState = false;
        }
        return idle;
    }

    /** Any thread. */
    boolean isSendingState() {
        return sendingState;
    }

    /** Whether the wire is closed. Any thread. */
    boolean isReleased() {
        return released;
    }

    /** Any thread. */
    @Override
    public void moved() {
        progressAt = loop.nanos();
        moved.run();
    }

    @Override
    public void done() {
        sendingState = false;
        transferring = false;
        pump();
    }

    /** The wire is closed. */
    void release() {
        for (Outgoing item : queue) {
            if (item instanceof Piece piece) {
                piece.release();
            }
        }
        released = true;
        queue.clear();
        queuedBytes = 0;
    }
}
