package zabra.peer.replica;

import java.util.List;
import java.util.random.RandomGenerator;
import zabra.peer.access.AccessControl;
import zabra.peer.access.AccessState;
import zabra.peer.access.StoredAccess;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;
import zabra.tree.prepare.Prepared;
import zabra.tree.prepare.WriteRequest;

/**
 * The writes that a leader or a single server makes by itself. A server that is not primary when a
 * write has its turn drops it. Replica thread only.
 */
final class OwnWrites {
    /** The identities of a write that no client has sent. */
    static final List<Id> SERVER_ITSELF = List.of(new Id("super", ""));

    static final RequestRecord NO_BODY = RequestRecord.copyOf(new byte[0]);

    /** The deletes of containers and TTL znodes in one round, while clients write nothing. */
    private static final int ROUND_DELETES_MIN = 256;

    private static final int ROUND_DELETES_MAX = 20_000;

    private final DataTree tree;
    private final LeaderSessions sessions;
    private final Proposer proposer;
    private final WaitingRequests waiting;
    private final AccessControl access;
    private final ReplicaMemory memory;
    private final RandomGenerator random;
    private boolean revertWaits;

    /** The last zxid of the tree when the present round of deletes began. */
    private long roundZxid;

    private int roundDeletes;
    private int begunDeletes;
    private int waitingDeletes;
    private long lastDeleteZxid;

    /** The next write of the id follows this transaction; {@code Long.MAX_VALUE} for none. */
    private long idAfterZxid = Long.MAX_VALUE;

    OwnWrites(ReplicaParts parts, Proposer proposer, WaitingRequests waiting) {
        this.tree = parts.tree();
        this.sessions = parts.leaderSessions();
        this.proposer = proposer;
        this.waiting = waiting;
        this.memory = parts.memory();
        this.access = parts.shared().access();
        this.random = parts.ports().random();
        lookForProposedId();
    }

    /** Proposes the session at once. The caller has waited for its turn. */
    void createSession(long sessionId, int timeoutMillis) {
        propose(sessionId, 0, OpCode.CREATE_SESSION, createSessionBody(timeoutMillis));
    }

    /**
     * Proposes the move of a session at once: see "A session has one connection" in
     * docs/internals/zab.md.
     *
     * @return the zxid of the move
     */
    long moveSession(long sessionId, int timeoutMillis) {
        long zxid = proposer.nextZxid();
        sessions.moveProposed(sessionId, zxid);
        propose(
                sessionId,
                LoggedTxn.MOVE_CXID,
                OpCode.CREATE_SESSION,
                createSessionBody(timeoutMillis));
        return zxid;
    }

    static RequestRecord createSessionBody(int timeoutMillis) {
        return record(new JuteWriter(4).writeInt(timeoutMillis));
    }

    void closeSession(long sessionId) {
        if (waiting.mustWait(OpCode.CLOSE_SESSION, sessionId, 0, false)) {
            waiting.add(() -> propose(sessionId, 0, OpCode.CLOSE_SESSION, NO_BODY));
        } else {
            propose(sessionId, 0, OpCode.CLOSE_SESSION, NO_BODY);
        }
    }

    /**
     * Deletes ephemerals without a session, which some snapshots of other servers have. It uses
     * ordinary transactions, and never edits the tree directly.
     */
    void closeOrphans() {
        tree.ephemeralOwners().stream()
                .filter(sessionId -> !tree.sessions().containsKey(sessionId))
                .sorted()
                .forEach(this::closeSession);
    }

    void deleteContainer(String path, long mzxid) {
        JuteWriter body = new JuteWriter().writeString(path).writeLong(mzxid);
        begunDeletes++;
        waitingDeletes++;
        waiting.inOrder(() -> {
            waitingDeletes--;
            long zxid = propose(0, 0, OpCode.DELETE_CONTAINER, record(body));
            lastDeleteZxid = zxid == 0 ? lastDeleteZxid : zxid;
        });
    }

    /**
     * How many deletes may begin now. A round of deletes begins when the tree has applied the
     * previous round, so a client's write waits behind one round at most. A round has two more
     * deletes for each other write during the last round, so that clients cannot create such znodes
     * faster than they go.
     */
    int roomForDeletes() {
        // A delete from an earlier epoch, or from before a restore, may never be applied.
        boolean unapplied =
                tree.lastZxid() < lastDeleteZxid
                        && proposer.isPrimary()
                        && lastDeleteZxid < proposer.nextZxid()
                        && Zxid.epoch(lastDeleteZxid) == Zxid.epoch(proposer.nextZxid());
        if (waitingDeletes == 0 && !unapplied) {
            long others =
                    Math.clamp(tree.lastZxid() - roundZxid - begunDeletes, 0, ROUND_DELETES_MAX);
            roundDeletes = (int) Math.min(ROUND_DELETES_MIN + 2 * others, ROUND_DELETES_MAX);
            roundZxid = tree.lastZxid();
            begunDeletes = 0;
        }
        return roundDeletes - begunDeletes;
    }

    /** Ends a trial of access rules whose time is over, unless they change meanwhile. */
    void revertAccess(long wallMillis, long monotonicMillis) {
        AccessState state = access.state();
        if (revertWaits || state.revertsInMillis(wallMillis, monotonicMillis) > 0) {
            return;
        }
        revertWaits = true;
        JuteWriter body =
                new JuteWriter()
                        .writeString(StoredAccess.PATH)
                        .writeString(state.stored().reverted().text())
                        .writeInt(state.change().version());
        waiting.inOrder(() -> {
            revertWaits = false;
            if (access.state().change().zxid() == state.change().zxid()) {
                propose(0, 0, OpCode.SET_DATA, record(body));
            }
        });
    }

    /** This server leads a new epoch, and gives the ensemble an id unless it has one. */
    void lookForId() {
        idAfterZxid = 0;
    }

    /** A single server also writes the id that a restore has proposed. */
    void lookForProposedId() {
        if (EnsembleId.isProposed(tree)) {
            lookForId();
        }
    }

    /** Proposes the next write of the {@link EnsembleId}, if one is due. */
    void writeId() {
        if (tree.lastZxid() < idAfterZxid) {
            return;
        }
        idAfterZxid = Long.MAX_VALUE;
        if (EnsembleId.of(tree) == EnsembleId.NONE) {
            waiting.inOrder(
                    () -> EnsembleId.nextWrite(tree, random::nextLong).ifPresent(this::writeId));
        }
    }

    private void writeId(EnsembleId.Write write) {
        // A full tree would refuse the write each time. The next leader tries again.
        if (proposer.isPrimary() && !memory.isFull()) {
            idAfterZxid = write.version() == 0 ? proposer.nextZxid() : Long.MAX_VALUE;
            JuteWriter body =
                    new JuteWriter()
                            .writeString(EnsembleId.PATH)
                            .writeString(write.text())
                            .writeInt(write.version());
            propose(0, 0, OpCode.SET_DATA, record(body));
        }
    }

    /** See {@link Replica#changeMembers}. */
    void changeMembers(String joining, String leaving, long version) {
        JuteWriter body =
                new JuteWriter()
                        .writeString(joining)
                        .writeString(leaving)
                        .writeString(null)
                        .writeLong(version);
        waiting.inOrder(() -> propose(0, 0, OpCode.RECONFIG, record(body)));
    }

    private static RequestRecord record(JuteWriter body) {
        return RequestRecord.copyOf(body.array(), 0, body.position());
    }

    /** Returns the zxid of the transaction, or 0 if the write makes none. */
    private long propose(long sessionId, int cxid, OpCode op, RequestRecord body) {
        if (!proposer.isPrimary()) {
            return 0;
        }
        Prepared made =
                proposer.prepare(
                        new WriteRequest.Indirect(
                                sessionId, null, cxid, op, body, SERVER_ITSELF, false));
        if (made.txn() == null) {
            return 0;
        }
        proposer.propose(made.txn());
        return made.txn().zxid();
    }
}
