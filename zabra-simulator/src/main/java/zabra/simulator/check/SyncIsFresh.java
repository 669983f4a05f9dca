package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;

/**
 * A sync that was answered has brought its server to every write that anybody was told of before
 * the sync was asked for.
 */
final class SyncIsFresh implements Check {
    private static final String RULE = "sync brings a server up to date";

    private final RuleCounts counts;
    private final Map<Operation, Long> asked = new LinkedHashMap<>();
    private long newest;

    SyncIsFresh(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.op() == OpCode.SYNC) {
            asked.put(operation, newest);
        }
    }

    @Override
    public void completed(Operation operation) {
        if (operation.isWrite() && operation.isOk() && !operation.session().isReadOnly()) {
            newest = Math.max(newest, operation.zxid());
        }
        Long before = asked.remove(operation);
        if (before != null
                && counts.checkUnless(!operation.isOk(), RULE)
                && operation.zxid() < before) {
            throw new Violation(
                    RULE, operation + " after " + Zxid.toString(before) + " was answered");
        }
    }
}
