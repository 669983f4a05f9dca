package zabra.simulator.check;

import java.nio.charset.StandardCharsets;
import java.util.List;
import zabra.peer.limits.Limit;
import zabra.peer.replica.ReplicaOptions;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.KeeperFlags;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Each reply is the one that the model gives for this request at the reply's zxid, to the last
 * byte. An answered write is the transaction with that zxid, and has the effect that the client
 * asked for. The history never shrinks, so no acknowledged write is lost.
 */
final class RepliesMatchRequests implements Check {
    static final String RULE = "a reply belongs to its request";

    private static final String WRITES = "an acknowledged write is history";
    private static final String READS = "a read shows the state of its zxid";

    private final RuleCounts counts;

    private final History history;
    private final Model model;
    private final List<String> linearizable;
    private final AccessRulesHold access;

    /** What the limits of tenants have ever limited. */
    private boolean limitsWatches;

    private boolean limitsEphemerals;
    private boolean limitsSessions;

    /** Whether some server has ever refused requests that had waited too long. */
    private boolean throttles;

    /**
     * Each allows one SystemError, as docs/internals/bounds.md says for writes that wait at the
     * leader.
     */
    private int forwardedRefused;

    /** Each allows one SystemError for a read that sets a watch. */
    private int watchesRefused;

    RepliesMatchRequests(
            History history, List<String> linearizable, AccessRulesHold access, RuleCounts counts) {
        this.counts = counts;
        this.access = access;
        this.history = history;
        this.model = history.model();
        this.linearizable = linearizable;
    }

    /** A read-only server also applies limits that were never committed. */
    @Override
    public void appending(Ledger ledger, long zxid, byte[] txn) {
        if (new String(txn, StandardCharsets.ISO_8859_1).contains(LimitText.PATH)) {
            noteLimits(LoggedTxn.read(new JuteReader().wrap(txn, 0, txn.length)));
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        noteLimits(txn);
    }

    private void noteLimits(LoggedTxn txn) {
        if (txn.txn() instanceof Txn.WithData write && write.path().equals(LimitText.PATH)) {
            String text = new String(write.data().toByteArray(), StandardCharsets.UTF_8);
            limitsWatches |= text.contains("watches=");
            limitsEphemerals |= text.contains("ephemerals=");
            limitsSessions |= text.contains("sessions=");
        }
    }

    @Override
    public void completed(Operation operation) {
        boolean refused = isRefusedByServer(operation) || access.explainsRefusal(operation);
        if (!counts.checkUnless(refused, RULE)) {
            return;
        }
        access.executed(operation);
        if (operation.isWrite()) {
            checkWrite(operation);
        } else {
            checkRead(operation);
        }
    }

    @Override
    public void limitReached(Limit limit) {
        forwardedRefused += limit == Limit.FORWARDED ? 1 : 0;
        watchesRefused += limit == Limit.WATCHES ? 1 : 0;
    }

    @Override
    public void configured(ReplicaOptions options) {
        throttles |= options.throttledOpWaitMillis() > 0;
    }

    private boolean usesWatchRefusal() {
        boolean left = watchesRefused > 0;
        watchesRefused -= left ? 1 : 0;
        return left;
    }

    private boolean usesRefusal() {
        boolean left = forwardedRefused > 0;
        forwardedRefused -= left ? 1 : 0;
        return left;
    }

    /** Whether it has an error that does not depend on the znodes, and a reason for it. */
    private boolean isRefusedByServer(Operation operation) {
        RequestBody request = operation.request();
        Session session = operation.session();
        return switch (ErrorCode.of(operation.error())) {
            case NOTREADONLY ->
                    session.isReadOnly()
                            && (operation.isWrite()
                                    || request.op == OpCode.SYNC
                                    || ReadsAreLinearizable.isCovered(operation, linearizable));
            case EPHEMERALONLOCALSESSION ->
                    request.isEphemeral() && !model.isGlobal(session.id(), operation.zxid());
            // SessionsLiveAsTold checks the time.
            case SESSIONEXPIRED -> operation.isWrite();
            case THROTTLEDOP -> throttles;
            case SYSTEMERROR ->
                    limitsSessions
                            || ((request.watch || request.op == OpCode.ADD_WATCH)
                                    && (limitsWatches || usesWatchRefusal()))
                            || (limitsEphemerals
                                    && request.operations().stream()
                                            .anyMatch(RequestBody::isEphemeral))
                            || (operation.isWrite() && usesRefusal());
            case null, default -> false;
        };
    }

    private void checkRead(Operation operation) {
        if (operation.session().isReadOnly() && history.bytes(operation.zxid()) == null) {
            // A server may have found on its disk what nobody committed.
            counts.excused(READS);
            return;
        }
        OpCode op = operation.op();
        if (op == OpCode.CHECK_WATCHES || op == OpCode.REMOVE_WATCHES) {
            // WatchesFireFirst knows which of the two is right.
            Answer.of(operation.isOk() ? ErrorCode.OK : ErrorCode.NOWATCHER).check(RULE, operation);
        } else if (!operation.path().equals(KeeperFlags.PATH)) {
            counts.checked(READS);
            new ExpectedRead(model, operation).answer().check(READS, operation);
        }
    }

    private void checkWrite(Operation operation) {
        Session session = operation.session();
        if (operation.op() == OpCode.CLOSE_SESSION
                && (session.isReadOnly() || !model.isGlobal(session.id(), operation.zxid()))) {
            // The end of a local session is no transaction.
            Answer.ok().check(RULE, operation);
            return;
        }
        if (session.isReadOnly()) {
            throw new Violation("nothing is written without a leader", operation.toString());
        }
        counts.checked(WRITES);
        LoggedTxn txn = history.txn(operation.zxid());
        if (txn == null
                || txn.sessionId() != session.id()
                || txn.cxid() != operation.xid()
                || !hasEffect(operation, txn)) {
            throw new Violation(
                    operation.isOk() && txn == null ? WRITES : RULE,
                    operation + ", history has at " + Zxid.toString(operation.zxid()) + " " + txn);
        }
    }

    /** Also checks the reply. */
    private boolean hasEffect(Operation operation, LoggedTxn logged) {
        Txn txn = logged.txn();
        if (operation.op() == OpCode.CLOSE_SESSION) {
            Answer.ok().check(RULE, operation);
            return txn instanceof Txn.CloseSession;
        }
        if (operation.op() == OpCode.RECONFIG) {
            // The model has no members, so the transaction decides.
            return operation.isOk()
                    ? txn instanceof Txn.SetData set
                            && set.op() == OpCode.RECONFIG
                            && set.data().equals(operation.reply().readSlice())
                    : txn.equals(new Txn.Failed(operation.error()));
        }
        ExpectedWrite expected = new ExpectedWrite(model, operation, logged);
        expected.answer().check(RULE, operation);
        return expected.hasEffectOfTxn();
    }
}
