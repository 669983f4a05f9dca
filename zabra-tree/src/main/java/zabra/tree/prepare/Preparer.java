package zabra.tree.prepare;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Effect;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.protocol.txn.TxnHeap;
import zabra.tree.DataTree;
import zabra.tree.acl.Acls;

/**
 * Turns requests into transactions, against the tree and what is prepared but not yet applied.
 * Replica thread only.
 *
 * <p>Every transaction it gives must be logged at the zxid it was prepared for, and applied in
 * order, unless {@link #reset} is called. A transaction that could not be read back, because it is
 * larger than {@link PrepareOptions#txnBytesMax}, is refused with MARSHALLINGERROR; closing a
 * session is never refused for its size, it lists fewer paths.
 */
public final class Preparer {
    private static final String CONFIG = "/zookeeper/config";

    /**
     * A closeSession whose pending znodes would take more than this {@linkplain #isBlocked blocks}.
     */
    private static final long CLOSE_BYTES_MAX = 1 << 20;

    /** Transactions whose objects take no more are not counted one by one. */
    private static final int DECODED_BYTES_USUAL = 320;

    private static final long NOT_BLOCKED = -1;

    private final SessionCheck sessions;
    private final PrepareOptions options;
    private final PendingTree tree;
    private final ZnodeWrites writes;
    private final TxnSize sizes;
    private final QuotaCheck quotas;
    private final Acls acls;
    private final MembershipChanges membership;
    private final JuteReader in = new JuteReader();
    private long blockedUntilZxid = NOT_BLOCKED;

    /** The objects of a transaction that is not applied yet, beyond those that each one has. */
    private record Decoded(long zxid, long heapBytes) {}

    private final ArrayDeque<Decoded> decoded = new ArrayDeque<>();
    private long decodedBytes;

    public Preparer(
            DataTree tree,
            SessionCheck sessions,
            Acls acls,
            PrepareOptions options,
            SequenceListener sequences,
            MembershipChanges membership) {
        this.sessions = sessions;
        this.acls = acls;
        this.membership = membership;
        this.options = options;
        this.tree = new PendingTree(tree, options.extendedTypes(), options.digest());
        this.sizes = new TxnSize(options.txnBytesMax());
        this.quotas = new QuotaCheck(tree, options.enforceQuota());
        this.writes =
                new ZnodeWrites(
                        this.tree,
                        sessions,
                        acls,
                        quotas,
                        sizes,
                        options.extendedTypes(),
                        sequences);
    }

    /**
     * Checks the request and makes its transaction at {@code zxid}, remembering its effect until
     * {@link #applied}. A refused write of a client that consumes a zxid gives a {@code
     * Txn.Failed}; a refused request of the server itself consumes none.
     *
     * @param nowMillis the wall clock
     * @param full whether there is no memory for more. What would make the tree larger is then
     *     refused with SYSTEMERROR
     * @throws IllegalStateException where the request is no write, or while {@link #isBlocked}
     */
    public Prepared prepare(WriteRequest request, long zxid, long nowMillis, boolean full) {
        if (isBlocked()) {
            throw new IllegalStateException(
                    "a write before " + Zxid.toString(blockedUntilZxid) + " is applied");
        }
        request.body().readBy(in);
        tree.begin(zxid, nowMillis);
        quotas.setFull(full);
        Txn txn;
        try {
            txn = txn(request, zxid, nowMillis);
        } catch (MarshallingException e) {
            if (request.op() != OpCode.MULTI) {
                return Prepared.refused(ErrorCode.MARSHALLINGERROR);
            }
            txn = Failures.of(ErrorCode.MARSHALLINGERROR);
        }
        boolean failed = txn instanceof Txn.Failed;
        if (txn instanceof Txn.Failed(int error)
                && (error == ErrorCode.SESSIONMOVED.code() || request.attachment() == null)) {
            return Prepared.refused(ErrorCode.of(error));
        }
        tree.prepared(zxid);
        long extra = TxnHeap.bytes(txn) - request.body().length();
        if (extra > DECODED_BYTES_USUAL) {
            decoded.add(new Decoded(zxid, extra));
            decodedBytes += extra;
        }
        boolean hasDigest = options.digest() && !failed && !isBlocked();
        return new Prepared(
                new LoggedTxn(
                        request.sessionId(),
                        request.xid(),
                        zxid,
                        nowMillis,
                        txn,
                        hasDigest,
                        hasDigest ? tree.digest() : 0),
                null);
    }

    private Txn txn(WriteRequest request, long zxid, long nowMillis) {
        if (request.op().isOfKeeper()) {
            return KeeperWrites.alone(multi(request, nowMillis));
        }
        if (!(request.op().effect() instanceof Effect.Write write)) {
            throw new IllegalStateException(request.op() + " is no write");
        }
        return switch (write) {
            case CREATES, DELETES, SETS_DATA, SETS_ACL -> {
                WriteOp op = WriteOp.read(request.op(), in);
                writes.begin(request, nowMillis);
                yield writes.write(op);
            }
            case PARTS -> multi(request, nowMillis);
            case CHANGES_MEMBERS -> reconfig(request, zxid);
            case OPENS_SESSION -> new Txn.CreateSession(in.readInt());
            case CLOSES_SESSION -> closeSession(request, zxid);
            case CHECKS -> throw new IllegalStateException(request.op() + " is no write");
        };
    }

    private Txn multi(WriteRequest request, long nowMillis) {
        List<WriteOp> ops = MultiRequest.partsOf(request.op(), in);
        boolean extended = KeeperWrites.areIn(ops);
        if (extended && !request.mayHaveKeeperWrites()) {
            throw new MarshallingException("a request of ClickHouse Keeper");
        }
        if (ops.isEmpty()) {
            // Otherwise the first part checks the session.
            ErrorCode refusal = sessions.check(request.sessionId(), request.attachment());
            if (refusal != ErrorCode.OK) {
                return Failures.of(refusal);
            }
        }
        writes.begin(request, nowMillis);
        List<Txn> parts = new ArrayList<>(ops.size());
        tree.mark();
        boolean failed = false;
        long bound = 0;
        for (WriteOp op : ops) {
            if (failed) {
                parts.add(Failures.of(ErrorCode.RUNTIMEINCONSISTENCY));
                continue;
            }
            Txn part = writes.write(op);
            parts.add(part);
            bound += TxnSize.atMost(part);
            if (sizes.isFarTooLarge(bound)) {
                // Each part can grow to all identities of the client.
                break;
            }
            if (part instanceof Txn.Failed(int error)) {
                failed = true;
                if (error == ErrorCode.SESSIONMOVED.code()) {
                    tree.rollback();
                    return part;
                }
            }
        }
        Txn multi = new Txn.Multi(extended ? KeeperWrites.flatten(parts, failed) : parts);
        if (sizes.isFarTooLarge(bound) || !sizes.fits(multi)) {
            tree.rollback();
            return Failures.of(ErrorCode.MARSHALLINGERROR);
        }
        if (failed) {
            tree.rollback();
        } else {
            tree.keep();
        }
        return multi;
    }

    /** The order of the checks is ZooKeeper's: clients can tell the reasons apart. */
    private Txn reconfig(WriteRequest request, long zxid) {
        String joining = in.readString();
        String leaving = in.readString();
        String members = in.readString();
        long version = in.readLong();
        if (!options.reconfig()) {
            return Failures.of(ErrorCode.RECONFIGDISABLED);
        }
        ErrorCode refusal = sessions.check(request.sessionId(), request.attachment());
        if (refusal != ErrorCode.OK) {
            return Failures.of(refusal);
        }
        // The permission comes first, because the decision parses and logs the client's text.
        // A standalone server does neither, and answers everybody with UNIMPLEMENTED.
        if (!membership.equals(MembershipChanges.NONE)
                && !acls.allows(tree.find(CONFIG).acl, Acl.WRITE, request.identities())) {
            return Failures.of(ErrorCode.NOAUTH);
        }
        MembershipChanges.Decision decision =
                membership.decide(joining, leaving, members, version, zxid);
        if (decision.refusal() != ErrorCode.OK) {
            return Failures.of(decision.refusal());
        }
        byte[] text = decision.text().getBytes(StandardCharsets.UTF_8);
        return new Txn.SetData(OpCode.RECONFIG, CONFIG, Slice.of(text), -1);
    }

    private Txn closeSession(WriteRequest request, long zxid) {
        ErrorCode refusal = sessions.check(request.sessionId(), request.attachment());
        if (refusal != ErrorCode.OK) {
            return Failures.of(refusal);
        }
        sessions.setClosing(request.sessionId());
        List<String> paths = tree.ephemerals(request.sessionId());
        if (paths.stream().mapToLong(PendingTree::heapBytes).sum() > CLOSE_BYTES_MAX) {
            blockedUntilZxid = zxid;
        } else {
            for (String path : paths) {
                PendingZnode znode = tree.find(path);
                tree.delete(tree.find(Paths.parent(path)), znode);
            }
        }
        if (!options.closeSessionPaths()) {
            return new Txn.CloseSession(null);
        }
        Txn txn = new Txn.CloseSession(paths);
        // Applying deletes every ephemeral of the session, listed or not.
        return sizes.fits(txn) ? txn : new Txn.CloseSession(first(paths));
    }

    /** As many of the paths as are sure to fit. */
    private List<String> first(List<String> paths) {
        long bytes = 4;
        int count = 0;
        for (String path : paths) {
            bytes += 4 + 3L * path.length();
            if (bytes > sizes.recordBytesMax()) {
                break;
            }
            count++;
        }
        return List.copyOf(paths.subList(0, count));
    }

    /** All up to {@code zxid} are applied to the tree: what was remembered of them is dropped. */
    public void applied(long zxid) {
        tree.applied(zxid);
        while (!decoded.isEmpty() && decoded.getFirst().zxid() <= zxid) {
            decodedBytes -= decoded.removeFirst().heapBytes();
        }
        if (zxid >= blockedUntilZxid) {
            blockedUntilZxid = NOT_BLOCKED;
        }
    }

    /** Forgets everything not applied: it will never be (leadership lost). */
    public void reset() {
        tree.reset();
        decoded.clear();
        decodedBytes = 0;
        blockedUntilZxid = NOT_BLOCKED;
    }

    /** The transaction that was prepared last decides how the next ones are checked. */
    public void blockUntilApplied(long zxid) {
        blockedUntilZxid = zxid;
    }

    /**
     * Whether nothing may be prepared until the last transaction is applied. Either {@link
     * #blockUntilApplied} says so, or it closes a session with so many ephemerals that remembering
     * their deletion could fill the heap. It then has no digest for the same reason.
     */
    public boolean isBlocked() {
        return blockedUntilZxid != NOT_BLOCKED;
    }

    /** Whether a write that is not applied yet creates or changes an ephemeral of the session. */
    public boolean hasPendingEphemerals(long sessionId) {
        return tree.hasPendingEphemerals(sessionId);
    }

    /** The heap that is needed to remember what is prepared and not applied. */
    public long heapBytes() {
        return tree.heapBytes() + decodedBytes;
    }

    /** How many znodes are remembered because a change of them is not applied. */
    int pendingZnodes() {
        return tree.size();
    }

    /** Replaces {@link PrepareOptions#txnBytesMax} for later transactions. */
    public void setTxnBytesMax(int bytes) {
        sizes.setBytesMax(bytes);
    }
}
