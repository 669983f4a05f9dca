package zabra.consensus.zab.handover;

import static zabra.protocol.quorum.LeaderPreference.LAST_RESORT;
import static zabra.protocol.quorum.LeaderPreference.NORMAL;
import static zabra.protocol.quorum.LeaderPreference.PREFERRED;

import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;

/** Decides which follower should lead next, and whether it can without harm to any client. */
record Successors(Server server, Leader leader, Voters voters) {
    /** The successor of a leader that cannot go on; null if there is none. */
    Learner whenNeeded() {
        Learner best = voters.best(Learner::supportsHandover);
        if (best == null || preference(best) == PREFERRED) {
            return best;
        }
        Learner better = steady(PREFERRED);
        if (better == null && preference(best) == LAST_RESORT) {
            better = voters.best(other -> keepsUp(other) && preference(other) != LAST_RESORT);
        }
        return better == null ? best : better;
    }

    /** A steady follower with a higher preference than this leader; null if there is none. */
    Learner preferred() {
        LeaderPreference own = server.preferences().own();
        Learner better = own == PREFERRED ? null : steady(PREFERRED);
        return better == null && own == LAST_RESORT ? steady(NORMAL) : better;
    }

    private Learner steady(LeaderPreference wanted) {
        return voters.best(learner ->
                keepsUp(learner)
                        && learner.preference().orElse(null) == wanted
                        && server.now() - learner.servingSince()
                                >= server.preferences().waitMillis(learner.sid(), wanted));
    }

    private static LeaderPreference preference(Learner learner) {
        return learner.preference().orElse(NORMAL);
    }

    private boolean keepsUp(Learner learner) {
        return learner.supportsHandover() && learner.owesSince() >= server.now() - lagMillisMax();
    }

    /** Half the time that a preparation has. */
    private long lagMillisMax() {
        return server.ticks(1) / 4;
    }

    /** The learner with this number; null if it is not connected. */
    Learner find(long sid) {
        for (Learner learner : leader.learners()) {
            if (learner.isIntroduced() && learner.sid() == sid) {
                return learner;
            }
        }
        return null;
    }

    /** Whether another server can take over from this leader, which could also go on. */
    MoveAnswer check(long sid, DiskLag disk) {
        if (!server.roster().isVoter(sid) || server.roster().quorums().weight(sid) == 0) {
            return new MoveAnswer(MoveVerdict.NO_VOTER, sid);
        }
        Learner wanted = find(sid);
        if (wanted == null) {
            return new MoveAnswer(MoveVerdict.ABSENT, sid);
        }
        for (Learner learner : leader.learners()) {
            if (learner.isIntroduced() && !learner.supportsHandover()) {
                return new MoveAnswer(
                        learner.isServing() ? MoveVerdict.ZOOKEEPER : MoveVerdict.JOINING,
                        learner.sid());
            }
        }
        if (!wanted.isVoter()) {
            return new MoveAnswer(MoveVerdict.JOINING, sid);
        }
        if (wanted.preference().isEmpty()) {
            return new MoveAnswer(MoveVerdict.OLD_SUCCESSOR, sid);
        }
        if (disk.lagMillis() > lagMillisMax()) {
            return new MoveAnswer(MoveVerdict.SLOW_DISK, server.sid());
        }
        return new MoveAnswer(keepsUp(wanted) ? MoveVerdict.POSSIBLE : MoveVerdict.BEHIND, sid);
    }
}
