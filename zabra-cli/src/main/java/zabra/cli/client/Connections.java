package zabra.cli.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import zabra.admin.operations.AdminException;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.server.config.ServerConfig;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Purpose;
import zabra.tools.connect.ServerAddress;

/** Connects a command to the servers that its options name: in one session, or to all members. */
public final class Connections {
    private static final Duration LONG_SESSION = Duration.ofSeconds(30);

    private final ConnectionOptions options;
    private final ConnectionAdvice advice;

    public Connections(ConnectionOptions options) {
        this.options = options;
        advice = new ConnectionAdvice(options);
    }

    /**
     * How a command with only one session connects.
     *
     * @param local empty without {@code --local}
     */
    public record Target(Connector connector, Optional<LocalTarget> local) {}

    public Target target() throws IOException, InterruptedException {
        options.requireOneTarget();
        Optional<LocalTarget> own = localTarget();
        return own.isPresent()
                ? new Target(own.get().connector().with(options.credentials()), own)
                : new Target(options.settings().connector().with(options.credentials()), own);
    }

    /** What a command does in its session. */
    public interface Work<T> {
        T run(ZabraClient client) throws IOException, InterruptedException;
    }

    /** Opens a session with this timeout, does the work, and closes the session. */
    <T> T run(Duration timeout, Work<T> work) throws IOException, InterruptedException {
        ConnectString to = address();
        Connector connector = target().connector();
        try (ZabraClient client = connector.client(to, timeout).connect()) {
            return run(connector, client, work);
        }
    }

    /**
     * The same for a command that outlives servers, sessions and certificates.
     *
     * @param patience how long to try for the first connection, if that is longer than an election
     */
    public <T> T runLasting(
            Duration timeout, Duration patience, SessionListener listener, Work<T> work)
            throws IOException, InterruptedException {
        ConnectString to = address();
        Connector first = target().connector();
        Connector connector =
                options.isLocal()
                        ? first
                        : new Connector(
                                options.settings().renewingSockets(),
                                first.usesTls(),
                                first.login(),
                                first.credentials());
        CountDownLatch answered = new CountDownLatch(1);
        ClientBuilder builder =
                connector
                        .lastingClient(to, timeout)
                        .listener((state, reason) -> {
                            answered.countDown();
                            listener.onState(state, reason);
                        });
        try (ZabraClient client = builder.connect()) {
            // The first request waits for the rest of the time, and its failure names the cause.
            awaitServer(answered, patience.minus(Connector.ELECTION).toMillis(), connector);
            return run(connector, client, work);
        }
    }

    private void awaitServer(CountDownLatch answered, long millis, Connector connector)
            throws InterruptedException {
        long quietMillis = Math.min(millis, Connector.ELECTION.toMillis());
        if (!answered.await(quietMillis, MILLISECONDS) && millis > quietMillis) {
            options.err()
                    .println(
                            "warning: no server has taken the connection yet, so the command waits"
                                    + advice.toReach(connector.usesTls()));
            boolean _ = answered.await(millis - quietMillis, MILLISECONDS);
        }
    }

    private ConnectString address() {
        return options.isLocal() ? LocalTarget.ADDRESS : options.servers();
    }

    private <T> T run(Connector connector, ZabraClient client, Work<T> work)
            throws IOException, InterruptedException {
        try {
            for (Credential credential : connector.credentials()) {
                credential.addTo(client).await();
            }
            return work.run(client);
        } catch (ClientException e) {
            throw advice.explained(e, connector);
        }
    }

    /** The same for work on a whole subtree, which takes long and needs full paths. */
    public <T> T run(Work<T> work) throws IOException, InterruptedException {
        options.addresses();
        return run(LONG_SESSION, work);
    }

    /** What a command does with all members. */
    public interface Administration<T> {
        T run(AdminClient servers) throws IOException, InterruptedException;
    }

    /** Does the work, and warns of members that were not reached at their client addresses. */
    public <T> T administer(Administration<T> work) throws IOException, InterruptedException {
        options.addresses();
        Endpoints endpoints = endpoints();
        try (AdminClient client = new AdminClient(endpoints, Purpose.OPERATIONS)) {
            T result = work.run(client);
            client.warnings().forEach(line -> options.err().println("warning: " + line));
            return result;
        } catch (ClientException e) {
            throw advice.explained(e, endpoints.connector());
        } catch (AdminException e) {
            throw e.getCause() instanceof ClientException cause
                            && cause.code() == ErrorCode.CONNECTIONLOSS
                    ? advice.explained(cause, endpoints.connector())
                    : e;
        }
    }

    /** How to reach the members. A local server's zoo.cfg supplies what the options do not say. */
    public Endpoints endpoints() throws IOException, InterruptedException {
        List<InetSocketAddress> named = options.servers().servers();
        Optional<LocalTarget> target = localTarget();
        ClientSettings settings = options.settings();
        List<Credential> credentials = options.credentials();
        if (target.isEmpty()) {
            return Endpoints.of(named, settings.connector().with(credentials));
        }
        List<ServerAddress> given =
                options.hasServers() ? named.stream().map(ServerAddress::of).toList() : List.of();
        try {
            if (options.location().isConfigured()) {
                ServerConfig config = options.location().config();
                return options.hasServers()
                        ? Endpoints.of(
                                config, given, settings.connector().with(credentials), target)
                        : Endpoints.of(
                                config,
                                ServerAddress.of(config).stream()
                                        .filter(ServerAddress::isOwn)
                                        .toList(),
                                settings.connector(config).with(credentials),
                                target);
            }
        } catch (IOException e) {
            // The server may have got more settings elsewhere. Only other members need them.
        }
        Connector connector = settings.connector().with(credentials);
        return new Endpoints(
                given,
                Optional.empty(),
                connector,
                target,
                connector.hasLogin() || connector.usesTls());
    }

    /**
     * For a look at the members. The server of a zoo.cfg may be stopped, frozen, or another user's.
     */
    public Endpoints endpointsOfAnyMember() throws IOException, InterruptedException {
        List<ServerAddress> named =
                options.addresses().stream().distinct().map(ServerAddress::of).toList();
        if (!options.isLocal() || !options.location().isConfigured()) {
            options.requireOneTarget();
            return endpoints();
        }
        ServerConfig config = options.location().config();
        List<ServerAddress> given = options.hasServers() ? named : ServerAddress.of(config);
        if (given.isEmpty()) {
            throw new IOException(
                    options.location().place() + " names no client port. Add --server");
        }
        // --server may name another ensemble.
        Optional<LocalTarget> target =
                options.hasServers() ? Optional.empty() : LocalTarget.ifRunning(options.location());
        return Endpoints.of(
                config,
                given,
                options.settings().connector(config).with(options.credentials()),
                target);
    }

    private Optional<LocalTarget> localTarget() throws IOException, InterruptedException {
        return options.isLocal()
                ? Optional.of(LocalTarget.of(options.location()))
                : Optional.empty();
    }
}
