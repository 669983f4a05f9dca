package zabra.tools.load;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import zabra.client.ConnectString;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.server.reports.Survey;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Members;

/** A session with exactly one server. It connects again when that is needed. Thread-safe. */
final class ServerSession implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ConnectString address;
    private final String name;
    private final Connector connector;
    private final List<Credential> credentials;
    private CompletableFuture<ZabraClient> client;
    private volatile long sid = -1;

    ServerSession(InetSocketAddress address, Connector connector, List<Credential> credentials) {
        this(
                ConnectString.of(address),
                ConnectString.of(address).toString(),
                connector,
                credentials);
    }

    ServerSession(LocalTarget local) {
        this(LocalTarget.ADDRESS, "local", local.connector(), List.of());
    }

    private ServerSession(
            ConnectString address, String name, Connector connector, List<Credential> credentials) {
        this.address = address;
        this.name = name;
        this.connector = connector;
        this.credentials = credentials;
    }

    String address() {
        return name;
    }

    /** The last byte of the server's id; -1 before the first connection. */
    long sid() {
        return sid;
    }

    synchronized CompletableFuture<ZabraClient> client() {
        if (client == null
                || (client.isDone()
                        && (client.isCompletedExceptionally()
                                || client.join().state() != SessionState.CONNECTED))) {
            ZabraClient old = open();
            client = Survey.start(() -> connect(old));
        }
        return client;
    }

    private ZabraClient connect(ZabraClient old) {
        if (old != null) {
            old.close();
        }
        ZabraClient fresh = connector.client(address, TIMEOUT).connect();
        try {
            for (Credential credential : credentials) {
                credential.addTo(fresh).join();
            }
        } catch (RuntimeException e) {
            fresh.close();
            throw e;
        }
        return fresh;
    }

    CompletableFuture<Znode> get(String path) {
        return client().thenCompose(
                        open -> open.get(path).whenComplete((_, _) -> identify(open.sessionId())));
    }

    private void identify(long sessionId) {
        if (sessionId != 0) {
            sid = Members.creator(sessionId);
        }
    }

    static String text(Znode znode) {
        return znode.data() == null ? "" : new String(znode.data(), StandardCharsets.UTF_8);
    }

    private synchronized ZabraClient open() {
        return client != null && client.state() == Future.State.SUCCESS ? client.join() : null;
    }

    @Override
    public void close() {
        ZabraClient open = open();
        if (open != null) {
            open.close();
        }
    }
}
