package zabra.peer.ensemble;

import java.util.List;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;

/** Who belongs to the ensemble now, for threads other than the replica thread. */
public final class LiveMembership {
    private record View(Memberships now, Membership everybody) {}

    private final Member self;
    private final Membership configured;
    private volatile View view;

    /**
     * @param self this server, which may belong to no membership
     * @param configured the members in the configuration file
     */
    public LiveMembership(Member self, Membership configured, Memberships start) {
        this.self = self;
        this.configured = configured;
        change(start);
    }

    /** The membership has changed. */
    public void change(Memberships now) {
        Membership all = now.everybody(self);
        List<Member> reachable = all.members().values().stream().map(this::withRealHost).toList();
        view = new View(now, Membership.majority(all.version(), reachable));
    }

    /**
     * Many servers call themselves 0.0.0.0, and the first leader's list becomes everybody's. This
     * server's own file then has the better host.
     */
    private Member withRealHost(Member member) {
        Member known = configured.members().get(member.sid());
        if (known == null || member.sid() == self.sid()) {
            return member;
        }
        String host = known.endpoints().getFirst().host();
        return member.withEndpoints(
                member.endpoints().stream()
                        .map(at ->
                                at.quorumAddress().isWildcard()
                                        ? new Member.Endpoint(
                                                host, at.quorumPort(), at.electionPort())
                                        : at)
                        .toList());
    }

    /** This server, as its own configuration describes it. */
    public Member self() {
        return self;
    }

    /** The membership in force. */
    public Membership current() {
        return view.now.current();
    }

    /** Whether another membership is proposed, and not in force yet. */
    public boolean changes() {
        return view.now.proposed().isPresent();
    }

    /** All servers that must be reached, and this one; see {@link Memberships#everybody}. */
    public Membership everybody() {
        return view.everybody;
    }
}
