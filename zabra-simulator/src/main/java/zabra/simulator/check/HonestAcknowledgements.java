package zabra.simulator.check;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.MembershipTxn;

/**
 * A learner acknowledges only what its disk holds: a proposal once it is synced; an epoch's initial
 * history once all of it is, and the epoch in its file; a promise once that is in its file.
 */
final class HonestAcknowledgements implements Check {
    private static final String RULE = "acknowledged means durable";

    private final RuleCounts counts;

    /** The servers that vote in the first membership, and in each one that a server has logged. */
    private final Set<Long> alwaysVoting;

    /** The epoch that a connection is about. */
    private final Map<String, Long> offered = new TreeMap<>();

    /** The links of observers. A voter without data also joins as an observer. */
    private final Set<String> observing = new TreeSet<>();

    HonestAcknowledgements(Membership first, RuleCounts counts) {
        this.counts = counts;
        alwaysVoting = new TreeSet<>(first.voters());
    }

    @Override
    public boolean outlivesLostDisks() {
        return true;
    }

    /** Reads the logs, because the servers may write two histories after they have lost disks. */
    @Override
    public void appending(Ledger ledger, long zxid, byte[] txn) {
        String next = MembershipTxn.text(Slice.of(txn));
        if (next != null) {
            alwaysVoting.retainAll(Membership.parse(next).voters());
        }
    }

    @Override
    public void sent(Ledger from, String to, String connection, QuorumMessage message) {
        switch (message) {
            case QuorumMessage.ObserverInfo _ -> observing.add(connection);
            case QuorumMessage.LeaderInfo info -> offered.put(connection, info.epoch());
            case QuorumMessage.AckEpoch(long last, int current) -> {
                long epoch = offered.getOrDefault(connection, -1L);
                // Servers without a vote follow the leader of an older epoch than they promised,
                // too.
                boolean countsNowhere =
                        (from.damaged
                                        || observing.contains(connection)
                                        || !alwaysVoting.contains(from.sid()))
                                && current == QuorumMessage.AckEpoch.ALREADY_ACCEPTED
                                && from.acceptedEpoch() > epoch;
                if (counts.checkUnless(countsNowhere, RULE) && from.acceptedEpoch() != epoch) {
                    throw broken(from, "promises " + epoch);
                }
                boolean claimsNoEpoch =
                        from.damaged
                                && (last == 0 || last == from.durable())
                                && (current == 0
                                        || current == QuorumMessage.AckEpoch.WITHOUT_HISTORY);
                if (current != QuorumMessage.AckEpoch.ALREADY_ACCEPTED
                        && !claimsNoEpoch
                        && current != from.currentEpoch()) {
                    throw broken(from, "says that it joined " + current);
                }
            }
            case QuorumMessage.Ack(long zxid) -> {
                counts.checked(RULE);
                if (Zxid.counter(zxid) != 0 && from.durable() < zxid) {
                    throw broken(from, "acknowledges " + Zxid.toString(zxid));
                }
                if (Zxid.counter(zxid) == 0 && from.currentEpoch() < Zxid.epoch(zxid)) {
                    throw broken(from, "acknowledges epoch " + Zxid.epoch(zxid));
                }
            }
            default -> {}
        }
    }

    private static Violation broken(Ledger from, String what) {
        return new Violation(
                RULE,
                "%s %s, and its disk has %s, accepted %d, joined %d"
                        .formatted(
                                from.server(),
                                what,
                                Zxid.toString(from.durable()),
                                from.acceptedEpoch(),
                                from.currentEpoch()));
    }
}
