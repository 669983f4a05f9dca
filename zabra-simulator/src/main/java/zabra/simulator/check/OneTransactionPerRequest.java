package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * What a client asked for once is done at most once, whoever leads meanwhile: a session has no more
 * transactions with an xid than it has sent writes with that xid. Clients that do not report their
 * requests use each xid once.
 */
final class OneTransactionPerRequest implements Check {
    private static final String RULE = "a request is one transaction at most";

    private final RuleCounts counts;

    private static final class Count {
        int requests;
        int transactions;
    }

    private final Map<Long, Map<Integer, Count>> sessions = new LinkedHashMap<>();

    private Count count(long session, int xid) {
        return sessions.computeIfAbsent(session, _ -> new LinkedHashMap<>())
                .computeIfAbsent(xid, _ -> new Count());
    }

    OneTransactionPerRequest(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.isWrite()) {
            count(operation.session().id(), operation.xid()).requests++;
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        Count count = count(txn.sessionId(), txn.cxid());
        boolean byServer =
                txn.cxid() == 0
                        && (count.requests == 0
                                || txn.txn() instanceof Txn.CreateSession
                                || txn.txn() instanceof Txn.CloseSession);
        if (byServer || txn.isMove()) {
            return;
        }
        counts.checked(RULE);
        if (++count.transactions > Math.max(1, count.requests)) {
            throw new Violation(
                    RULE,
                    "xid %d of session 0x%x is repeated in %s"
                            .formatted(txn.cxid(), txn.sessionId(), Zxid.toString(zxid)));
        }
    }
}
