package zabra.simulator.check;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import zabra.protocol.Zxid;

/**
 * Whoever leads an established epoch holds, when that begins, all that is history. Not so one that
 * was held up until a quorum had promised a later epoch: whatever it does, nothing comes of it.
 */
final class LeadersHoldHistory implements Check {
    private static final String RULE = "leaders hold history";

    private final RuleCounts counts;
    private final History history;
    private final Electorate electorate;
    private final Map<String, Ledger> ledgers;

    LeadersHoldHistory(
            History history,
            Electorate electorate,
            Map<String, Ledger> ledgers,
            RuleCounts counts) {
        this.counts = counts;
        this.history = history;
        this.electorate = electorate;
        this.ledgers = ledgers;
    }

    @Override
    public void serving(Ledger ledger, boolean leads, long epoch) {
        if (!leads || !counts.checkUnless(isDeposed(epoch), RULE)) {
            return;
        }
        for (Map.Entry<Long, byte[]> each : history.after(ledger.shown).entrySet()) {
            if (!ledger.holds(each.getKey())) {
                throw new Violation(
                        RULE,
                        "%s leads epoch %d without %s"
                                .formatted(ledger.server(), epoch, Zxid.toString(each.getKey())));
            }
        }
    }

    private boolean isDeposed(long epoch) {
        SortedSet<Long> beyond = new TreeSet<>();
        for (Ledger ledger : ledgers.values()) {
            if (ledger.acceptedEpoch() > epoch) {
                beyond.add(ledger.sid());
            }
        }
        return electorate.wereQuorum(beyond);
    }
}
