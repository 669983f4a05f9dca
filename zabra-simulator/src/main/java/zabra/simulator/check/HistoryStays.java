package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;

/**
 * What is history stays: in every quorum, the member that an election among that quorum would
 * prefer (the newest epoch joined, then the last transaction) holds all of it on its disk; and no
 * server takes any of it back.
 */
final class HistoryStays implements Check {
    private static final String RULE = "history stays";

    private final RuleCounts counts;

    private final History history;
    private final Map<String, Ledger> ledgers;
    private final Map<Long, String> names = new LinkedHashMap<>();
    private final Electorate electorate;

    HistoryStays(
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
    public void cutting(Ledger ledger, long zxid) {
        counts.checked(RULE);
        for (Map.Entry<Long, byte[]> each : ledger.after(zxid).entrySet()) {
            if (history.bytes(each.getKey()) != null) {
                throw new Violation(
                        RULE,
                        "%s goes back to %s and loses %s"
                                .formatted(
                                        ledger.server(),
                                        Zxid.toString(zxid),
                                        Zxid.toString(each.getKey())));
            }
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        look(zxid);
    }

    @Override
    public void changed(Ledger ledger) {
        if (history.last() > 0) {
            look(history.last());
        }
    }

    private void look(long zxid) {
        for (SortedSet<Long> quorum : electorate.quorums()) {
            Ledger preferred = null;
            boolean damaged = false;
            for (long sid : quorum) {
                Ledger each = ledgers.get(names.computeIfAbsent(sid, key -> "s" + key));
                damaged |= each.damaged;
                if (preferred == null
                        || each.currentEpoch() > preferred.currentEpoch()
                        || (each.currentEpoch() == preferred.currentEpoch()
                                && each.durable() > preferred.durable())) {
                    preferred = each;
                }
            }
            if (counts.checkUnless(damaged, RULE) && !preferred.holdsDurably(zxid)) {
                throw new Violation(
                        RULE,
                        "%s is history; of %s the best is %s, at %s of epoch %d, without it"
                                .formatted(
                                        Zxid.toString(zxid),
                                        quorum,
                                        preferred.server(),
                                        Zxid.toString(preferred.durable()),
                                        preferred.currentEpoch()));
            }
        }
    }
}
