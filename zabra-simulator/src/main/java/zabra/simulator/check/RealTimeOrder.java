package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;

/**
 * Writes are linearizable: one that was answered before another was asked for has the lower zxid.
 */
final class RealTimeOrder implements Check {
    private static final String RULE = "writes are linearizable";

    private final RuleCounts counts;
    private long newest;
    private final Map<Operation, Long> newestWhenInvoked = new LinkedHashMap<>();

    RealTimeOrder(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void invoked(Operation operation) {
        // The end of a local session is no transaction.
        if (operation.isWrite() && operation.op() != OpCode.CLOSE_SESSION) {
            newestWhenInvoked.put(operation, newest);
        }
    }

    @Override
    public void completed(Operation operation) {
        Long before = newestWhenInvoked.remove(operation);
        if (before != null && operation.isOk()) {
            counts.checked(RULE);
            if (operation.zxid() <= before) {
                throw new Violation(
                        RULE,
                        operation
                                + " although "
                                + Zxid.toString(before)
                                + " was answered before it was asked for");
            }
            newest = Math.max(newest, operation.zxid());
        }
    }
}
