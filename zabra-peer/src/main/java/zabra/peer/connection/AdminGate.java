package zabra.peer.connection;

import java.nio.charset.StandardCharsets;
import zabra.peer.load.RequestClass;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.LimitText;
import zabra.protocol.JuteWriter;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Stat;

/**
 * Handles a connection's requests for the paths that only administrators may use. Lane thread only.
 */
final class AdminGate {
    private static final byte[] SYSTEM = RequestClass.subtree("/zookeeper");
    private static final byte[] REPORTS = RequestClass.subtree(AdminRequests.PATH);
    private static final byte[] LIMITS = RequestClass.subtree(LimitText.PATH);

    private final ClientConnection connection;
    private final Lane scheduler;
    private final LaneState lane;

    /** For the request that waits; null until it has come. */
    private AdminRequests.Answer answer;

    AdminGate(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.scheduler = scheduler;
        this.lane = scheduler.state;
    }

    /** The number of the request's paths in {@code /zookeeper}. */
    static int systemParts(RequestClass request) {
        return request.partsIn(SYSTEM);
    }

    static boolean isReport(RequestClass request) {
        return request.partsIn(REPORTS) > 0;
    }

    /** Whether all of the request's paths are the znode of the limits, or below it. */
    static boolean isOnlyForLimits(RequestClass request) {
        return request.parts() > 0 && request.partsIn(LIMITS) == request.parts();
    }

    /** Everybody may see that limits exist, so that tools can walk the tree. */
    static boolean needsAdministrator(RequestClass request) {
        return switch (request.op()) {
            case EXISTS,
                    GET_CHILDREN,
                    GET_CHILDREN2,
                    FILTERED_LIST,
                    GET_ACL,
                    GET_ALL_CHILDREN_NUMBER,
                    SYNC ->
                    false;
            default -> isReport(request) || request.partsIn(LIMITS) > 0;
        };
    }

    boolean isAdministrator() {
        return scheduler.context.isAdministrator(connection.identities());
    }

    /**
     * Answers a getData or a delete. Returns false if the connection pauses, and must pass the
     * request again.
     */
    boolean answer(int xid, RequestClass request) {
        if (answer == null) {
            connection.flow().suspend();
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
                            given ->
                                    scheduler
                                            .mailbox()
                                            .execute(() -> {
                                                answer = given;
                                                connection.endSuspension();
                                            }));
            return false;
        }
        JuteWriter out = lane.out;
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, scheduler.context.replica.lastZxid(), answer.error().code());
        if (answer.text() != null) {
            byte[] data = answer.text().getBytes(StandardCharsets.UTF_8);
            out.writeBuffer(data);
            new Stat(0, 0, 0, 0, 0, 0, 0, 0, data.length, 0, 0).write(out);
        }
        out.endFrame(frame);
        answer = null;
        return true;
    }

    /** The request was refused after all, because the client's rights have changed. */
    void forgetAnswer() {
        answer = null;
    }
}
