package zabra.consensus.lostdata;

import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.quorum.Quorums;
import zabra.protocol.Zxid;

/** The voters and quorums that a server knows, as tables of the answers of {@link Quorums}. */
final class Members {
    /** The answers of one {@link Quorums}. */
    static final class Table {
        private final boolean[] isQuorum = new boolean[Sets.of(Sets.SERVERS_MAX)];
        private final int voters;
        private final int electable;

        private Table(Quorums quorums) {
            for (int set = 0; set < isQuorum.length; set++) {
                isQuorum[set] = quorums.containsQuorum(Sets.sids(set));
            }
            voters = Sets.ofSids(quorums.voters());
            var weighty = Sets.sids(voters);
            weighty.removeIf(sid -> quorums.weight(sid) == 0);
            electable = Sets.ofSids(weighty);
        }

        boolean isQuorum(int set) {
            return isQuorum[set];
        }

        int voters() {
            return voters;
        }

        boolean isVoter(int index) {
            return Sets.has(voters, index);
        }

        boolean isElectable(int index) {
            return Sets.has(electable, index);
        }
    }

    final Table before;
    final Table after;
    private final Table joint;
    private final Setup setup;

    Members(Setup setup) {
        this.setup = setup;
        before = new Table(setup.before().quorums());
        after = new Table(setup.after().quorums());
        joint = new Table(new Memberships(setup.before(), Optional.of(setup.after())).quorums());
    }

    /** Both lists count while a logged change is not known to be committed. */
    Table of(Server server) {
        if (server.knowsCommit) {
            return after;
        }
        return server.log.hasChange() ? joint : before;
    }

    /** The same as {@link #of}, for the shipped code. */
    Memberships memberships(State state, Server server) {
        Membership changed = setup.after().withVersion(state.changeZxid);
        if (server.knowsCommit) {
            return Memberships.of(changed);
        }
        return new Memberships(
                setup.before().withVersion(Zxid.of(1, 0)),
                server.log.hasChange() ? Optional.of(changed) : Optional.empty());
    }
}
