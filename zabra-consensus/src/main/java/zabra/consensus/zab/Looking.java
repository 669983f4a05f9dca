package zabra.consensus.zab;

import java.util.Optional;
import zabra.consensus.election.Election;
import zabra.consensus.election.Remains;
import zabra.consensus.election.Standing;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;

/**
 * The phase between two roles. First everything that the last role was writing must be on disk, so
 * that the vote matches what a restart would find. Then the election decides.
 *
 * <p>A follower may decide sooner than the leader that it voted for. So servers that connect
 * meanwhile wait without an answer.
 */
final class Looking implements Phase {
    private final PhaseContext member;
    private final Callers callers;
    private final IncomingCopy copy;
    private boolean electing;

    /** Since when other voters have taken this server for elected. */
    private long chosenSince = Learners.NEVER;

    Looking(PhaseContext member) {
        this.member = member;
        copy = new IncomingCopy(member);
        // A caller that waits longer follows an earlier election, and its vote may be needed.
        long electionMillis = member.options().timing().electionWaitMillis();
        callers = new Callers(member, 0, member.ticks(1) + electionMillis);
    }

    void start() {
        member.roster().forgetHeard();
        proceed();
    }

    private void proceed() {
        History history = member.history();
        if (electing || !history.isSettled()) {
            return;
        }
        if (member.replica().isUnloaded()) {
            history.reload();
            return;
        }
        long epoch = Zxid.epoch(history.lastLogged());
        if (epoch > history.currentEpoch() && epoch <= history.acceptedEpoch()) {
            // The synchronization with its leader was interrupted. But a history without gaps that
            // has a transaction of an epoch also has everything that the epoch began with.
            history.storeCurrentEpoch(epoch);
            return;
        }
        electing = true;
        member.elect();
    }

    @Override
    public boolean keepsVotes() {
        return !electing || copy.isReceiving();
    }

    @Override
    public void readmit() {
        if (!keepsVotes()) {
            member.voting().readmit(copy);
        }
    }

    @Override
    public void voted(long from, Notification notification) {
        boolean votesAgain = member.voting().learnMembers(from, notification);
        if (keepsVotes()) {
            return;
        }
        if (member.voting().mustForget()) {
            member.outgoingCopies().close();
            member.voting().abstain(new Remains.Nothing());
            member.history().forget();
            member.look(
                    "the other voters have data from elsewhere, and this server has no znodes of"
                            + " its own, so it now counts as empty");
        } else if (votesAgain) {
            member.voting().look();
        } else if (member.roster().isVoter(from) && isChosenBy(from, notification)) {
            chosenSince = Math.min(chosenSince, member.now());
            if (member.now() - chosenSince > member.ticks(2)) {
                member.voting()
                        .withdraw("other voters have elected this server, but it hears no quorum");
            }
        }
    }

    /**
     * Whether a voter waits for this server as its leader, or has given that up. During a change of
     * the members, rounds also rise by themselves.
     */
    private boolean isChosenBy(long voter, Notification theirs) {
        Election.Vote own = member.voting().election().vote();
        long sid = member.options().sid();
        if (own.leader() != sid
                || member.voting().abstention().isPresent()
                || member.voting().ignores(voter, theirs)
                || Standing.abstains(theirs)
                || member.roster().now().proposed().isPresent()
                || theirs.proposed() != null) {
            return false;
        }
        return theirs.state() == PeerState.LOOKING
                ? theirs.electionEpoch() > own.round()
                : theirs.leader() == sid && theirs.electionEpoch() == own.round();
    }

    @Override
    public void decided(long elected) {
        if (elected == member.options().sid()) {
            member.lead(callers.take());
        } else {
            close();
            member.follow(elected);
        }
    }

    @Override
    public void close() {
        copy.close();
        callers.close();
    }

    @Override
    public void accepted(Link link) {
        if (member.history().isSettled()) {
            callers.accepted(link);
        } else {
            // This server has not voted yet, and its disk may hang. The caller follows an earlier
            // election.
            link.close();
        }
    }

    @Override
    public void message(Link link, QuorumMessage message) {
        if (message instanceof QuorumMessage.CopyRequest(LearnerInfo info)
                && !keepsVotes()
                && callers.release(link)) {
            member.outgoingCopies().give(link, info.sid());
        } else {
            callers.message(link, message);
            copy.message(link, message);
        }
    }

    @Override
    public void dialed(long whom, Link connected) {
        copy.dialed(whom, connected);
    }

    @Override
    public void dialFailed(long whom) {
        copy.dialFailed(whom);
    }

    @Override
    public void progress(Link link) {
        copy.progress(link);
    }

    @Override
    public void snapshotReceived(Link link, Optional<Membership> membership) {
        copy.received(link, membership);
    }

    @Override
    public void closed(Link link) {
        callers.closed(link);
        copy.closed(link);
    }

    @Override
    public void durable() {
        proceed();
    }

    @Override
    public void stored(boolean done) {
        proceed();
    }

    @Override
    public void time() {
        callers.time();
        copy.time();
    }

    @Override
    public long nextMillis() {
        return Math.min(
                Math.min(callers.nextMillis(), copy.nextMillis()),
                keepsVotes() ? Learners.NEVER : member.voting().nextMillis());
    }

    @Override
    public void resign() {
        member.shutdown().resigned();
    }

    @Override
    public void leave() {
        member.leave(-1, 0);
    }

    @Override
    public long leader() {
        return -1;
    }
}
