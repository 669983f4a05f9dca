package zabra.tools.ensemble;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Majority;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Member.Role;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;

/**
 * A change of one server, with the members before and after it.
 *
 * @param present the members now
 * @param next the members afterwards
 * @param joining the server that is added, or changes its role
 * @param leaving the number of the server that is removed; -1 for none
 * @param text a description, such as {@code Add server 4 …}
 */
public record MembershipChange(
        Membership present, Membership next, Optional<Member> joining, long leaving, String text) {
    /** High enough to be rarely in use, and low enough for servers with TTL znodes. */
    private static final long PLACEHOLDER_SID = 250;

    /**
     * Finds out what has to change.
     *
     * @return nothing if the members are already as they should be
     * @throws IOException says why it cannot be done
     */
    public static Optional<MembershipChange> of(ChangeRequest request, Membership present)
            throws IOException {
        if (!(present.quorums() instanceof Majority)) {
            throw new IOException(
                    "This ensemble has groups or weights, so its members can only be changed all at"
                            + " once: zabra shell reconfig -file FILE, with the whole new list");
        }
        return switch (request.action()) {
            case ADD -> add(request.newcomer().orElseThrow(), present);
            case REMOVE -> remove(request.server(), present);
            case REPLACE -> replace(request, present);
            case PROMOTE -> role(request.server(), Role.PARTICIPANT, present);
            case DEMOTE -> role(request.server(), Role.OBSERVER, present);
            case LEAD, GIVE_UP ->
                    throw new IllegalArgumentException(request.action() + " changes no member");
        };
    }

    /** Empty if that server is already a member. */
    static Optional<MembershipChange> add(Member newcomer, Membership present) throws IOException {
        Member known = present.members().get(newcomer.sid());
        if (known == null) {
            return change(present, newcomer, -1, "Add server " + describe(newcomer));
        }
        if (known.equals(newcomer)) {
            return Optional.empty();
        }
        if (known.equals(newcomer.withRole(Role.OBSERVER))) {
            throw new IOException(
                    "Server "
                            + known.sid()
                            + " is a member already, as an observer. To let it vote, type: zabra"
                            + " ensemble promote "
                            + known.sid());
        }
        throw new IOException(
                "Server "
                        + known.sid()
                        + " is a member already, as "
                        + known
                        + ". Give the new server another number");
    }

    private static Optional<MembershipChange> remove(long sid, Membership present)
            throws IOException {
        return present.members().containsKey(sid)
                ? change(present, null, sid, "Remove server " + sid)
                : Optional.empty();
    }

    private static Optional<MembershipChange> replace(ChangeRequest request, Membership present)
            throws IOException {
        Member old = present.members().get(request.server());
        Member newcomer = request.newcomer().orElseThrow();
        boolean joined = present.members().containsKey(newcomer.sid());
        if (old == null && joined) {
            return Optional.empty();
        }
        if (old == null) {
            throw new IOException(unknown(request.server(), present));
        }
        if (joined) {
            throw new IOException(
                    "Server "
                            + newcomer.sid()
                            + " is a member already. To finish the replacement of server "
                            + old.sid()
                            + ", type: zabra ensemble remove "
                            + old.sid());
        }
        Member successor = request.roleGiven() ? newcomer : newcomer.withRole(old.role());
        return change(
                present,
                successor,
                old.sid(),
                "Replace server " + old.sid() + " by server " + describe(successor));
    }

    private static Optional<MembershipChange> role(long sid, Role role, Membership present)
            throws IOException {
        Member member = present.members().get(sid);
        if (member == null) {
            throw new IOException(unknown(sid, present));
        }
        if (member.role() == role) {
            return Optional.empty();
        }
        Member changed = member.withRole(role);

        return change(
                present,
                changed,
                -1,
                role == Role.PARTICIPANT
                        ? "Let server " + sid + ", an observer, vote"
                        : "Make server " + sid + ", which votes, an observer");
    }

    private static Optional<MembershipChange> change(
            Membership present, Member joining, long leaving, String text) throws IOException {
        SortedMap<Long, Member> members = new TreeMap<>(present.members());
        members.remove(leaving);
        if (joining != null) {
            members.put(joining.sid(), joining);
        }
        try {
            Membership next = Membership.majority(present.version(), members.values());
            MembershipChange change =
                    new MembershipChange(
                            present, next, Optional.ofNullable(joining), leaving, text);
            // Finds addresses that two servers use.
            change.request().apply(present, present.version());
            return Optional.of(change);
        } catch (InvalidMembershipException e) {
            throw new IOException("This cannot be done: " + e.getMessage(), e);
        }
    }

    /**
     * The same change, which also gives members without a client address the port at which they
     * answer.
     */
    MembershipChange withClientPorts(Map<Long, Integer> ports) {
        List<Member> members =
                next.members().values().stream()
                        .map(each ->
                                ports.containsKey(each.sid())
                                        ? each.withClientPort(ports.get(each.sid()))
                                        : each)
                        .toList();
        return new MembershipChange(
                present, Membership.majority(next.version(), members), joining, leaving, text);
    }

    /** The first half of this change: the new server becomes an observer. */
    MembershipChange observerFirst() throws IOException {
        return add(newcomer().orElseThrow().withRole(Role.OBSERVER), present).orElseThrow();
    }

    /** The second half, for the members after the first. */
    MembershipChange after(Membership observed) throws IOException {
        return change(observed, joining.orElseThrow(), leaving, text).orElseThrow();
    }

    /** An observer that never runs, on the hosts of the new server, with a free number. */
    Member placeholder() {
        long sid = PLACEHOLDER_SID;
        while (present.members().containsKey(sid) || next.members().containsKey(sid)) {
            sid++;
        }
        return placeholder(sid, newcomer().orElseThrow());
    }

    /** The placeholder that an earlier attempt at this change has left. */
    Optional<Member> leftPlaceholder() {
        return present.members().values().stream()
                .filter(each -> each.sid() != leaving)
                .filter(each -> each.equals(placeholder(each.sid(), newcomer().orElseThrow())))
                .findFirst();
    }

    /** Whether a member stands for any new server. */
    static boolean isPlaceholder(Member member) {
        return member.equals(placeholder(member.sid(), member));
    }

    private static Member placeholder(long sid, Member server) {
        List<Member.Endpoint> unused =
                server.endpoints().stream()
                        .map(at -> new Member.Endpoint(at.host(), 1, 2))
                        .distinct()
                        .toList();
        return new Member(sid, unused, Role.OBSERVER, Optional.empty(), Optional.empty());
    }

    /** The same change, which also removes this observer. */
    MembershipChange without(Member observer) {
        List<Member> members =
                next.members().values().stream()
                        .filter(each -> each.sid() != observer.sid())
                        .toList();
        return new MembershipChange(
                present, Membership.majority(next.version(), members), joining, leaving, text);
    }

    /** Says that a server is no member. */
    public static String unknown(long sid, Membership present) {
        return "Server "
                + sid
                + " is no member. The members are "
                + EnsembleMessages.list(List.copyOf(present.members().keySet()));
    }

    private static String describe(Member member) {
        return member.sid()
                + " at "
                + member.endpoints().getFirst().host()
                + (member.isParticipant() ? ", which will vote" : ", an observer");
    }

    /** The server that must follow before anything changes; empty if there is none. */
    Optional<Member> newcomer() {
        return joining.filter(server -> !present.members().containsKey(server.sid()));
    }

    /** Names all members, because only that form allows lines without a client port. */
    MembershipRequest request() {
        return new MembershipRequest(null, null, next.lines());
    }

    /** Whether a membership already contains this change. */
    boolean isIn(Membership membership) {
        if (joining.isPresent()) {
            Member there = membership.members().get(joining.get().sid());
            if (there == null || there.role() != joining.get().role()) {
                return false;
            }
        }
        return leaving < 0 || !membership.members().containsKey(leaving);
    }
}
