package zabra.simulator.check;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.Zxid;

/** Whatever was ever logged under a zxid, committed or not, is the same everywhere. */
final class OneTransactionPerZxid implements Check {
    private static final String RULE = "one zxid, one transaction";

    private final RuleCounts counts;
    private final Map<Long, byte[]> proposed = new LinkedHashMap<>();

    OneTransactionPerZxid(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void appending(Ledger ledger, long zxid, byte[] txn) {
        counts.checked(RULE);
        byte[] before = proposed.putIfAbsent(zxid, txn);
        if (before != null && !Arrays.equals(before, txn)) {
            throw new Violation(RULE, ledger.server() + " logs another " + Zxid.toString(zxid));
        }
    }
}
