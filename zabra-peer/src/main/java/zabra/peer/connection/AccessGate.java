package zabra.peer.connection;

import java.util.Optional;
import zabra.peer.access.AccessControl;
import zabra.peer.access.ClientAccess;
import zabra.peer.connection.RequestDispatcher.Verdict;
import zabra.peer.load.RequestClass;
import zabra.protocol.ErrorCode;
import zabra.protocol.Route;

/**
 * Applies the access rules to the requests of one connection, and records them. Lane thread only.
 */
final class AccessGate {
    private final ClientConnection connection;
    private final ConnectionContext context;
    private final AccessControl control;
    private final LaneState lane;

    /**
     * What has let the last request pass; null if there were no rules, and nothing was recorded.
     */
    private ClientAccess passed;

    AccessGate(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.context = scheduler.context;
        this.control = context.shared.access();
        this.lane = scheduler.state;
    }

    /** Refuses the request with NoAuth, or lets it pass. */
    Verdict check(int xid, RequestClass request, Route route) {
        if (route == Route.READ) {
            // The rules then belong to the state of the tree that the reply shows.
            lane.lockForRead();
        }
        if (control.state().isIdle()) {
            setPassed(null);
            return Verdict.PASS;
        }
        ClientAccess access = connection.handle.access(control, connection.identities());
        if (access.allows(request)) {
            setPassed(access);
            return Verdict.PASS;
        }
        lane.lockForRead();
        if (!access.isCurrent()) {
            return check(xid, request, route);
        }
        return refuse(xid, request);
    }

    /**
     * A client that has returned to its session wants to close the session. If the client lacks the
     * rights for an ephemeral, it gets NoAuth, the connection ends, and the session stays until it
     * expires. Without a reply, some libraries would return to the session, and keep it alive.
     */
    Verdict checkClose(int xid) {
        lane.lockForRead();
        if (connection.dispatcher.isMovePending()) {
            // An older connection may have created ephemerals that the tree does not show yet.
            connection.admission.retrySoon();
            return Verdict.WAIT;
        }
        long sessionId = connection.sessionId();
        Optional<String> ephemeral =
                context.shared
                        .sessionOwners()
                        .protectedEphemeral(sessionId, connection.identities());
        if (ephemeral.isEmpty()) {
            return Verdict.PASS;
        }
        Verdict verdict = connection.dispatcher.refuse(xid, ErrorCode.NOAUTH, 0);
        if (verdict == Verdict.ANSWERED) {
            context.events.closeRefused(sessionId, connection.remoteAddress(), ephemeral.get());
            connection.close(CloseReason.LAST_REPLY);
        }
        return verdict;
    }

    /** Answers with NoAuth, and counts what the rules refuse of the request. */
    Verdict refuse(int xid, RequestClass request) {
        int part = connection.handle.access(control, connection.identities()).refusedPart(request);
        Verdict verdict = connection.dispatcher.refuse(xid, ErrorCode.NOAUTH, part);
        if (verdict == Verdict.ANSWERED) {
            connection.handle.access(control, connection.identities()).refused(request);
        }
        return verdict;
    }

    @SuppressWarnings("ReferenceEquality") // Storing a reference costs more than comparing it.
    private void setPassed(ClientAccess access) {
        if (passed != access) {
            passed = access;
        }
    }

    void forget() {
        passed = null;
        connection.handle.forgetAccess();
    }

    /** See {@link zabra.peer.exchange.ClientRequest#setAllowedBy}. */
    ClientAccess passed() {
        return passed;
    }

    /** The request that has passed last is executed, or passed on. */
    void accepted(RequestClass request) {
        if (!control.state().isIdle()) {
            connection.handle.access(control, connection.identities()).accepted(request);
        }
    }
}
