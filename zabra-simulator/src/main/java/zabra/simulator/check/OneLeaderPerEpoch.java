package zabra.simulator.check;

import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.quorum.QuorumMessage;

/** An epoch has one leader: only one server ever begins to establish it, or leads it. */
final class OneLeaderPerEpoch implements Check {
    private static final String RULE = "an epoch has one leader";

    private final RuleCounts counts;
    private final Map<Long, String> leaders = new TreeMap<>();
    private boolean served;

    OneLeaderPerEpoch(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void sent(Ledger from, String to, String connection, QuorumMessage message) {
        if (message instanceof QuorumMessage.NewLeader(long epoch, _)) {
            claim(epoch, from);
        }
    }

    @Override
    public void serving(Ledger ledger, boolean leads, long epoch) {
        served = true;
        if (leads) {
            claim(epoch, ledger);
        }
    }

    /**
     * The promises on the lost disk are forgotten. That is harmless only before the first epoch
     * serves: each voter has looked for a leader since, so no attempt can still use these promises.
     */
    @Override
    public void beginsEmpty() {
        if (!served && !leaders.isEmpty()) {
            counts.excused(RULE);
            leaders.clear();
        }
    }

    private void claim(long epoch, Ledger ledger) {
        counts.checked(RULE);
        String before = leaders.putIfAbsent(epoch, ledger.server());
        if (before != null && !before.equals(ledger.server())) {
            throw new Violation(
                    RULE, epoch + " is led by " + before + " and by " + ledger.server());
        }
    }
}
