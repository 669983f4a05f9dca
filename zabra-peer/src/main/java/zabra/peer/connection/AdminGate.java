package zabra.peer.connection;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.peer.access.AccessState;
import zabra.peer.access.StoredAccess;
import zabra.peer.connection.RequestDispatcher.Verdict;
import zabra.peer.exchange.SharedState;
import zabra.peer.load.RequestClass;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Effect;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Stat;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;

/**
 * Handles a connection's requests for the paths that only administrators may use: the reports, the
 * limits and the access rules. Lane thread only.
 */
final class AdminGate {
    private static final byte[] SYSTEM = RequestClass.subtree("/zookeeper");
    private static final byte[] REPORTS = RequestClass.subtree(AdminRequests.PATH);
    private static final byte[] LIMITS = RequestClass.subtree(LimitText.PATH);
    private static final byte[] ACCESS = RequestClass.subtree(StoredAccess.PATH);
    private static final Stat NO_STAT = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    private final ClientConnection connection;
    private final Lane scheduler;

    /** For the request that waits; null until it has come. */
    private AdminRequests.Answer answer;

    /** Whether the connection ends with that answer. */
    private boolean ending;

    /** The number of paths in {@code /zookeeper} of the request that was inspected last. */
    private int systemParts;

    /** Whether that request passes every ACL. */
    private boolean overridesAcls;

    AdminGate(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.scheduler = scheduler;
    }

    boolean isAdministrator() {
        return scheduler.context.isAdministrator(connection.identities());
    }

    /** Call it for each request, before the methods below. */
    void inspect(RequestClass request) {
        systemParts = request.partsIn(SYSTEM);
        overridesAcls =
                systemParts > 0 && settingsIn(request) == request.parts() && isAdministrator();
    }

    private static int settingsIn(RequestClass request) {
        return request.partsIn(LIMITS) + request.partsIn(ACCESS);
    }

    /** Whether the request passes all limits. An administrator must be able to remove any limit. */
    boolean isPrivileged(RequestClass request) {
        return (systemParts > 0 || request.op() == OpCode.PING)
                && systemParts == request.parts()
                && isAdministrator();
    }

    /** Refuses what the client may not do, and answers reports. Other requests pass. */
    Verdict check(int xid, RequestClass request) {
        if (systemParts == 0) {
            return Verdict.PASS;
        }
        boolean report = request.partsIn(REPORTS) > 0;
        OpCode op = request.op();
        if (!overridesAcls && walksAccess(request)) {
            // A read that waits in the replica could see later rules.
            overridesAcls = true;
            return connection.dispatcher.mayAnswerNow() ? walk(xid, request) : Verdict.WAIT;
        }
        if (isForEverybody(op) || (!report && settingsIn(request) == 0)) {
            return Verdict.PASS;
        }
        if (!isAdministrator()) {
            return connection.dispatcher.refuse(xid, ErrorCode.NOAUTH, request.firstPartIn(SYSTEM));
        }
        if (!report) {
            return Verdict.PASS;
        }
        if (op != OpCode.GET_DATA && op != OpCode.DELETE) {
            return connection.dispatcher.refuse(
                    xid, ErrorCode.BADARGUMENTS, request.firstPartIn(REPORTS));
        }
        if (!connection.dispatcher.mayAnswerNow()) {
            return Verdict.WAIT;
        }
        if (answer == null) {
            ask(request);
            return Verdict.WAIT;
        }
        write(xid, answer.error(), answer.text(), NO_STAT);
        replied();
        return Verdict.ANSWERED;
    }

    /**
     * Whether the request reads something of the rules' znodes that is no secret. Their ACL allows
     * nothing, for servers without this gate, and would end each walk of the tree.
     */
    private boolean walksAccess(RequestClass request) {
        OpCode op = request.op();
        if (request.partsIn(ACCESS) == 0
                || op == OpCode.SYNC
                || !(isForEverybody(op) || op == OpCode.GET_DATA)) {
            return false;
        }
        scheduler.state.lockForRead();
        SharedState shared = scheduler.context.shared;
        AccessState state = shared.access().state();
        ZnodeView znode = new ZnodeView();
        String path = request.path(0, Integer.MAX_VALUE);
        return connection.isOpen()
                && (path.equals(StoredAccess.PATH) || path.equals(StoredAccess.CHILD))
                && shared.tree().find(path, znode)
                && znode.acl().equals(StoredAccess.ACL)
                && (op != OpCode.GET_DATA
                        || (state.problem().isEmpty() && state.enforced() == null));
    }

    /**
     * A rehearsal refuses nothing, but its rules may have hashes. So a walk gets the data without
     * these rules. It needs no watch, because the ACL lets no event pass.
     */
    private Verdict walk(int xid, RequestClass request) {
        SharedState shared = scheduler.context.shared;
        StoredAccess stored = shared.access().state().stored();
        ZnodeView znode = new ZnodeView();
        if (request.op() != OpCode.GET_DATA
                || stored.rehearsed().isEmpty()
                || !request.path(0, Integer.MAX_VALUE).equals(StoredAccess.PATH)
                || !shared.tree().find(StoredAccess.PATH, znode)) {
            return Verdict.PASS;
        }
        write(xid, ErrorCode.OK, stored.rehearsing(Optional.empty()).text(), znode.stat());
        return Verdict.ANSWERED;
    }

    /** Everybody may see that limits exist, so that tools can walk the tree. */
    private static boolean isForEverybody(OpCode op) {
        if (!(op.effect() instanceof Effect.Read read)) {
            return op.effect() == Effect.Other.SYNCS;
        }
        return switch (read) {
            case STAT, CHILDREN, ACL, DESCENDANT_COUNT -> true;
            case DATA,
                    PARTS,
                    EPHEMERALS,
                    IDENTITIES,
                    ADDS_WATCH,
                    CHECKS_WATCHES,
                    REMOVES_WATCHES,
                    RESTORES_WATCHES ->
                    false;
        };
    }

    /**
     * The identities with which the request that was inspected last runs. For the limits and the
     * rules, an administrator is the super user: any client may have set the ACLs in {@code
     * /zookeeper}.
     */
    List<Id> identities() {
        List<Id> own = connection.identities();
        return overridesAcls ? Stream.concat(own.stream(), Stream.of(Acls.SUPER)).toList() : own;
    }

    private void ask(RequestClass request) {
        connection.waits.begin(WaitReason.REPORT);
        connection.flow().pause();
        String path = request.path(0, Integer.MAX_VALUE).substring(AdminRequests.PATH.length());
        scheduler
                .context
                .admin()
                .handle(
                        new AdminRequests.Request(
                                request.op(),
                                path,
                                connection.sessionId(),
                                connection.identities(),
                                connection.remoteAddress()),
                        given -> scheduler.mailbox().execute(() -> answered(given)));
    }

    private void answered(AdminRequests.Answer given) {
        answer = given;
        connection.waits.end(WaitReason.REPORT);
        connection.resumeSoon();
    }

    /** The reply to a getData, or only its header if the text is null. */
    private void write(int xid, ErrorCode error, String text, Stat stat) {
        JuteWriter out = scheduler.state.out;
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, scheduler.context.replica.lastZxid(), error.code());
        if (text != null) {
            byte[] data = text.getBytes(StandardCharsets.UTF_8);
            out.writeBuffer(data);
            Stat.write(
                    out,
                    stat.czxid(),
                    stat.mzxid(),
                    stat.ctime(),
                    stat.mtime(),
                    stat.version(),
                    stat.cversion(),
                    stat.aversion(),
                    stat.ephemeralOwner(),
                    data.length,
                    stat.numChildren(),
                    stat.pzxid());
        }
        out.endFrame(frame);
    }

    /** The request has its reply. That may be a refusal, if the client's rights have changed. */
    void replied() {
        answer = null;
        if (ending) {
            connection.close(CloseReason.LAST_REPLY);
        }
    }

    /** Makes the reply to the waiting request the last one. Returns false if no request waits. */
    boolean endAfterAnswer() {
        ending = answer != null || connection.waits.has(WaitReason.REPORT);
        return ending;
    }
}
