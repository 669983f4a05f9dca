package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.function.Predicate;
import zabra.consensus.zab.Link;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryKind;
import zabra.protocol.OpCode;

/**
 * Requests that a leader or a single server cannot process yet, because memory is short or its turn
 * is over. Later requests wait behind them. Replica thread only.
 *
 * <p>The lanes limit the requests of this server's clients. Those of learners are charged here: the
 * leader cannot stop reading them, because the acknowledgements that it waits for come on the same
 * links.
 */
final class WaitingRequests {
    private record Waiting(Link learner, long bytes, Runnable process) {}

    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
    private final Proposer proposer;
    private final ReplicaMemory memory;
    private final LongWork longWork;
    private final Account forwarded;

    WaitingRequests(ReplicaParts parts, Proposer proposer) {
        this.proposer = proposer;
        this.memory = parts.memory();
        this.longWork = parts.longWork();
        this.forwarded = memory.budget().of(MemoryKind.FORWARDED);
    }

    /** Whether a request that comes now must wait. */
    boolean mustWait() {
        return !queue.isEmpty() || isBlocked();
    }

    /** The same for a request that may be {@link LongWork}. */
    boolean mustWait(OpCode op, long sessionId, int bodyBytes, boolean keeper) {
        return mustWait()
                || (longWork.defers(op, sessionId, bodyBytes, keeper) && proposer.isPrimary());
    }

    private boolean isBlocked() {
        return proposer.isPrimary() && !memory.mayPropose();
    }

    /**
     * Whether learners have sent more than fits, as a ZooKeeper or a server with a larger heap may.
     */
    boolean isFull() {
        return forwarded.isFull();
    }

    /** Processes a request now, or after those that wait. */
    void inOrder(Runnable process) {
        if (mustWait()) {
            add(process);
        } else {
            process.run();
        }
    }

    void add(Runnable process) {
        add(null, 0, process);
    }

    void add(Link learner, long bytes, Runnable process) {
        forwarded.add(bytes);
        queue.add(new Waiting(learner, bytes, process));
    }

    /** Whether {@link #processFirst} may be called. */
    boolean canContinue() {
        return !queue.isEmpty() && !isBlocked();
    }

    void processFirst() {
        Waiting first = queue.remove();
        forwarded.add(-first.bytes());
        first.process().run();
    }

    /** This server is not primary any more, so nothing blocks: each request is held or refused. */
    void processAll() {
        while (!queue.isEmpty()) {
            processFirst();
        }
    }

    /** Drops the requests of a learner that is gone. Its clients have lost their connections. */
    void removeAll(Link learner) {
        Predicate<Waiting> lost = each -> learner.equals(each.learner());
        forwarded.add(-queue.stream().filter(lost).mapToLong(Waiting::bytes).sum());
        queue.removeIf(lost);
    }
}
