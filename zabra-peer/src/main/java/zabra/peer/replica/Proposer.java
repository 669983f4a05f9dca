package zabra.peer.replica;

import zabra.consensus.Consensus;
import zabra.consensus.zab.Link;
import zabra.peer.access.AccessControl;
import zabra.peer.access.SessionOwners;
import zabra.peer.access.StoredAccess;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.load.Accounting;
import zabra.peer.load.RequestClass;
import zabra.peer.port.Clock;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;
import zabra.protocol.txn.TxnEncoder;
import zabra.tree.DataTree;
import zabra.tree.prepare.Prepared;
import zabra.tree.prepare.Preparer;
import zabra.tree.prepare.WriteRequest;

/**
 * Makes transactions of writes and proposes them, on a leader or a single server. Replica thread
 * only.
 */
final class Proposer {
    private final ServingState serving;
    private final Consensus consensus;
    private final Preparer preparer;
    private final Sessions sessions;
    private final PendingSyncs barriers;
    private final ReplicaMemory memory;
    private final ReplicaStats stats;
    private final DataTree tree;
    private final Clock clock;
    private final ReplicaAccess access;
    private final SessionOwners owners;
    private final TxnEncoder encoder = new TxnEncoder();

    Proposer(ReplicaParts parts, Consensus consensus) {
        this.serving = parts.serving();
        this.consensus = consensus;
        this.preparer = parts.preparer();
        this.sessions = parts.sessions();
        this.barriers = parts.barriers();
        this.memory = parts.memory();
        this.stats = parts.stats();
        this.tree = parts.tree();
        this.clock = parts.ports().clock();
        this.access = new ReplicaAccess(parts.shared().access());
        this.owners = parts.shared().sessionOwners();
    }

    /**
     * Whether this server makes transactions. All methods but {@link #reset} and {@link
     * #timeoutMillis} require it.
     */
    boolean isPrimary() {
        return serving.mode() == ServingMode.PRIMARY && consensus.isPrimary();
    }

    /** Forgets the effects of transactions that are proposed and not applied. */
    void reset() {
        preparer.reset();
    }

    /** The timeout for a client that returns to a session. See {@link SessionOwners}. */
    int timeoutMillis(long sessionId, int askedMillis) {
        return owners.timeoutMillis(
                sessionId, askedMillis, preparer.hasPendingEphemerals(sessionId));
    }

    long nextZxid() {
        return consensus.nextZxid();
    }

    /** Checks a write. The caller must propose its transaction, if it has one. */
    Prepared prepare(WriteRequest request) {
        // Any other transaction could be taken for the answer to the newer connection.
        if (sessions.check(request.sessionId(), request.attachment()) == ErrorCode.SESSIONMOVED) {
            return new Prepared(null, ErrorCode.SESSIONMOVED);
        }
        if (!access.allows(request)) {
            return new Prepared(null, ErrorCode.NOAUTH);
        }
        boolean full = memory.isFull() && !changesSettings(request);
        Prepared made = preparer.prepare(request, consensus.nextZxid(), clock.wallMillis(), full);
        if (made.txn() != null
                && made.txn().txn() instanceof Txn.Failed(int error)
                && error == ErrorCode.QUOTAEXCEEDED.code()) {
            stats.exceededQuota(request, tree);
        }
        if (made.txn() != null && AccessControl.isChangedBy(made.txn().txn())) {
            // Each later write is then checked with the rules that precede it in the history.
            preparer.blockUntilApplied(made.txn().zxid());
        }
        return made;
    }

    /** An administrator must be able to limit or refuse the client that has filled the memory. */
    private static boolean changesSettings(WriteRequest request) {
        RequestClass write = RequestClass.of(request.op(), request.body().bytes());
        boolean single =
                write.parts() == 1
                        || (write.parts() == 2
                                && write.path(1, Accounting.TEXT_MAX).equals(StoredAccess.CHILD));
        String path = single ? write.path(0, Accounting.TEXT_MAX) : "";
        return path.equals(LimitText.PATH) || path.equals(StoredAccess.PATH);
    }

    void propose(LoggedTxn txn) {
        consensus.propose(new QuorumMessage.Proposal(txn, encoder.encode(txn)));
    }

    /** Proposes a transaction that may be encoded into the array of its request. */
    void propose(LoggedTxn txn, RequestRecord body) {
        consensus.propose(new QuorumMessage.Proposal(txn, encoder.encode(txn, body)));
    }

    /** Proposes a transaction that only tells a learner that a write is refused. */
    void proposeError(long sessionId, int xid, ErrorCode error) {
        propose(
                new LoggedTxn(
                        sessionId,
                        xid,
                        consensus.nextZxid(),
                        clock.wallMillis(),
                        Txn.Failed.of(error)));
    }

    /**
     * Starts the sync of a client of this server.
     *
     * @param proposed the last transaction that is proposed now
     */
    void sync(ClientRequest sync, long proposed) {
        barriers.add(sync, proposed, consensus);
    }

    /** Starts a sync of this server. It is never reached if the server loses its role first. */
    void sync(Runnable reached) {
        barriers.add(reached, consensus);
    }

    /** Starts a sync that a learner has forwarded. */
    void sync(Link learner, long sid) {
        barriers.add(learner, sid, consensus);
    }
}
