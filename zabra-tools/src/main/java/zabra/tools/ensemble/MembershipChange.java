package zabra.tools.ensemble;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Majority;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Member.Role;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.protocol.quorum.PeerAddress;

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
    private static final String ANY_HOST = "0.0.0.0";

    /**
     * Finds out what has to change.
     *
     * @param clientPort where clients connect to a member whose line does not say it
     * @return nothing if the members are already as they should be
     * @throws IOException says why it cannot be done
     */
    public static Optional<MembershipChange> of(
            ChangeRequest request, Membership present, int clientPort) throws IOException {
        if (!(present.quorums() instanceof Majority)) {
            throw new IOException(
                    "This ensemble has groups or weights, so its members can only be changed all at"
                            + " once: zabra shell reconfig -file FILE, with the whole new list");
        }
        return switch (request.action()) {
            case ADD -> add(request.newcomer().orElseThrow(), present);
            case REMOVE -> remove(request.server(), present);
            case REPLACE -> replace(request, present);
            case PROMOTE -> role(request.server(), Role.PARTICIPANT, present, clientPort);
            case DEMOTE -> role(request.server(), Role.OBSERVER, present, clientPort);
        };
    }

    private static Optional<MembershipChange> add(Member newcomer, Membership present)
            throws IOException {
        Member known = present.members().get(newcomer.sid());
        if (known == null) {
            return change(present, newcomer, -1, "Add server " + describe(newcomer));
        }
        if (known.equals(newcomer)) {
            return Optional.empty();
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
                            + " is a member already. To end with it in the place of server "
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

    private static Optional<MembershipChange> role(
            long sid, Role role, Membership present, int clientPort) throws IOException {
        Member member = present.members().get(sid);
        if (member == null) {
            throw new IOException(unknown(sid, present));
        }
        if (member.role() == role) {
            return Optional.empty();
        }
        Member changed = member.withRole(role);
        if (changed.client().isEmpty()) {
            // A reconfig request needs the client port, even if zoo.cfg uses clientPort.
            PeerAddress client = new PeerAddress(ANY_HOST, clientPort);
            changed = new Member(sid, changed.endpoints(), role, Optional.of(client));
        }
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
        MembershipChange change =
                new MembershipChange(present, present, Optional.ofNullable(joining), leaving, text);
        try {
            Membership next =
                    new MembershipRequest(change.joiningText(), change.leavingText(), null)
                            .apply(present, present.version());
            return Optional.of(
                    new MembershipChange(
                            present, next, Optional.ofNullable(joining), leaving, text));
        } catch (InvalidMembershipException e) {
            throw new IOException("This cannot be done: " + e.getMessage(), e);
        }
    }

    private static String unknown(long sid, Membership present) {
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

    /** The line of the server that joins, as a request has it; null for none. */
    String joiningText() {
        return joining.map(server -> "server." + server.sid() + "=" + server).orElse(null);
    }

    /** The number of the server that leaves, as a request has it; null for none. */
    String leavingText() {
        return leaving < 0 ? null : Long.toString(leaving);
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
