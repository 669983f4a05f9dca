package zabra.consensus.zab;

import java.util.ArrayDeque;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Checksum;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.Proposal;

/**
 * Adds the leader's proposals and commits to the history of a learner.
 *
 * <p>Before NEWLEADER a transaction is appended and delivered when its commit comes. These
 * transactions are the initial history of the epoch, and must be on disk before NEWLEADER is
 * acknowledged. Between NEWLEADER and UPTODATE everything stays in memory, because the leader
 * expects no other acknowledgement than that of NEWLEADER. After UPTODATE a proposal is appended
 * when it comes, and delivered when it is committed, perhaps before it is on this disk.
 *
 * <p>Invariants: there is no gap between transactions, and commits come in the order of the
 * proposals.
 */
final class Proposals {
    private enum Stage {
        SYNCHRONIZING,
        HOLDING,
        LIVE
    }

    private final History history;
    private final ReplicaQuestions replica;
    private final long epoch;
    private final boolean leaderIsZabra;
    private final long snapshot;
    private final ArrayDeque<Proposal> pending = new ArrayDeque<>();
    private final ArrayDeque<Proposal> committedWhileHolding = new ArrayDeque<>();
    private Stage stage = Stage.SYNCHRONIZING;
    private long received;
    private long heldBytes;
    private long committed;

    /** Whether the leader is known to have the same data as this server. */
    private boolean compared;

    /**
     * @param history ends where the leader's transactions will begin
     * @param leaderIsZabra if so, a commit covers all transactions before it
     * @param snapshot the zxid of a state that was installed before; its transactions may come
     *     again; -1 if there was none
     */
    Proposals(
            History history,
            ReplicaQuestions replica,
            long epoch,
            boolean leaderIsZabra,
            long snapshot) {
        this.history = history;
        this.replica = replica;
        this.epoch = epoch;
        this.leaderIsZabra = leaderIsZabra;
        this.snapshot = snapshot;
        received = history.lastLogged();
        committed = received;
        compared = snapshot >= 0;
    }

    void propose(Proposal proposal) throws Breach {
        long zxid = proposal.zxid();
        if (zxid <= snapshot) {
            return;
        }
        // While an epoch is being synchronized, the leader's history may contain older epochs.
        boolean legal =
                Window.follows(zxid, received)
                        && (stage == Stage.SYNCHRONIZING
                                ? Zxid.epoch(zxid) <= epoch
                                : Zxid.epoch(zxid) == epoch);
        if (!legal) {
            if (stage == Stage.SYNCHRONIZING) {
                // The next attempt asks for the whole state. ZooKeeper can have a hole in its log,
                // and would send the same history again.
                history.dispute();
            }
            throw new Breach(
                    "it proposed " + Zxid.toString(zxid) + " after " + Zxid.toString(received));
        }
        if (!leaderIsZabra && snapshot < 0 && Zxid.epoch(zxid) != Zxid.epoch(received)) {
            compareAgain(zxid);
        }
        if (!compared) {
            compare(proposal);
        }
        received = zxid;
        pending.add(proposal);
        if (stage == Stage.LIVE) {
            history.append(proposal);
        }
    }

    /**
     * Requires another comparison at the first transaction of an epoch. ZooKeeper can leave the end
     * of the previous epoch out of a DIFF, and only a digest shows that. The comparison needs all
     * earlier transactions in the tree, so without them this server asks for the whole state.
     */
    private void compareAgain(long first) throws Breach {
        if (!pending.isEmpty() || !committedWhileHolding.isEmpty()) {
            history.dispute();
            throw new Breach(
                    "it proposed "
                            + Zxid.toString(first)
                            + " before this server could apply "
                            + Zxid.toString(received));
        }
        compared = false;
    }

    /**
     * A transaction has its time and a digest, so an equal one proves an equal history. Unlike the
     * comparison below, this needs no uncommitted transaction in the tree.
     */
    void compare(Checksum leaders) {
        compared |= history.window().checksum(received).filter(leaders::equals).isPresent();
    }

    /** An ensemble that has lost its data uses the same zxids again, for other transactions. */
    private void compare(Proposal first) throws Breach {
        if (stage != Stage.LIVE) {
            history.deliverEarly(history.lastLogged());
        }
        if (!replica.dependsOnTree(first)) {
            return;
        }
        history.applyUpTo(history.delivered());
        if (!replica.fits(first)) {
            history.dispute();
            throw new Breach(
                    "its transaction "
                            + Zxid.toString(first.zxid())
                            + " does not fit the data of this server");
        }
        compared = true;
    }

    /** A proposal and its commit in one message, for an observer. */
    void inform(Inform transaction) throws Breach {
        propose(new Proposal(transaction.zxid(), transaction.txn()));
        commit(transaction.zxid());
    }

    void commit(long zxid) throws Breach {
        if (zxid <= snapshot) {
            return;
        }
        Proposal head = pending.peek();
        if (head == null
                || (leaderIsZabra ? zxid < head.zxid() || zxid > received : zxid != head.zxid())) {
            throw new Breach(
                    "it committed "
                            + Zxid.toString(zxid)
                            + " outside "
                            + Zxid.toString(committed)
                            + ".."
                            + Zxid.toString(received));
        }
        while (head != null && head.zxid() <= zxid) {
            pending.remove();
            switch (stage) {
                case SYNCHRONIZING -> history.append(head);
                case HOLDING -> {
                    committedWhileHolding.add(head);
                    heldBytes += head.heapBytes();
                }
                case LIVE -> {}
            }
            committed = head.zxid();
            head = pending.peek();
        }
        if (committed != zxid) {
            throw new Breach("it committed " + Zxid.toString(zxid) + ", which was never proposed");
        }
        switch (stage) {
            case SYNCHRONIZING -> {
                if (leaderIsZabra && Zxid.epoch(committed) == epoch) {
                    // The epoch is established. Held clients need not wait for UPTODATE, and so
                    // the transactions need not fit into memory.
                    history.deliver(committed);
                } else {
                    history.deliverEarly(committed);
                }
            }
            case HOLDING -> {}
            case LIVE -> history.commit(committed);
        }
    }

    /**
     * NEWLEADER came.
     *
     * @param reach the announced end of the history; 0 if it was not announced
     */
    void hold(long reach) throws Breach {
        // If an epoch has no transactions, ZooKeeper announces its start as the end of the history.
        if (Zxid.counter(reach) != 0 && received < reach) {
            throw new Breach(
                    "its DIFF to " + Zxid.toString(reach) + " ended at " + Zxid.toString(received));
        }
        stage = Stage.HOLDING;
    }

    /** The heap of the transactions that were committed between NEWLEADER and UPTODATE. */
    long heldBytes() {
        return heldBytes;
    }

    /** UPTODATE came: the whole history is committed. */
    void confirm() {
        history.commit(history.lastLogged());
    }

    /** Appends the transactions that were kept in memory, and delivers those that are committed. */
    void goLive() {
        stage = Stage.LIVE;
        // Everything that the leader had applied when it finished sending its state was committed
        // before it sent UPTODATE.
        history.clearAfter(committed);
        committedWhileHolding.forEach(history::append);
        committedWhileHolding.clear();
        pending.forEach(history::append);
        history.commit(committed);
    }
}
