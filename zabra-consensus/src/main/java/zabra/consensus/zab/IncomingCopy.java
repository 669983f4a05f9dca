package zabra.consensus.zab;

import java.util.Optional;
import zabra.consensus.election.Remains;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.txn.PastDigest;

/**
 * Fetches the tree of another voter for a voter that waits without data. Nobody leads, so no epoch
 * begins, and the voter still does not vote. {@link OutgoingCopies} is the other side.
 */
final class IncomingCopy {
    private enum Stage {
        IDLE,
        FAILED,
        DIALING,
        ASKED,
        RECEIVING
    }

    private final PhaseContext member;
    private Stage stage = Stage.IDLE;
    private long source;
    private Link link;
    private long zxid;

    /** The end of the present attempt, or of the pause after the last one. */
    private long dueAt;

    IncomingCopy(PhaseContext member) {
        this.member = member;
    }

    /** Asks that voter, unless an attempt is open or has just failed. */
    void ask(long voter) {
        if (stage == Stage.IDLE || (hasFailed() && member.now() >= dueAt)) {
            source = voter;
            enter(Stage.DIALING);
            member.effects().dialLeader(voter);
        }
    }

    boolean isOpen() {
        return stage != Stage.IDLE && !hasFailed();
    }

    boolean hasFailed() {
        return stage == Stage.FAILED;
    }

    /**
     * A voter finishes such a transfer before its next step, because the source may soon be gone.
     */
    boolean isReceiving() {
        return stage == Stage.RECEIVING;
    }

    private void enter(Stage next) {
        stage = next;
        dueAt = member.now() + member.options().timing().syncMillis();
    }

    void dialed(long whom, Link connected) {
        if (stage != Stage.DIALING || whom != source) {
            connected.close();
            return;
        }
        link = connected;
        enter(Stage.ASKED);
        link.send(new QuorumMessage.CopyRequest(Introduction.infoOf(member)));
    }

    void dialFailed(long whom) {
        if (stage == Stage.DIALING && whom == source) {
            fail();
        }
    }

    void message(Link from, QuorumMessage message) {
        if (!from.equals(link)) {
            return;
        }
        if (stage == Stage.ASKED
                && message instanceof Snap(long end, _)
                && end > Math.max(0, member.history().lastLogged())
                && Zxid.epoch(end) < PhaseContext.EPOCH_MAX) {
            zxid = end;
            enter(Stage.RECEIVING);
            member.outgoingCopies().close();
            // The other voters could otherwise begin a new ensemble meanwhile.
            member.voting().abstain(new Remains.Snapshot(end));
            member.effects().expectState();
        } else {
            fail();
        }
    }

    void progress(Link on) {
        if (on.equals(link) && isReceiving()) {
            enter(Stage.RECEIVING);
        }
    }

    /** Ends the calling phase if the tree is the one that was asked for. */
    void received(Link from, Optional<Membership> membership) {
        if (!from.equals(link) || !isReceiving()) {
            return;
        }
        History history = member.history();
        ReplicaQuestions.Comparison comparison =
                history.lastLogged() > 0
                        ? member.replica()
                                .compareSnapshot(0, history.lastLogged(), true, PastDigest.UNKNOWN)
                        : ReplicaQuestions.Comparison.UNKNOWN;
        if (Zxid.epoch(zxid) > history.acceptedEpoch()) {
            // A start refuses transactions of a later epoch than the accepted one.
            history.storeAcceptedEpoch(Zxid.epoch(zxid));
        }
        member.roster().replaced(membership);
        history.install(link, zxid, true, comparison);
        member.look("copied the tree of server " + source + ", which has no leader either");
    }

    void closed(Link lost) {
        if (lost.equals(link)) {
            fail();
        }
    }

    /** May end the calling phase. */
    private void fail() {
        boolean wasReceiving = isReceiving();
        close();
        stage = Stage.FAILED;
        dueAt = member.now() + member.options().timing().electionWaitMillis();
        if (wasReceiving) {
            member.look("the tree of server " + source + " has not arrived");
        }
    }

    /** Ends the present attempt, if there is one. */
    void close() {
        if (link != null) {
            link.close();
            link = null;
        }
        if (isOpen()) {
            stage = Stage.IDLE;
        }
    }

    void time() {
        if (isOpen() && member.isOver(dueAt)) {
            fail();
        }
    }

    long nextMillis() {
        return isOpen() || (hasFailed() && dueAt > member.now()) ? dueAt : Learners.NEVER;
    }
}
