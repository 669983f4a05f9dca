package zabra.peer.replica;

import java.util.List;
import java.util.function.IntFunction;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.port.AuditTrail;
import zabra.protocol.OpCode;
import zabra.protocol.Route;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.prepare.AskedChange;

/** Turns answered writes and applied transactions into entries of the audit log. */
final class Auditor {
    private static final AskedChange FAILED_MULTI =
            new AskedChange("multiOperation", null, "", List.of());

    private final AuditTrail trail;

    Auditor(AuditTrail trail) {
        this.trail = trail;
    }

    /** Whether a request's body is needed until it is answered. */
    boolean needs(ClientRequest request) {
        return trail.isKept() && request.op() != OpCode.CLOSE_SESSION;
    }

    /**
     * A write is answered.
     *
     * @param txn what it became; null where it was refused before
     */
    void answered(ClientRequest request, Txn txn) {
        if (!needs(request) || Route.of(request.op()) != Route.ORDERED) {
            return;
        }
        boolean done = txn != null && !txn.isFailed();
        if (request.op() == OpCode.MULTI && !done) {
            tell(request, FAILED_MULTI, false);
            return;
        }
        List<AskedChange> asked = AskedChange.of(request.op(), request.body());
        for (int i = 0; i < asked.size(); i++) {
            if (!asked.get(i).operation().isEmpty()) {
                tell(request, done ? named(asked.get(i), part(txn, i)) : asked.get(i), done);
            }
        }
    }

    /**
     * A successful request whose operations may each change any number of znodes. Each changed
     * znode gets an entry.
     *
     * @param partsOf the transactions of the operation with that index
     */
    void answeredInParts(ClientRequest request, IntFunction<List<Txn>> partsOf) {
        List<AskedChange> asked =
                needs(request) ? AskedChange.of(request.op(), request.body()) : List.of();
        for (int i = 0; i < asked.size(); i++) {
            for (Txn part : partsOf.apply(i)) {
                if (!(part instanceof Txn.Check)) {
                    tell(request, named(asked.get(i), part), true);
                }
            }
        }
    }

    private static Txn part(Txn txn, int index) {
        return txn instanceof Txn.Multi(List<Txn> parts) && index < parts.size()
                ? parts.get(index)
                : txn;
    }

    /** A sequential znode has its number only now. */
    private static AskedChange named(AskedChange asked, Txn txn) {
        return switch (txn) {
            case Txn.Create create -> asked.at(create.path());
            case Txn.CreateTtl create -> asked.at(create.path());
            case Txn.Delete delete -> asked.at(delete.path());
            case Txn.CreateContainer _,
                    Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failed _,
                    Txn.Multi _ ->
                    asked;
        };
    }

    private void tell(ClientRequest request, AskedChange change, boolean done) {
        trail.changed(
                request.sessionId(),
                request.identities(),
                request.connection().remoteAddress(),
                change,
                done);
    }

    /** A transaction is about to be applied. */
    void applying(LoggedTxn txn, DataTree tree) {
        if (!trail.isKept()) {
            return;
        }
        long session = txn.sessionId();
        if (txn.txn() instanceof Txn.CloseSession) {
            tree.ephemerals(session).forEach(path -> trail.expired(session, path));
        } else if (session == 0
                && txn.txn() instanceof Txn.SetData change
                && change.op() == OpCode.RECONFIG) {
            trail.scaled();
        }
    }
}
