package zabra.tools.connect;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Envelope;
import zabra.admin.operations.LocalRequest;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reports;
import zabra.admin.survey.Route;
import zabra.json.JsonRecords;
import zabra.network.client.LocalSocket;

/** Runs operations through the server on this machine. Thread-safe. */
final class LocalRoute implements Route, AutoCloseable {

    /** The socket takes a limited number of connections, also from other commands. */
    private final Semaphore connections = new Semaphore(16);

    private final LocalTarget target;
    private final ServerSession session;
    private volatile OptionalLong ownId = OptionalLong.empty();

    LocalRoute(LocalTarget target, int connectMillis) {
        this.target = target;
        session = new ServerSession(LocalTarget.ADDRESS, target.connector(), connectMillis);
    }

    /** Learns the id of the server. Fails if the server does not answer. */
    void greet() throws AdminException {
        if (ownId.isEmpty()) {
            Call<Reports.ServerId> call = Operations.MYID.call();
            ownId = OptionalLong.of(send(Optional.empty(), call, call.timeoutMillis()).id());
        }
    }

    /** Whether the server has answered {@link #greet}. */
    boolean hasAnswered() {
        return ownId.isPresent();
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
        return call(ownId.getAsLong(), call);
    }

    @Override
    public <R extends Record> R call(long sid, Call<R> call) throws AdminException {
        greet();
        return send(Optional.of(sid), call, call.timeoutMillis() + ServerSession.RELAY_MILLIS);
    }

    private <R extends Record> R send(Optional<Long> sid, Call<R> call, int timeoutMillis)
            throws AdminException {
        String line =
                LocalSocket.CALL
                        + JsonRecords.write(new LocalRequest(sid, call.isDelete(), call.path()))
                        + "\n";
        connections.acquireUninterruptibly();
        try {
            String reply = target.exchange(line, timeoutMillis);
            if (reply.isEmpty()) {
                throw AdminException.noAnswer("the local server has closed the connection");
            }
            return Envelope.parse(reply).open(call);
        } finally {
            connections.release();
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
