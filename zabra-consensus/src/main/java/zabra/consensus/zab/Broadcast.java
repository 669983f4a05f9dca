package zabra.consensus.zab;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.consensus.quorum.Roster;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.InformAndActivate;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Request;
import zabra.protocol.quorum.QuorumMessage.Revalidate;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/**
 * One established epoch from the leader's side. Every learner gets the history, and in the same
 * event it begins to get all proposals, so that it misses none. A proposal is committed when a
 * quorum has it on disk. This server counts, too, when its own disk has it.
 */
final class Broadcast {
    private final PhaseContext member;
    private final History history;
    private final List<LearnerState> learners = new ArrayList<>();
    private final Roster roster;
    private final Tally acks;
    private final Tally answers;

    /** The memberships by which both are counted; see {@link Roster#count}. */
    private int membership;

    private final Barriers barriers = new Barriers();
    private final Leases leases;
    private boolean established;
    private long proposed;
    private long committed;
    private long round;
    private long roundBatch = -1;
    private long nextPing;

    Broadcast(PhaseContext member, long epoch) {
        this.member = member;
        history = member.history();
        roster = member.roster();
        membership = roster.count();
        leases = new Leases(member, epoch);
        nextPing = member.now();
        proposed = Zxid.of(epoch, 0);
        committed = proposed;
        acks = new Tally(roster.quorums(), committed);
        answers = new Tally(roster.quorums(), 0);
    }

    boolean isEstablished() {
        return established;
    }

    /** The last proposal; with counter 0 if there is none. */
    long proposed() {
        return proposed;
    }

    boolean isAllCommitted() {
        return committed == proposed;
    }

    /** Whether this epoch has no more zxids. */
    boolean isExhausted() {
        return Zxid.counter(proposed) == member.options().lastCounter();
    }

    /**
     * From now on the learner gets everything that happens. What happened before was queued in the
     * same event.
     */
    void add(LearnerState learner) {
        if (learner.lastZxid() < 0) {
            // It has lost the proposals that it had acknowledged, and will vote without them.
            acks.forget(learner.sid());
        }
        learners.add(learner);
    }

    void remove(LearnerState learner) {
        learners.remove(learner);
    }

    /** A quorum has the initial history. */
    void established() {
        established = true;
        // That history may end with a change of the members, which is committed now.
        recount();
        leases.established(learners);
    }

    /** Lets a synchronized learner serve its clients. */
    void serve(LearnerState learner) {
        leases.review(learners);
        leases.announce(learner);
        learner.serving(member.now());
        learner.link().send(new UpToDate());
        if (learner.hasHeartbeats()) {
            // Its clients wait for the first lease.
            pingRegularly();
        }
    }

    void propose(Proposal proposal) {
        proposed = proposal.zxid();
        history.append(proposal);
        for (LearnerState learner : learners) {
            if (learner.isFollower()) {
                learner.link().send(proposal);
                learner.proposed(proposed, member.now());
            }
        }
        recount();
    }

    /** Counts again, if a change of the membership was proposed or committed. */
    private void recount() {
        if (membership == roster.count()) {
            return;
        }
        membership = roster.count();
        acks.decideBy(roster.quorums());
        answers.decideBy(roster.quorums());
        long sid = member.options().sid();
        acks.reach(sid, history.durable());
        answers.reach(sid, round);
        for (LearnerState learner : learners) {
            if (learner.isVoter() && learner.isAtLeast(LearnerState.Stage.SYNCHRONIZED)) {
                acks.reach(learner.sid(), learner.acked());
                answers.reach(learner.sid(), learner.answeredRound());
            }
        }
    }

    /** A message from a learner that is synchronized. */
    void message(LearnerState learner, QuorumMessage message) throws Breach {
        switch (message) {
            case Ack(long zxid) -> acked(learner, zxid);
            case PingReply m -> answered(learner, m);
            case Request _, Revalidate _ ->
                    member.effects().fromLearner(learner.link(), learner.sid(), message);
            default -> throw learner.unexpected(message);
        }
    }

    private void acked(LearnerState learner, long zxid) throws Breach {
        if (Zxid.counter(zxid) == 0 && Zxid.epoch(zxid) == Zxid.epoch(proposed)) {
            // The acknowledgement of UPTODATE.
            return;
        }
        if (zxid > learner.sent()) {
            throw new Breach(
                    "it acknowledged "
                            + Zxid.toString(zxid)
                            + ", but was sent only up to "
                            + Zxid.toString(learner.sent()));
        }
        if (Zxid.epoch(zxid) < Zxid.epoch(proposed)) {
            // ZooKeeper 3.4 acknowledges NEWLEADER, and then parts of the history before it, too.
            return;
        }
        if (zxid > learner.acked()) {
            learner.acked(zxid, member.now());
            if (learner.isVoter()) {
                count(learner.sid(), zxid);
            }
        }
    }

    /** More of this server's log is on disk. */
    void durable() {
        count(member.options().sid(), history.durable());
    }

    private void count(long sid, long zxid) {
        acks.reach(sid, zxid);
        // A new membership that is committed may have acknowledged more than the one before.
        while (acks.quorum() > committed) {
            commit(acks.quorum());
        }
    }

    /**
     * An acknowledgement of a proposal that was sent after a barrier proves as much as an answer to
     * its ping. So a barrier is reached after all earlier proposals, and before all later ones.
     * This order matters: a ZooKeeper follower matches answers to its requests by their order
     * alone, and hangs for ever if a sync comes too late.
     */
    private void commit(long upTo) {
        while (barriers.isFirstBefore(upTo)) {
            long before = barriers.first();
            announce(before);
            barriers.reach(Long.MAX_VALUE, before, member.effects());
        }
        announce(upTo);
        reachBarriers();
    }

    private void announce(long upTo) {
        long change = roster.proposedWithin(committed, upTo);
        if (change > 0) {
            commitAll(change - 1);
            activate(change);
        }
        commitAll(upTo);
    }

    /**
     * A new membership is in force. This server goes on as the leader, also if it does not belong
     * to it any more; {@link Leading} then hands over.
     */
    private void activate(long change) {
        Proposal proposal = history.window().get(history.window().countUpTo(change) - 1);
        long sid = member.options().sid();
        committed = change;
        for (LearnerState learner : learners) {
            learner.link()
                    .send(
                            learner.isFollower()
                                    ? new CommitAndActivate(change, sid)
                                    : new InformAndActivate(change, sid, proposal.txn()));
        }
        history.commit(change);
        recount();
    }

    private void commitAll(long upTo) {
        if (upTo <= committed) {
            return;
        }
        long from = committed;
        committed = upTo;
        Commit last = new Commit(upTo);
        for (LearnerState learner : learners) {
            if (!learner.isFollower()) {
                inform(learner, from, upTo);
            } else if (learner.isZabra()) {
                learner.link().send(last);
            } else {
                for (long zxid = from + 1; zxid < upTo; zxid++) {
                    learner.link().send(new Commit(zxid));
                }
                learner.link().send(last);
            }
        }
        history.commit(upTo);
    }

    private void inform(LearnerState learner, long from, long upTo) {
        Window window = history.window();
        int end = window.countUpTo(upTo);
        for (int i = window.countUpTo(from); i < end; i++) {
            Proposal proposal = window.get(i);
            learner.link().send(new Inform(proposal.zxid(), proposal.txn()));
        }
    }

    // ---- pings and barriers

    /** Pings all synchronized learners. */
    void pingRegularly() {
        int interval = Math.max(1, member.options().timing().tickMillis() / 2);
        if (established) {
            leases.review(learners);
            interval = member.failover().isOn() ? member.failover().intervalMillis() : interval;
        }
        ping();
        leases.pingDelayed(learners, round);
        nextPing = member.now() + interval;
    }

    private void ping() {
        round++;
        roundBatch = member.pace().batch();
        Ping ping = new Ping(proposed);
        for (LearnerState learner : learners) {
            if (learner.isAtLeast(LearnerState.Stage.SYNCHRONIZED)) {
                leases.sendWaiting(learner);
                learner.link().send(ping);
                // Before UPTODATE a learner must hear from its leader, but does not answer.
                if (learner.stage() == LearnerState.Stage.SERVING) {
                    learner.pinged(round, proposed, member.now());
                }
            }
        }
        answers.reach(member.options().sid(), round);
        if (established) {
            leases.pinged(round);
            leases.answered(answers.quorum());
        }
    }

    /** See {@link Leases#unansweredMillis}. */
    long unansweredMillis() {
        return leases.unansweredMillis();
    }

    /** The time of the next ping. */
    long nextPing() {
        return nextPing;
    }

    private void answered(LearnerState learner, PingReply reply) throws Breach {
        if (!learner.answered(reply.zxid())) {
            throw new Breach(
                    "it answered a ping that was not sent, of " + Zxid.toString(reply.zxid()));
        }
        countAnswer(learner);
        member.effects().touched(learner.sid(), reply.touches(), learner.askedMillis());
        leases.grantOnLink(learner, nextPing);
    }

    /** A serving learner has answered a ping on the election connection. */
    void answered(LearnerState learner, LeaseMessage.Reply reply) {
        boolean complete =
                reply.round() > LeaseMessage.Reply.MORE_FOLLOWS && reply.round() <= round;
        if (complete) {
            learner.answeredOnElection(reply.round());
        }
        member.effects().touched(learner.sid(), reply.touches(), learner.askedMillis());
        if (complete) {
            countAnswer(learner);
            leases.grant(learner, reply.round());
        }
    }

    private void countAnswer(LearnerState learner) {
        if (learner.isVoter()) {
            answers.reach(learner.sid(), learner.answeredRound());
            leases.answered(answers.quorum());
            reachBarriers();
        }
    }

    /** See {@link zabra.consensus.Consensus#barrier}. */
    void barrier(long token) {
        boolean inFlight = !barriers.isEmpty() && answers.quorum() < round;
        // Messages leave at the end of a batch, so a ping of this batch is newer than the barrier.
        if (roundBatch != member.pace().batch() && !inFlight) {
            ping();
        }
        barriers.add(token, roundBatch == member.pace().batch() ? round : round + 1, proposed);
        reachBarriers();
    }

    /**
     * A follower forwards a sync only while it follows this server, so the sync proves as much as
     * its answer to a ping. If the two are a quorum, no ping is needed.
     */
    void barrier(long token, long learnerSid) {
        if (isQuorumWith(learnerSid)) {
            barriers.addConfirmed(token, proposed);
            reachBarriers();
        } else {
            barrier(token);
        }
    }

    private boolean isQuorumWith(long learnerSid) {
        for (LearnerState learner : learners) {
            if (learner.sid() == learnerSid && learner.isVoter()) {
                return roster.quorums().containsQuorum(Set.of(member.options().sid(), learnerSid));
            }
        }
        return false;
    }

    private void reachBarriers() {
        barriers.reach(answers.quorum(), committed, member.effects());
        if (barriers.newestRound() > round && answers.quorum() >= round) {
            ping();
            barriers.reach(answers.quorum(), committed, member.effects());
        }
    }
}
