package zabra.tools.connect;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Envelope;
import zabra.admin.operations.LocalRequest;
import zabra.admin.operations.Operations;
import zabra.admin.operations.RelayPath;
import zabra.admin.reports.Reports;
import zabra.admin.survey.Route;
import zabra.json.JsonRecords;
import zabra.network.client.LocalSocket;

/**
 * Runs operations through the server on this machine. Only a release before 0.5.0 needs a session
 * for that. Thread-safe.
 */
final class LocalRoute implements Route, AutoCloseable {

    /** The socket takes a limited number of connections, also from other commands. */
    private final Semaphore connections = new Semaphore(16);

    private final LocalTarget target;
    private final ServerSession session;
    private volatile OptionalLong ownId = OptionalLong.empty();
    private volatile boolean needsSession;

    LocalRoute(LocalTarget target, int connectMillis) {
        this.target = target;
        session = new ServerSession(LocalTarget.ADDRESS, target.connector(), connectMillis);
    }

    /** Finds out whether the server needs a session. Fails if the server does not answer. */
    void greet() throws AdminException {
        if (ownId.isPresent() || needsSession) {
            return;
        }
        Call<Reports.ServerId> call = Operations.MYID.call();
        Optional<Envelope> reply = send(Optional.empty(), call, call.timeoutMillis());
        needsSession = reply.isEmpty();
        if (reply.isPresent()) {
            ownId = OptionalLong.of(reply.get().open(call).id());
        }
    }

    /** Known after {@link #greet}. */
    boolean needsSession() {
        return needsSession;
    }

    /** Whether the server has answered {@link #greet}. */
    boolean hasAnswered() {
        return needsSession || ownId.isPresent();
    }

    boolean isOwn(long sid) {
        return ownId.equals(OptionalLong.of(sid)) || session.isWith(sid);
    }

    ServerSession session() {
        return session;
    }

    /** Runs an operation on the local server itself. */
    <R extends Record> R call(Call<R> call) throws AdminException {
        greet();
        return needsSession ? session.call(call) : call(ownId.getAsLong(), call);
    }

    @Override
    public <R extends Record> R call(long sid, Call<R> call) throws AdminException {
        greet();
        if (!needsSession) {
            return send(Optional.of(sid), call, call.timeoutMillis() + ServerSession.RELAY_MILLIS)
                    .orElseThrow(() ->
                            AdminException.noAnswer("the local server has closed the connection"))
                    .open(call);
        }
        if (session.isWith(sid)) {
            return session.call(call);
        }
        if (RelayPath.of(call) == RelayPath.ANY) {
            throw new AdminException(
                    AdminException.Kind.UNSUPPORTED,
                    "local access ends at the local server before release 0.5.0. Run the command on"
                            + " that machine, too, or add the login of an administrator");
        }
        return session.relay(sid, call);
    }

    /** Empty if the server hangs up. */
    private Optional<Envelope> send(Optional<Long> sid, Call<?> call, int timeoutMillis)
            throws AdminException {
        String line =
                LocalSocket.CALL
                        + JsonRecords.write(new LocalRequest(sid, call.isDelete(), call.path()))
                        + "\n";
        connections.acquireUninterruptibly();
        try {
            String reply = target.exchange(line, timeoutMillis);
            return reply.isEmpty() ? Optional.empty() : Optional.of(Envelope.parse(reply));
        } finally {
            connections.release();
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
