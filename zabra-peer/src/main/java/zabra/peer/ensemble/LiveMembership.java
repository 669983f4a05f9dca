package zabra.peer.ensemble;

import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;

/** Who belongs to the ensemble now, for threads other than the replica thread. */
public final class LiveMembership {
    private record View(Memberships now, Membership everybody) {}

    private final Member self;
    private final Membership configured;
    private volatile View view;
    private volatile Runnable listener = () -> {};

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
        view = new View(now, now.everybody(self).withHostsOf(configured, self.sid()));
        listener.run();
    }

    /** Sets the listener for proposed and committed changes. It runs on the replica thread. */
    public void whenChanged(Runnable next) {
        listener = next;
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
