package zabra.cli.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.SessionState;
import zabra.client.WatchEvent;
import zabra.client.WatchKind;
import zabra.client.Watcher;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.LocalTarget;

/** The shell's session, which may be closed and opened again, also with other servers. */
final class Connection {
    /** A command fails where no server can be reached for so long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * How sessions are opened.
     *
     * @param timeout also how long {@link #await} waits
     * @param inputIsFree whether standard input holds no commands
     */
    record Options(Duration timeout, boolean readOnly, Connector connector, boolean inputIsFree) {}

    private final Options options;
    private final Output output;

    private final Watcher watcher = this::onEvent;

    /** What a new session is told, too, when the old one has expired. */
    private final List<Credential> credentials = new ArrayList<>();

    private String servers;
    private boolean local;
    private ZabraClient client;
    private CompletableFuture<Void> connected = new CompletableFuture<>();
    private volatile boolean telling = true;

    Connection(Options options, Output output) {
        this.options = options;
        this.output = output;
    }

    /** Begins the first session, if the connector is that of a {@link LocalTarget}. */
    void openLocal() throws ShellException {
        open(LocalTarget.ADDRESS.toString());
        local = true;
    }

    /** Begins a session in the place of the one there is. */
    void open(String to) throws ShellException {
        if (local && !to.equals(servers)) {
            throw new ShellException("A shell with --local cannot connect to another server");
        }
        ConnectString parsed;
        try {
            parsed = ConnectString.parse(to);
        } catch (IllegalArgumentException e) {
            throw new ShellException(e.getMessage());
        }
        close();
        servers = to;
        credentials.clear();
        reconnect(builder(parsed));
    }

    private ClientBuilder builder(ConnectString to) {
        CompletableFuture<Void> first = new CompletableFuture<>();
        connected = first;
        ClientBuilder builder =
                options.connector()
                        .client(to, options.timeout())
                        .connectionWait(TIMEOUT)
                        .readOnly(options.readOnly())
                        .listener((state, reason) -> onState(state, reason, first));
        // The shell prints SaslAuthenticated, so it must not continue without the login.
        options.connector().login().ifPresent(builder::login);
        if (!output.isAttended()) {
            // An event is printed before the reply that follows it. At a terminal it may have to
            // wait for somebody's keys, and must not keep replies from being read.
            builder.events(Runnable::run);
        }

        return builder;
    }

    private void onState(SessionState state, String reason, CompletableFuture<Void> first) {
        String name =
                switch (state) {
                    case CONNECTED -> "SyncConnected";
                    case READ_ONLY -> "ConnectedReadOnly";
                    case CONNECTING -> "Disconnected";
                    case EXPIRED -> "Expired";
                    case AUTH_FAILED -> "AuthFailed";
                    case CLOSED -> "Closed";
                };
        boolean expected = state == SessionState.CLOSED || !first.isDone();
        if (!expected || !output.isJson()) {
            tell(name, "None", null, -1, state == SessionState.CLOSED ? "" : reason);
            if (state == SessionState.CONNECTED && options.connector().login().isPresent()) {
                tell("SaslAuthenticated", "None", null, -1, "");
            }
        }
        if (state != SessionState.CONNECTING) {
            first.complete(null);
        }
    }

    /** Prints changes of znodes; always the same one, so that each change is told once. */
    Watcher watcher() {
        return watcher;
    }

    private void onEvent(WatchEvent event) {
        String type =
                switch (event.type()) {
                    case CREATED -> "NodeCreated";
                    case DELETED -> "NodeDeleted";
                    case DATA_CHANGED -> "NodeDataChanged";
                    case CHILDREN_CHANGED -> "NodeChildrenChanged";
                };
        tell("SyncConnected", type, event.path(), event.zxid(), "");
    }

    /** Prints that watches are no more. */
    void onRemoved(Set<WatchKind> kinds, String path) {
        kinds.stream()
                .map(kind ->
                        switch (kind) {
                            case DATA -> "DataWatchRemoved";
                            case CHILDREN -> "ChildWatchRemoved";
                            default -> "PersistentWatchRemoved";
                        })
                .distinct()
                .forEach(type -> tell("SyncConnected", type, path, -1, ""));
    }

    private void tell(String state, String type, String path, long zxid, String reason) {
        if (!telling) {
            return;
        }
        String event = "state:" + state + " type:" + type + " path:" + path + " zxid: " + zxid;
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("event", type.equals("None") ? state : type);
        if (path != null) {
            parts.put("path", path);
        }
        if (!reason.isEmpty()) {
            parts.put("reason", reason);
        }
        output.event("WatchedEvent " + event, reason, parts);
    }

    boolean isTelling() {
        return telling;
    }

    /** Whether events are printed. */
    void tellEvents(boolean wanted) {
        telling = wanted;
    }

    /** Whether a command may take its data from standard input. */
    boolean mayReadInput() {
        return options.inputIsFree();
    }

    /** Where the shell connects, as it was told. */
    String servers() {
        return servers;
    }

    /** For the prompt. */
    String state() {
        return switch (client == null ? SessionState.CLOSED : client.state()) {
            case READ_ONLY -> "CONNECTEDREADONLY";
            case SessionState other -> other.name();
        };
    }

    boolean isClosed() {
        return client == null;
    }

    /** The session; a new one where the last one has expired. */
    ZabraClient client() {
        if (client.state() == SessionState.EXPIRED) {
            reconnect(builder(ConnectString.parse(servers)));
        }
        return client;
    }

    /** Proves who we are, also after an expiry. */
    void prove(String scheme, String secret) throws InterruptedException {
        Credential credential = new Credential(scheme, secret);
        try {
            credential.addTo(client()).await();
        } catch (ClientException e) {
            if (e.code() == ErrorCode.AUTHFAILED) {
                // A typing error must not cost the session. The user sees the refusal.
                reconnect(
                        builder(ConnectString.parse(servers))
                                .resume(client.sessionId(), client.sessionPassword()));
            }
            throw e;
        }
        credentials.add(credential);
    }

    private void reconnect(ClientBuilder builder) {
        client = builder.connect();
        options.connector().credentials().forEach(each -> each.addTo(client));
        credentials.forEach(each -> each.addTo(client));
    }

    /**
     * Waits until a server has answered.
     *
     * @throws IOException where none did
     */
    void await() throws IOException, InterruptedException {
        try {
            connected.get(options.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            try {
                client.exists("/").await();
            } catch (ClientException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    /** Ends the session; nothing where there is none. */
    void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
