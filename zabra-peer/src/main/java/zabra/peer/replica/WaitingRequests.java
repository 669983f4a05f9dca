package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.function.Predicate;
import zabra.consensus.zab.Link;
import zabra.peer.limits.Account;

/**
 * Requests that a leader or a single server cannot process yet, in order. Those of its own clients
 * are limited by the lanes. Those of learners are charged here: the leader cannot stop reading
 * them, because the acknowledgements that it waits for come on the same links. Replica thread only.
 */
final class WaitingRequests {
    private record Waiting(Link learner, long bytes, Runnable process) {}

    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
    private final Account forwarded;

    WaitingRequests(Account forwarded) {
        this.forwarded = forwarded;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /**
     * Whether learners have sent more than fits, as a ZooKeeper or a server with a larger heap may.
     */
    boolean isFull() {
        return forwarded.isFull();
    }

    void add(Runnable process) {
        add(null, 0, process);
    }

    void add(Link learner, long bytes, Runnable process) {
        forwarded.add(bytes);
        queue.add(new Waiting(learner, bytes, process));
    }

    void processFirst() {
        Waiting first = queue.remove();
        forwarded.add(-first.bytes());
        first.process().run();
    }

    /** Drops the requests of a learner that is gone. Its clients have lost their connections. */
    void removeAll(Link learner) {
        Predicate<Waiting> lost = each -> learner.equals(each.learner());
        forwarded.add(-queue.stream().filter(lost).mapToLong(Waiting::bytes).sum());
        queue.removeIf(lost);
    }
}
