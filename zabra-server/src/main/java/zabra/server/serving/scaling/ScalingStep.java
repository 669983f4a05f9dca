package zabra.server.serving.scaling;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.server.config.StatefulSetConfig;

/**
 * One change of the membership: one server joins or leaves.
 *
 * @param joining the server that is added; empty if one is removed
 * @param leaving the number of the server that is removed; -1 for none
 */
public record ScalingStep(Optional<Member> joining, long leaving) {
    private static ScalingStep add(Member member) {
        return new ScalingStep(Optional.of(member), -1);
    }

    private static ScalingStep remove(long sid) {
        return new ScalingStep(Optional.empty(), sid);
    }

    /**
     * The next change towards the replica count. A server is added only when it follows the leader,
     * and so has the data. Configured observers are added, too.
     *
     * @param present the current members
     * @param following the servers that follow the leader, members or not
     * @return nothing if the members are as they should be, or must wait
     */
    static Optional<ScalingStep> next(
            StatefulSetConfig set, int replicas, Membership present, Set<Long> following) {
        if (replicas < 1) {
            // All pods are to stop. The ensemble is the same when they come back.
            return Optional.empty();
        }
        SortedMap<Long, Member> members = present.members();
        for (long sid : members.reversed().keySet()) {
            if (sid > set.last(replicas) && set.has(members.get(sid))) {
                return Optional.of(remove(sid));
            }
        }
        for (long sid = set.first(); sid <= set.last(replicas); sid++) {
            if (!present.isVoter(sid) && following.contains(sid)) {
                return Optional.of(add(set.member(sid)));
            }
        }
        return observers(set, present, following);
    }

    private static Optional<ScalingStep> observers(
            StatefulSetConfig set, Membership present, Set<Long> following) {
        for (Member member : set.observers()) {
            if (!present.members().containsKey(member.sid()) && following.contains(member.sid())) {
                return Optional.of(add(member));
            }
        }
        for (Member member : present.members().values()) {
            if (!member.isParticipant()
                    && !set.observers().contains(member)
                    && !following.contains(member.sid())) {
                return Optional.of(remove(member.sid()));
            }
        }
        return Optional.empty();
    }

    /** The line of the server that joins, as a request has it; null for none. */
    public String joiningText() {
        return joining.map(member -> "server." + member.sid() + "=" + member).orElse(null);
    }

    /** The number of the server that leaves, as a request has it; null for none. */
    public String leavingText() {
        return leaving < 0 ? null : Long.toString(leaving);
    }

    @Override
    public String toString() {
        return joining.map(member -> "add server " + member.sid())
                .orElse("remove server " + leaving);
    }
}
