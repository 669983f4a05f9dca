package zabra.tools.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.Call;
import zabra.admin.operations.Envelope;
import zabra.admin.operations.Operations;
import zabra.admin.operations.RelayPath;
import zabra.admin.survey.Roster;
import zabra.admin.survey.Survey;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.json.JsonRecords;
import zabra.peer.port.AdminRequests;

/** A session in which a command runs operations. It opens when it is needed. Thread-safe. */
final class ServerSession implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A server must have the time to say that another member is silent. */
    static final int RELAY_MILLIS = 1_500;

    /** What a caller does in the session. */
    interface Work<T> {
        T run(ZabraClient client) throws IOException, InterruptedException;
    }

    private final ConnectString address;
    private final Connector connector;
    private final int connectMillis;

    /** A server answers one operation of a session at a time, so a timeout begins with its turn. */
    private final Object turn = new Object();

    /** Null before the first use. */
    private volatile ZabraClient client;

    /**
     * @param connectMillis the additional time for the first request and the login
     */
    ServerSession(ConnectString address, Connector connector, int connectMillis) {
        this.address = address;
        this.connector = connector;
        this.connectMillis = connectMillis;
    }

    boolean isOpen() {
        return client != null && client.state() == SessionState.CONNECTED;
    }

    /** The last byte of the server's id; empty unless the session has been open. */
    OptionalLong server() {
        return client == null || client.sessionId() == 0
                ? OptionalLong.empty()
                : OptionalLong.of(Members.creator(client.sessionId()));
    }

    boolean isWith(long sid) {
        return server().stream().anyMatch(told -> Roster.isSame(sid, told));
    }

    /** Opens a new session if the last one has lost its connection. */
    synchronized ZabraClient client() throws InterruptedException {
        if (!isOpen()) {
            close();
            client = connector.client(address, TIMEOUT).connect();
            for (Credential credential : connector.credentials()) {
                credential.addTo(client).await();
            }
        }
        return client;
    }

    <T> T run(int timeoutMillis, Work<T> work) throws AdminException {
        synchronized (turn) {
            return Survey.await(
                    (long) timeoutMillis + (isOpen() ? 0 : connectMillis), () -> attempt(work));
        }
    }

    private <T> T attempt(Work<T> work) throws AdminException {
        try {
            return work.run(client());
        } catch (ClientException e) {
            if (Connector.isLoginFailure(e)) {
                // The server closes this connection, so the next request would only be lost.
                close();
            }
            throw translate(e);
        } catch (AdminException e) {
            throw e;
        } catch (IOException e) {
            throw new AdminException(Kind.FAILED, e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException(Kind.NO_ANSWER, "interrupted", e);
        }
    }

    /** Afterwards {@link #isWith} knows the server. */
    void open() throws AdminException {
        try {
            if (!isOpen()) {
                call(Operations.MYID.call());
            }
        } catch (AdminException e) {
            if (e.kind() != Kind.UNSUPPORTED) {
                throw e;
            }
        }
    }

    /** Runs an operation on the server of this session. */
    <R extends Record> R call(Call<R> call) throws AdminException {
        return call.read(send(call, call.path(), call.timeoutMillis()));
    }

    /** Lets the server of this session pass on an operation. */
    <R extends Record> R relay(long sid, Call<R> call) throws AdminException {
        Object json = send(call, RelayPath.of(sid, call), call.timeoutMillis() + RELAY_MILLIS);
        return call.isDelete()
                ? call.read(json)
                : JsonRecords.read(Envelope.class, json).open(call);
    }

    private Object send(Call<?> call, String path, int timeoutMillis) throws AdminException {
        try {
            return run(
                    timeoutMillis,
                    open -> {
                        if (!call.isDelete()) {
                            return AdminClient.readPath(open, path);
                        }
                        open.delete(AdminRequests.PATH + path, ZabraClient.ANY_VERSION).await();
                        return Map.of();
                    });
        } catch (AdminException e) {
            throw call.explain(e);
        }
    }

    private AdminException translate(ClientException failure) {
        Kind kind =
                Connector.isLoginFailure(failure)
                        ? Kind.NO_LOGIN
                        : Stream.of(Kind.values())
                                .filter(each -> each.error() == failure.code())
                                .findFirst()
                                .orElse(Kind.NO_ANSWER);
        if (kind == Kind.NOT_ALLOWED) {
            return new AdminException(
                    kind,
                    "only an administrator may do this. Log in with --auth-file, SASL or TLS. Or"
                            + " give the server's zoo.cfg, as its user on its machine. See"
                            + " docs/rights.md",
                    failure);
        }
        return new AdminException(
                kind,
                address.equals(LocalTarget.ADDRESS)
                        ? LocalTarget.withoutAddress(failure.getMessage())
                        : failure.getMessage(),
                failure);
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
