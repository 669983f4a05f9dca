package zabra.consensus.zab.handover;

import static zabra.protocol.quorum.LeaderPreference.LAST_RESORT;
import static zabra.protocol.quorum.LeaderPreference.NORMAL;
import static zabra.protocol.quorum.LeaderPreference.PREFERRED;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;

/** Decides which follower should lead next. */
record Successors(Server server, Leader leader, Voters voters) {
    /** The successors of a leader that cannot go on, the best first. All others keep up. */
    List<Learner> whenNeeded() {
        List<Learner> all = inOrder(this::bestWhenNeeded);
        return all.stream().filter(each -> each.equals(all.getFirst()) || keepsUp(each)).toList();
    }

    private Learner bestWhenNeeded(Predicate<Learner> counts) {
        Learner best = voters.best(counts.and(Learner::supportsHandover));
        if (best == null || best.preference() == PREFERRED) {
            return best;
        }
        Learner better = steady(counts, PREFERRED);
        if (better == null && best.preference() == LAST_RESORT) {
            better =
                    voters.best(
                            counts.and(
                                    other -> keepsUp(other) && other.preference() != LAST_RESORT));
        }
        return better == null ? best : better;
    }

    /** The steady followers with a higher preference than this leader, the best first. */
    List<Learner> preferred() {
        LeaderPreference own = server.preferences().own();
        return inOrder(counts -> {
            Learner better = own == PREFERRED ? null : steady(counts, PREFERRED);
            return better == null && own == LAST_RESORT ? steady(counts, NORMAL) : better;
        });
    }

    /** Chooses the best of the remaining followers, until that gives null. */
    private static List<Learner> inOrder(Function<Predicate<Learner>, Learner> best) {
        List<Learner> found = new ArrayList<>();
        Predicate<Learner> remains = learner -> !found.contains(learner);
        for (Learner next = best.apply(remains); next != null; next = best.apply(remains)) {
            found.add(next);
        }
        return found;
    }

    private Learner steady(Predicate<Learner> counts, LeaderPreference wanted) {
        return voters.best(
                counts.and(learner ->
                        keepsUp(learner)
                                && learner.preference() == wanted
                                && server.now() - learner.servingSince()
                                        >= server.preferences().waitMillis(learner.sid(), wanted)));
    }

    private boolean keepsUp(Learner learner) {
        return learner.supportsHandover() && learner.owesSince() >= server.now() - lagMillisMax();
    }

    /** Half the time that a leader that cannot go on has for its preparation. */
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

    /** What this leader knows against a move to that server, without any probe. */
    MoveAnswer check(long sid) {
        if (!server.roster().isVoter(sid) || server.roster().quorums().weight(sid) == 0) {
            return new MoveAnswer(MoveVerdict.NO_VOTER, sid);
        }
        Learner wanted = find(sid);
        if (wanted == null) {
            return new MoveAnswer(MoveVerdict.ABSENT, sid);
        }
        for (Learner learner : leader.learners()) {
            if (learner.isIntroduced() && !learner.supportsHandover()) {
                MoveVerdict why = learner.isServing() ? MoveVerdict.ZOOKEEPER : MoveVerdict.JOINING;
                return new MoveAnswer(why, learner.sid());
            }
        }
        if (!wanted.isVoter()) {
            return new MoveAnswer(MoveVerdict.JOINING, sid);
        }
        return new MoveAnswer(keepsUp(wanted) ? MoveVerdict.POSSIBLE : MoveVerdict.BEHIND, sid);
    }
}
