package zabra.consensus.zab;

import java.util.ArrayDeque;
import java.util.List;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;

/**
 * The leader's side of the fast failover. A ping that a quorum answers proves that no later leader
 * was established when it was sent. That time is the lease of this server, and it is passed on to
 * the learners.
 */
final class Leases {
    private record Round(long number, long sentMillis) {}

    private final PhaseContext member;
    private final Failover failover;
    private final long epoch;

    /** The rounds of pings that no quorum has answered yet. */
    private final ArrayDeque<Round> rounds = new ArrayDeque<>();

    /** No NEWLEADER was sent before this time. */
    private final long startMillis;

    /** The running time since which these rounds have waited without any answer of a quorum. */
    private long waitingSince;

    Leases(PhaseContext member, long epoch) {
        this.member = member;
        this.epoch = epoch;
        failover = member.failover();
        startMillis = member.now();
    }

    /** A quorum has acknowledged NEWLEADER. */
    void established(List<LearnerState> learners) {
        failover.setInterval(interval(learners));
        failover.confirm(startMillis);
    }

    /**
     * A learner that knows no leases would answer its clients while the next leader expires them.
     */
    private int interval(List<LearnerState> learners) {
        boolean on =
                failover.isEnabled()
                        && member.roster().quorums().voters().size() > 1
                        && learners.stream().allMatch(LearnerState::hasHeartbeats);
        return on ? member.options().timing().heartbeatMillis() : 0;
    }

    /** Switches the fast failover on or off, if the learners have changed. */
    void review(List<LearnerState> learners) {
        int interval = interval(learners);
        if (interval != failover.intervalMillis()) {
            failover.setInterval(interval);
            learners.stream()
                    .filter(learner -> learner.stage() == LearnerState.Stage.SERVING)
                    .forEach(this::announce);
        }
    }

    void announce(LearnerState learner) {
        if (learner.hasHeartbeats()) {
            learner.link().send(new Heartbeats(failover.intervalMillis()));
        }
    }

    void pinged(long round) {
        if (rounds.isEmpty()) {
            waitingSince = member.pace().running();
        }
        rounds.add(new Round(round, member.now()));
    }

    /** A quorum has answered all rounds up to this one. */
    void answered(long round) {
        while (!rounds.isEmpty() && rounds.element().number <= round) {
            failover.confirm(rounds.remove().sentMillis);
            waitingSince = member.pace().running();
        }
    }

    /** For how long no quorum has answered. The pauses of this server do not count. */
    long unansweredMillis() {
        return rounds.isEmpty() ? 0 : member.pace().running() - waitingSince;
    }

    /**
     * Repeats the ping of this round on the election connection, for each learner that has left a
     * ping on its link unanswered for a heartbeat. Data may fill that link in either direction.
     */
    void pingDelayed(List<LearnerState> learners, long round) {
        if (!failover.isOn()) {
            return;
        }
        for (LearnerState learner : learners) {
            if (learner.unansweredSince() <= member.now() - failover.intervalMillis()) {
                member.effects().sendLease(learner.sid(), new LeaseMessage.Ping(epoch, round));
            }
        }
    }

    /**
     * Answers a learner's reply on its link. While the learner's last lease is young, the answer
     * waits for the next ping, so that an idle learner wakes once for each heartbeat.
     */
    void grantOnLink(LearnerState learner, long nextPingMillis) {
        if (learner.hasHeartbeats()) {
            sendWaiting(learner);
            learner.lease().replied(member.now());
            long youngMillis = member.options().timing().leaseMinMillis() / 2;
            if (!failover.isOn()
                    || learner.lease().confirmedMillis() < nextPingMillis - youngMillis) {
                sendWaiting(learner);
            }
        }
    }

    /** Sends the lease that waits for the next ping, if there is one. */
    void sendWaiting(LearnerState learner) {
        learner.lease().take(failover.confirmedMillis()).ifPresent(learner.link()::send);
    }

    /** Answers a learner's reply on the election connection. */
    void grant(LearnerState learner, long round) {
        int ageMillis = LearnerLease.ageMillis(member.now(), failover.confirmedMillis());
        member.effects().sendLease(learner.sid(), new LeaseMessage.Lease(epoch, round, ageMillis));
    }
}
