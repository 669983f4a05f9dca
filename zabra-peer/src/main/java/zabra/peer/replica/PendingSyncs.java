package zabra.peer.replica;

import java.util.ArrayDeque;
import zabra.consensus.Consensus;
import zabra.consensus.zab.Link;
import zabra.peer.exchange.ClientRequest;
import zabra.protocol.quorum.QuorumMessage;

/** Syncs of clients and learners that wait for a barrier, in order. Replica thread only. */
final class PendingSyncs {
    /** Who waits: a client of this server, a learner for one of its clients, or this server. */
    private sealed interface Waiting {
        /**
         * @param proposed the last transaction that was proposed before it
         */
        record Client(ClientRequest sync, long proposed) implements Waiting {}

        record Learner(Link link) implements Waiting {}

        record Own(Runnable reached) implements Waiting {}
    }

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long reached;

    /**
     * @param proposed the last transaction that is proposed now
     */
    void add(ClientRequest sync, long proposed, Consensus consensus) {
        consensus.barrier(add(new Waiting.Client(sync, proposed)));
    }

    void add(Link learner, long sid, Consensus consensus) {
        consensus.barrier(add(new Waiting.Learner(learner)), sid);
    }

    void add(Runnable reached, Consensus consensus) {
        consensus.barrier(add(new Waiting.Own(reached)));
    }

    /** Returns the token. */
    private long add(Waiting who) {
        waiting.add(who);
        return reached + waiting.size();
    }

    void reached(long token) {
        while (reached < token) {
            reached++;
            switch (waiting.remove()) {
                case Waiting.Client(ClientRequest sync, long proposed) -> sync.reach(proposed);
                case Waiting.Learner(Link link) -> link.send(new QuorumMessage.Sync());
                case Waiting.Own(Runnable action) -> action.run();
            }
        }
    }

    /** This server does not lead any more: nobody gets an answer. */
    void abandon() {
        reached += waiting.size();
        waiting.clear();
    }
}
