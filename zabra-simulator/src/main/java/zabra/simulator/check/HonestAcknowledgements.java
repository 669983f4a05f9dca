package zabra.simulator.check;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;

/**
 * A learner acknowledges only what its disk holds: a proposal once it is synced; an epoch's initial
 * history once all of it is, and the epoch in its file; a promise once that is in its file.
 */
final class HonestAcknowledgements implements Check {
    private static final String RULE = "acknowledged means durable";

    private final RuleCounts counts;

    private final Electorate electorate;

    /** The epoch that a connection is about. */
    private final Map<String, Long> offered = new TreeMap<>();

    /** The links of observers. After lost disks, the electorate does not know who observes. */
    private final Set<String> observing = new TreeSet<>();

    HonestAcknowledgements(Electorate electorate, RuleCounts counts) {
        this.counts = counts;
        this.electorate = electorate;
    }

    @Override
    public boolean outlivesLostDisks() {
        return true;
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
                                        || !electorate.hasAlwaysVoted(from.sid()))
                                && current == QuorumMessage.AckEpoch.ALREADY_ACCEPTED
                                && from.acceptedEpoch() > epoch;
                if (counts.checkUnless(countsNowhere, RULE) && from.acceptedEpoch() != epoch) {
                    throw broken(from, "promises " + epoch);
                }
                boolean claimsNothing =
                        from.damaged
                                && last == 0
                                && (current == 0
                                        || current == QuorumMessage.AckEpoch.WITHOUT_HISTORY);
                if (current != QuorumMessage.AckEpoch.ALREADY_ACCEPTED
                        && !claimsNothing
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
