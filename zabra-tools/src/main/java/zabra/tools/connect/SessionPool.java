package zabra.tools.connect;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.survey.Survey;
import zabra.client.ConnectString;

/** The sessions of one command at client ports. Thread-safe. */
final class SessionPool implements AutoCloseable {

    private final Endpoints endpoints;
    private final int connectMillis;
    private final Map<List<InetSocketAddress>, ServerSession> sessions = new ConcurrentHashMap<>();

    /** A session whose server has run an operation for this user; null until then. */
    private volatile ServerSession accepted;

    SessionPool(Endpoints endpoints, int connectMillis) {
        this.endpoints = endpoints;
        this.connectMillis = connectMillis;
    }

    /** The session with any one of these servers. */
    ServerSession at(List<InetSocketAddress> addresses) {
        return sessions.computeIfAbsent(
                addresses,
                _ ->
                        new ServerSession(
                                new ConnectString(addresses, ""),
                                endpoints.connector(),
                                connectMillis));
    }

    Optional<ServerSession> openWith(long sid) {
        return Stream.concat(accepted().stream(), sessions.values().stream())
                .filter(each -> each.isOpen() && each.isWith(sid))
                .findFirst();
    }

    /** An open session of an administrator. */
    Optional<ServerSession> accepted() {
        return Optional.ofNullable(accepted).filter(ServerSession::isOpen);
    }

    <R extends Record> R call(ServerSession session, Call<R> call) throws AdminException {
        R reply = session.call(call);
        accept(session);
        return reply;
    }

    /** A server that the user has named comes first, because a server line may lead elsewhere. */
    private synchronized void accept(ServerSession session) {
        if (accepted().isEmpty()
                || endpoints.given().stream()
                        .anyMatch(each -> session.equals(sessions.get(List.of(each.address()))))) {
            accepted = session;
        }
    }

    @Override
    public void close() {
        Survey.askAll(
                sessions.values(),
                each -> {
                    each.close();
                    return each;
                });
    }

    /** Whether the sessions give a password or a Kerberos ticket. */
    boolean hasLogin() {
        return endpoints.connector().hasLogin();
    }
}
