package zabra.consensus.zab;

import java.util.ArrayDeque;
import java.util.List;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Lease;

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

    /** Answers a learner's reply on its link. */
    void grant(LearnerState learner) {
        if (learner.hasHeartbeats()) {
            learner.link().send(new Lease(ageMillis()));
        }
    }

    /** Answers a learner's reply on the election connection. */
    void grant(LearnerState learner, long round) {
        member.effects()
                .sendLease(learner.sid(), new LeaseMessage.Lease(epoch, round, ageMillis()));
    }

    private int ageMillis() {
        return Math.clamp(member.now() - failover.confirmedMillis(), 0, Integer.MAX_VALUE);
    }
}
