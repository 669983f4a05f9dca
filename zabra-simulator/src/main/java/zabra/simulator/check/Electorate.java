package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.MembershipTxn;

/** Who decides for the ensemble, as history says: clients may change it. */
final class Electorate implements Check {
    private final History history;
    private final List<Membership> memberships = new ArrayList<>();
    private List<SortedSet<Long>> quorums;

    Electorate(History history, Membership first) {
        this.history = history;
        begin(first);
    }

    private void begin(Membership membership) {
        memberships.add(membership);
        // Nobody elects who has no weight.
        List<Long> voters =
                membership.voters().stream()
                        .filter(voter -> membership.quorums().weight(voter) > 0)
                        .toList();
        quorums = new ArrayList<>();
        for (int chosen = 0; chosen < 1 << voters.size(); chosen++) {
            SortedSet<Long> subset = new TreeSet<>();
            for (int i = 0; i < voters.size(); i++) {
                if ((chosen & (1 << i)) != 0) {
                    subset.add(voters.get(i));
                }
            }
            if (membership.quorums().containsQuorum(subset)) {
                quorums.add(subset);
            }
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        String next = MembershipTxn.text(Slice.of(history.bytes(zxid)));
        if (next != null) {
            begin(Membership.parse(next));
        }
    }

    /** All quorums of the membership in force. */
    List<SortedSet<Long>> quorums() {
        return quorums;
    }

    /** Whether these servers were ever a quorum. */
    boolean wereQuorum(Set<Long> sids) {
        return memberships.stream()
                .anyMatch(membership -> membership.quorums().containsQuorum(sids));
    }
}
