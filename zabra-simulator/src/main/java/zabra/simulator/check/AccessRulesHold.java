package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.tree.DataTree;

/**
 * A write is allowed by the access rules that precede it in the history, and a read by those of the
 * state that it shows. A trial ends.
 */
final class AccessRulesHold implements Check {
    private static final String TRIAL = "a trial of access rules ends";
    static final String RULE = "the access rules hold";

    private final RuleCounts counts;

    private final History history;
    private final Model model;
    private final Map<Connection, Long> heard = new LinkedHashMap<>();

    /** For each open write, a state that its server had reached before it got the write. */
    private final Map<Operation, Long> reached = new LinkedHashMap<>();

    AccessRulesHold(History history, RuleCounts counts) {
        this.counts = counts;
        this.history = history;
        this.model = history.model();
    }

    @Override
    public void heard(Connection connection, long zxid) {
        heard.merge(connection, zxid, Math::max);
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.isWrite()) {
            reached.put(operation, heard.getOrDefault(operation.connection(), 0L));
        }
    }

    /**
     * Whether the rules, or a protected ephemeral, explain its NoAuth. A leader's refusal waits for
     * the earlier replies, and the rules may change meanwhile.
     */
    boolean explainsRefusal(Operation operation) {
        if (operation.error() != ErrorCode.NOAUTH.code()) {
            return false;
        }
        if (operation.session().isReadOnly() && history.bytes(operation.zxid()) == null) {
            // The server may have found rules on its disk that nobody committed.
            counts.excused(RULE);
            return true;
        }
        counts.checked(RULE);
        if (operation.op() == OpCode.CLOSE_SESSION) {
            return !operation.connection().isFirst()
                    && model.ephemerals(operation.session().id(), operation.zxid()).stream()
                            .anyMatch(path -> isProtected(path, operation));
        }
        return model.rulesBetween(
                        reached.getOrDefault(operation, operation.zxid()), operation.zxid())
                .anyMatch(rules -> !rules.allows(operation.request(), operation.identities()));
    }

    /** As docs/semantics.md says for the ephemerals of a client that returns to its session. */
    private boolean isProtected(String path, Operation close) {
        String parent = Paths.parent(path);
        return !may(close, Acl.DELETE, path, parent)
                && !(may(close, Acl.CREATE, path, parent) && may(close, Acl.WRITE, path, path));
    }

    private boolean may(Operation close, int permission, String path, String aclPath) {
        List<Acl> acl = model.at(aclPath, close.zxid()).acl();
        return model.rules(close.zxid()).allowsOne(path, permission, close.identities())
                && Permissions.allow(acl, permission | Acl.ADMIN, close.identities());
    }

    /** The operation has got an answer that depends on the znodes. */
    void executed(Operation operation) {
        long zxid = operation.isWrite() ? operation.zxid() - 1 : operation.zxid();
        // A sync shows nothing, so only its arrival is checked.
        if (operation.op() != OpCode.SYNC
                && counts.checkUnless(history.bytes(operation.zxid()) == null, RULE)
                && !model.rules(zxid).allows(operation.request(), operation.identities())) {
            throw new Violation(
                    RULE, operation + ", but the rules refuse " + operation.identities());
        }
    }

    @Override
    public void completed(Operation operation) {
        reached.remove(operation);
    }

    @Override
    public void settled(String server, DataTree tree) {
        counts.checked(TRIAL);
        if (model.rules(tree.lastZxid()).isOnTrial()) {
            throw new Violation(TRIAL, server + " still enforces one");
        }
    }
}
