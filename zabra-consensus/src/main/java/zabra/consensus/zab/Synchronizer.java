package zabra.consensus.zab;

import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.txn.PastDigest;

/** Sends a learner what it lacks of its leader's history. {@link SyncPlan} decides how. */
final class Synchronizer {
    private final PhaseContext member;
    private final History history;
    private final Broadcast broadcast;
    private final long epoch;
    private final long startMillis;

    /** Whether a learner waits until its last transactions are committed. */
    private boolean waitsForCommit;

    Synchronizer(PhaseContext member, long epoch, Broadcast broadcast) {
        this.member = member;
        history = member.history();
        this.broadcast = broadcast;
        this.epoch = epoch;
        startMillis = member.now();
    }

    /**
     * The end of the leader's history that is committed, or will be when the epoch is established.
     */
    private long committed() {
        return broadcast.isEstablished() ? history.delivered() : history.lastLogged();
    }

    /** Synchronizes all learners that have accepted the epoch. */
    void beginWaiting(Learners learners) {
        for (LearnerState learner : learners.all()) {
            if (learner.stage() == LearnerState.Stage.PROMISED) {
                begin(learner);
            }
        }
    }

    boolean waitsForCommit() {
        return waitsForCommit;
    }

    /** More transactions are committed. */
    void committed(Learners learners) {
        if (waitsForCommit) {
            waitsForCommit = false;
            beginWaiting(learners);
        }
    }

    /** Synchronizes a learner that has accepted the epoch. */
    void begin(LearnerState learner) {
        long committed = committed();
        if (learner.lastZxid() > committed && learner.lastZxid() <= history.lastLogged()) {
            // The learner has transactions that are not committed yet. They must not count as
            // committed, and must not be removed either, because their acknowledgement may have
            // counted. So the learner waits for the commit.
            waitsForCommit = true;
            return;
        }
        SyncPlan plan =
                SyncPlan.choose(
                        learner.lastZxid(),
                        history.window(),
                        committed,
                        member.options().sync().alwaysSnapshot(),
                        learner.isZabra());
        if (plan instanceof SyncPlan.Locate && mayHoldClients(learner)) {
            located(learner, history.window().previousEnd(), PastDigest.UNKNOWN);
        } else if (plan instanceof SyncPlan.Locate) {
            learner.enter(LearnerState.Stage.LOCATING, member.now());
            member.effects().locate(learner.link(), learner.lastZxid());
        } else {
            send(learner, plan, committed, PastDigest.UNKNOWN);
        }
    }

    /**
     * Whether the learner may be the previous leader, back from a pause that its clients can sit
     * out. A snapshot would disconnect them, so it gets the log, however long that is.
     */
    private boolean mayHoldClients(LearnerState learner) {
        long previousEnd = history.window().previousEnd();
        return learner.hasHeartbeats()
                && member.now() - startMillis < member.options().timing().syncMillis()
                && Zxid.epoch(history.lastLogged()) == epoch
                && previousEnd > 0
                && learner.lastZxid() >= previousEnd
                && Zxid.epoch(learner.lastZxid()) < epoch;
    }

    void located(LearnerState learner, long found, PastDigest past) {
        long committed = committed();
        send(
                learner,
                SyncPlan.located(learner.lastZxid(), found, committed, learner.isZabra()),
                committed,
                learner.isZabra() ? past : PastDigest.UNKNOWN);
    }

    /** All in one event: the next proposal or commit must follow directly. */
    private void send(LearnerState learner, SyncPlan plan, long committed, PastDigest past) {
        Link link = learner.link();
        switch (plan) {
            case SyncPlan.FromLast(long after) -> {
                link.send(new Diff(committed));
                sendDifference(learner, after, committed);
            }
            case SyncPlan.Truncate(long to) -> {
                link.send(new Trunc(to));
                sendDifference(learner, to, committed);
            }
            case SyncPlan.Snapshot _ -> {
                // The state must not be older than the history. Until the rest arrives, the
                // learner's disk would lack committed transactions that it had before.
                history.applyUpTo(committed);
                sendCommitted(link, member.effects().sendSnapshot(link, past), committed);
            }
            case SyncPlan.Locate _ -> throw new IllegalStateException("nothing to send yet");
        }
        Memberships memberships = member.roster().now();
        // A change that is proposed later comes as a proposal.
        Membership announced =
                broadcast.isEstablished() ? memberships.current() : memberships.latest();
        link.send(new NewLeader(epoch, announced.text()));
        long sent = learner.isFollower() ? sendOpenProposals(link, committed) : committed;
        learner.synchronizing(committed, sent, member.now());
        broadcast.add(learner);
    }

    /**
     * Sends the proposals that are not committed yet, and returns the last zxid that the follower
     * was sent. These proposals follow NEWLEADER, because many ZooKeepers forget an earlier open
     * proposal, and fail when its commit arrives.
     */
    private long sendOpenProposals(Link link, long committed) {
        Window window = history.window();
        long sent = committed;
        for (int i = window.countUpTo(committed); i < window.size(); i++) {
            link.send(window.get(i));
            sent = window.get(i).zxid();
        }
        return sent;
    }

    private void sendDifference(LearnerState learner, long after, long committed) {
        if (learner.hasHeartbeats()) {
            history.window().checksum(after).ifPresent(learner.link()::send);
        }
        sendCommitted(learner.link(), after, committed);
        member.effects().historySent();
    }

    private void sendCommitted(Link link, long after, long committed) {
        Window window = history.window();
        if (after < window.floor()) {
            link.sendHistory(after, window.floor());
        }
        int from = window.countUpTo(after);
        int end = window.countUpTo(committed);
        if (from < end) {
            link.sendHistory(window.list(from, end));
        }
    }
}
