package zabra.peer.connection;

import zabra.peer.exchange.OpenStep;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.port.Transport;
import zabra.protocol.ConnectRequest;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;

/**
 * Takes a connection from its ConnectRequest to an open session. If the server requires a login, or
 * the access rules have no block for it yet, a returning client gets its session in two steps, one
 * before the login and one after it. A client whose watches did not fit at its last return also
 * gets two steps: before its watches, and after them. Lane thread only.
 */
final class SessionHandshake {
    /** The heap that an idle connection takes, without and with TLS. */
    private static final int PLAIN_BYTES = 2 << 10;

    private static final int SECURE_BYTES = 8 << 10;

    /** A client that sends nothing for this long has sent all its watches. */
    private static final int QUIET_MILLIS = 500;

    private final ClientConnection connection;
    private final Lane scheduler;
    private final ConnectionContext context;
    private final Transport transport;
    private int charged;

    /** The request of a returning client until the second step; otherwise null. */
    private ConnectRequest returning;

    /** The monotonic time at which that request came. */
    private long returnedMillis;

    /**
     * The timeout under the limits of that moment. A reload during the login must not change it.
     */
    private int timeoutMillis;

    private boolean newSession;

    /** Whether the second step waits for the client's watches. */
    private boolean awaitsWatches;

    /** Whether watches have come since the last call of {@link #resumeIfQuiet}. */
    private boolean gotWatches;

    SessionHandshake(ClientConnection connection, Lane scheduler, Transport transport) {
        this.connection = connection;
        this.scheduler = scheduler;
        this.context = scheduler.context;
        this.transport = transport;
    }

    boolean awaitsLogin() {
        return returning != null && !isLoggedIn();
    }

    boolean asksForNewSession() {
        return newSession;
    }

    /** The first frame has come. */
    void connect(JuteReader in) {
        ConnectRequest request;
        try {
            request = ConnectRequest.read(in);
        } catch (MarshallingException e) {
            context.events.undecodable(transport.remoteAddress(), OpCode.CREATE_SESSION);
            connection.close(CloseReason.ABORTED);
            return;
        }
        newSession = request.sessionId() == 0;
        connection.pings.connects(newSession ? 0 : request.lastZxidSeen());
        if (!context.admit(request)) {
            connection.close(CloseReason.ABORTED);
            return;
        }
        if (account().isFull()) {
            connection.disconnect(Limit.CONNECTIONS);
            return;
        }
        charged = transport.isSecure() ? SECURE_BYTES : PLAIN_BYTES;
        account().add(charged);
        if (request.sessionId() == 0) {
            connection.handle.limits().setNewSession(context.shared.limits().current());
        }
        awaitsWatches = !newSession && context.shared.unrestored().contains(request.sessionId());
        returning = request.sessionId() != 0 && !mayResume() ? request : null;
        returnedMillis = context.clock.monotonicMillis();
        timeoutMillis = context.clampTimeout(request.timeoutMillis());
        connection.sender.setSessionTimeout(timeoutMillis);
        open(request, returning == null ? OpenStep.WHOLE : OpenStep.BEFORE_LOGIN);
    }

    /** An authentication packet or a SASL token was answered. */
    void loginAnswered() {
        if (returning != null && mayResume()) {
            context.shared.unrestored().remove(returning.sessionId());
            open(returning, OpenStep.AFTER_LOGIN);
            returning = null;
        }
    }

    private boolean mayResume() {
        return !awaitsWatches && isLoggedIn();
    }

    private boolean isLoggedIn() {
        return connection.login.isEnough()
                && context.shared.access().mayResumeSession(connection.identities());
    }

    /**
     * A returning client has sent a request or a ping before the second step. Returns whether the
     * server may answer without the session. Otherwise the connection pauses or ends.
     */
    boolean answersWithoutSession(boolean restoresWatches) {
        // Clients send all their watches before any other request.
        awaitsWatches &= restoresWatches;
        gotWatches = restoresWatches;
        if (mayResume()) {
            loginAnswered();
            return false;
        }
        // A client trusts its session for two thirds of the timeout after a reply. Only the
        // ConnectRequest has extended this session, so the client must send another one.
        if (awaitsLogin() && context.clock.monotonicMillis() - returnedMillis > timeoutMillis / 4) {
            connection.close(CloseReason.LAST_REPLY);
            return false;
        }
        return true;
    }

    private void open(ConnectRequest request, OpenStep step) {
        connection.moveTo(ConnectionState.OPENING);
        connection.waits.begin(WaitReason.SESSION);
        connection.flow().pause();
        if (request.sessionId() != 0) {
            context.open(connection.handle, request, timeoutMillis, step);
        } else if (connection.isLocal()) {
            // The console and the local user must be able to remove a limit during a storm of
            // sessions.
            create(request);
        } else {
            // A queue of new sessions must leave connections for clients that return to theirs.
            connection.admission.admitNewSession(
                    !transport.areConnectionsScarce(), () -> create(request));
        }
    }

    private void create(ConnectRequest request) {
        connection.load.newSession();
        context.open(connection.handle, request, timeoutMillis, OpenStep.WHOLE);
    }

    /** The replica has done the step. */
    void opened() {
        connection.moveTo(returning == null ? ConnectionState.OPEN : ConnectionState.LOGIN);
        if (returning == null && !newSession) {
            connection.admission.sessionAttached();
        }
        connection.waits.end(WaitReason.SESSION);
        connection.resumeSoon();
        if (awaitsWatches) {
            scheduler.schedule(this::resumeIfQuiet, QUIET_MILLIS);
        }
    }

    /** The client's first ping could come after the end of its session. */
    private void resumeIfQuiet() {
        if (!awaitsWatches || !connection.isOpen()) {
            return;
        }
        if (gotWatches
                || !connection.input.isEmpty()
                || connection.flow().isPaused()
                || connection.flow().inFlight() > 0) {
            gotWatches = false;
            scheduler.schedule(this::resumeIfQuiet, QUIET_MILLIS);
        } else {
            awaitsWatches = false;
            loginAnswered();
        }
    }

    /** The socket is closed. */
    void release() {
        account().add(-charged);
        charged = 0;
    }

    private Account account() {
        return context.shared.budget().of(MemoryKind.CONNECTIONS);
    }
}
