package zabra.peer.replica;

import java.util.Optional;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.MembershipRefusedException;
import zabra.consensus.zab.Zab;
import zabra.peer.durable.DurableStep;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.Reach;
import zabra.peer.port.PeerEvents;
import zabra.protocol.ErrorCode;
import zabra.tree.prepare.MembershipChanges;

/**
 * Decides on requests to change the members, and puts the members in force into the tree. Replica
 * thread only.
 */
final class MemberChanges {
    private final Zab zab;
    private final EnsemblePort port;
    private final ReplicaParts parts;
    private final PeerEvents events;
    private Membership inForce;

    /** The last change that was proposed; null for none. */
    private Membership proposed;

    MemberChanges(Zab zab, Ensemble ensemble, ReplicaParts parts) {
        this.zab = zab;
        this.port = ensemble.port();
        this.parts = parts;
        this.events = parts.ports().events();
        this.inForce = ensemble.options().membership();
    }

    /** Consensus has learned of other members, proposed or in force. */
    void changed(Memberships now) {
        parts.ports().journal().perform(new DurableStep.Belongs(now));
        if (now.current().version() != inForce.version()) {
            inForce = now.current();
            // Held clients may see the new members only through their committed transaction.
            if (!inForce.equals(proposed) || parts.applier().committed() < inForce.version()) {
                parts.serving().stopHolding("the members have changed");
            }
            parts.applier().applyAll();
            parts.applier().describeEnsemble(inForce);
        }
        proposed = now.proposed().orElse(proposed);
    }

    boolean isMember(long sid) {
        return inForce.members().containsKey(sid);
    }

    /** Decides on a client's request, if this server leads. */
    MembershipChanges.Decision decide(MembershipRequest request, long version, long zxid) {
        if (version == MembershipRequest.PROBE_VERSION) {
            return MembershipChanges.Decision.refused(probe(request, zxid));
        }
        try {
            return MembershipChanges.Decision.accepted(zab.change(request, version, zxid).text());
        } catch (MembershipRefusedException e) {
            events.membershipRefused(e.getMessage());
            if (e.reason() == MembershipRefusedException.Reason.NO_QUORUM) {
                // The new servers may be shut out. They can follow before the next attempt.
                var _ = announce(request, zxid);
            }
            return MembershipChanges.Decision.refused(
                    switch (e.reason()) {
                        case IN_PROGRESS -> ErrorCode.RECONFIGINPROGRESS;
                        case OTHER_VERSION -> ErrorCode.BADVERSION;
                        case INVALID -> ErrorCode.BADARGUMENTS;
                        case NO_QUORUM -> ErrorCode.NEWCONFIGNOQUORUM;
                    });
        }
    }

    /** Admits the new servers, and returns the next members; empty for an invalid request. */
    private Optional<Membership> announce(MembershipRequest request, long zxid) {
        try {
            Membership next = request.apply(inForce, zxid);
            next.members().values().stream()
                    .filter(server -> !inForce.members().containsKey(server.sid()))
                    .forEach(port::announce);
            return Optional.of(next);
        } catch (InvalidMembershipException e) {
            return Optional.empty();
        }
    }

    /** See {@link MembershipRequest#PROBE_VERSION}. */
    private ErrorCode probe(MembershipRequest request, long zxid) {
        return announce(request, zxid).map(this::probe).orElse(ErrorCode.BADVERSION);
    }

    private ErrorCode probe(Membership next) {
        for (long voter : next.voters()) {
            Reach reach =
                    inForce.isVoter(voter)
                            ? Reach.CONNECTED
                            : port.probe(next.members().get(voter));
            if (!reach.connected()) {
                reach.problem()
                        .ifPresent(why ->
                                events.membershipRefused(
                                        "this leader cannot connect to server "
                                                + voter
                                                + " at "
                                                + why));
                return ErrorCode.NEWCONFIGNOQUORUM;
            }
        }
        return ErrorCode.BADVERSION;
    }
}
