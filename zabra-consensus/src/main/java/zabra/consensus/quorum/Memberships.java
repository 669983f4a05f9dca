package zabra.consensus.quorum;

import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who belongs to an ensemble at one moment: the membership in force and, while a change is being
 * decided, the proposed one.
 *
 * @param current the membership in force
 * @param proposed a later one that this server has logged, and that is not committed yet
 * @param heard a later one that another voter has logged, and this server has not. It decides
 *     nothing; but this server may elect and follow a leader that it adds
 */
public record Memberships(
        Membership current, Optional<Membership> proposed, Optional<Membership> heard) {
    /** Nothing else was heard of. */
    public Memberships(Membership current, Optional<Membership> proposed) {
        this(current, proposed, Optional.empty());
    }

    /** No change is being decided. */
    public static Memberships of(Membership current) {
        return new Memberships(current, Optional.empty());
    }

    /** The same after another voter has told about a change that it has logged. */
    Memberships withHeard(Optional<Membership> next) {
        return new Memberships(current, proposed, next);
    }

    /** The proposed membership, or the one in force if there is none. */
    public Membership latest() {
        return proposed.orElse(current);
    }

    /** Who decides: with a proposed membership, a quorum of each. */
    public Quorums quorums() {
        return proposed.isEmpty()
                ? current.quorums()
                : new Joint(current.quorums(), proposed.get().quorums());
    }

    /** All who may vote or be elected, with those that this server has only heard of. */
    public Quorums electorate() {
        return heard.isEmpty() ? quorums() : new Joint(quorums(), heard.get().quorums());
    }

    /**
     * All servers that must be reached: those of all memberships, and {@code self}, which may
     * belong to none. A server that changes its addresses keeps those in force until the change is.
     * It votes in this list if it votes in one membership.
     */
    public Membership everybody(Member self) {
        SortedMap<Long, Member> members = new TreeMap<>();
        members.put(self.sid(), self.withRole(Member.Role.OBSERVER));
        heard.ifPresent(next -> addAll(members, next.members().values()));
        proposed.ifPresent(next -> addAll(members, next.members().values()));
        addAll(members, current.members().values());
        return Membership.majority(latest().version(), members.values());
    }

    private static void addAll(SortedMap<Long, Member> members, Collection<Member> added) {
        for (Member member : added) {
            Member known = members.get(member.sid());
            boolean votes = member.isParticipant() || (known != null && known.isParticipant());
            members.put(member.sid(), votes ? member.withRole(Member.Role.PARTICIPANT) : member);
        }
    }
}
