package zabra.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.client.ConnectString;
import zabra.client.SessionState;
import zabra.client.ZabraClient;

/**
 * Servers with an empty tree, for one test of any ZooKeeper client. They listen on 127.0.0.1, on
 * ports that the system chooses. Closing stops them and deletes their files. Thread-safe.
 */
public final class TestEnsemble implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 10;

    private final Host host;
    private final Path directory;
    private final ClientTraffic traffic = new ClientTraffic();
    private final List<TestServer> servers = new ArrayList<>();
    private int partitions;
    private boolean closed;

    interface Change {
        void run() throws IOException;
    }

    private TestEnsemble(Host host) throws IOException {
        this.host = host;
        directory = Files.createTempDirectory("zabra-test-");
    }

    /** Starts one server. */
    public static TestEnsemble start() {
        return builder().start();
    }

    /** Starts 1 to 7 servers, and waits until they have a leader. */
    public static TestEnsemble start(int servers) {
        return builder().servers(servers).start();
    }

    /** For other settings than the defaults. */
    public static EnsembleBuilder builder() {
        return new EnsembleBuilder();
    }

    static TestEnsemble start(Host host, int count, Map<String, String> settings)
            throws IOException {
        TestEnsemble ensemble = new TestEnsemble(host);
        try {
            ensemble.startServers(count, settings);
            return ensemble;
        } catch (IOException | RuntimeException e) {
            ensemble.close();
            throw e;
        }
    }

    private void startServers(int count, Map<String, String> settings) throws IOException {
        for (int id = 1; id <= count; id++) {
            ServerSlot slot =
                    new ServerSlot(id, host, directory.resolve("server" + id), settings, traffic);
            for (TestServer earlier : servers) {
                slot.linkTo(earlier.slot);
                earlier.slot.linkTo(slot);
            }
            servers.add(new TestServer(this, slot));
        }
        for (TestServer server : servers) {
            server.slot.start();
        }
        awaitQuorum();
    }

    /** The connect string of all servers. It never changes. */
    public String connectString() {
        return servers.stream().map(TestServer::connectString).collect(Collectors.joining(","));
    }

    /** All servers, also killed ones, in the order of their ids. */
    public List<TestServer> servers() {
        return List.copyOf(servers);
    }

    /** The server with this id, from 1. */
    public TestServer server(int id) {
        if (id < 1 || id > servers.size()) {
            throw new IllegalArgumentException(
                    "the servers have the ids 1 to " + servers.size() + ", not " + id);
        }
        return servers.get(id - 1);
    }

    /**
     * The server at which a session connected last.
     *
     * @throws IllegalArgumentException if the session has never connected
     */
    public TestServer serverOf(long sessionId) {
        return server(traffic.session(sessionId).server());
    }

    /**
     * Waits until the quorum has a leader, and returns it. A single server is its own leader.
     *
     * @throws IllegalStateException if the faults of the test leave no quorum
     */
    public TestServer leader() {
        return awaitQuorum()
                .orElseThrow(() ->
                        new IllegalStateException(
                                "there is no quorum: too many servers are killed, paused or cut"
                                        + " off"));
    }

    /**
     * Cuts these servers off from the others, until {@link #heal}. They still reach each other, and
     * clients reach all servers.
     */
    public void partition(TestServer... group) {
        if (!servers.containsAll(List.of(group))) {
            throw new IllegalArgumentException("a server belongs to another ensemble");
        }
        change(() -> {
            partitions++;
            for (TestServer server : group) {
                server.slot.setSide(partitions);
            }
        });
    }

    /** Ends all partitions. Waits until the running servers serve, if they are a quorum. */
    public void heal() {
        change(() -> servers.forEach(server -> server.slot.setSide(0)));
        awaitQuorum();
    }

    /**
     * Ends a session now, and deletes its ephemeral znodes. Its client learns of the expiry when it
     * reconnects. This comes earlier than any real expiry, so a lock can pass on before its holder
     * knows.
     */
    public synchronized void expireSession(long sessionId) {
        traffic.takeOver(
                sessionId,
                password ->
                        await(
                                "the session has not ended",
                                () -> closeSession(sessionId, password)));
    }

    /** Closes the session if it still exists. Returns whether it was already gone. */
    private boolean closeSession(long sessionId, byte[] password) {
        CompletableFuture<SessionState> first = new CompletableFuture<>();
        ZabraClient client =
                ZabraClient.to(ConnectString.of(leader().slot.realAddress()))
                        .resume(sessionId, password)
                        .listener((state, reason) -> first.complete(state))
                        .connect();
        try (client) {
            return first.join() == SessionState.EXPIRED;
        }
    }

    /**
     * The next request of any client is executed, but its connection closes instead of the reply.
     * Pings do not count. The result completes when that has happened.
     */
    public CompletableFuture<Void> loseNextReply() {
        return traffic.loseReply(null);
    }

    /**
     * Like {@link #loseNextReply}, for the next write whose path starts with the prefix. The path
     * includes a chroot. A multi counts by its first write.
     */
    public CompletableFuture<Void> loseNextWriteReply(String pathPrefix) {
        if (!pathPrefix.isEmpty() && !pathPrefix.startsWith("/")) {
            throw new IllegalArgumentException(
                    "the prefix '" + pathPrefix + "' does not begin with /");
        }
        return traffic.loseReply(pathPrefix);
    }

    /** The last 1,000 log lines of all test servers of this JVM. */
    public String log() {
        return host.execute("log");
    }

    synchronized void change(Change change) {
        if (closed) {
            throw new IllegalStateException("the ensemble is closed");
        }
        try {
            change.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits until all servers of the quorum serve. Returns their leader; empty if there is no
     * quorum.
     */
    synchronized Optional<TestServer> awaitQuorum() {
        List<TestServer> quorum =
                servers.stream().filter(server -> server.slot.reachesQuorum()).toList();
        if (quorum.size() <= 1) {
            return quorum.stream().findFirst();
        }
        List<String> modes = new ArrayList<>();
        await(
                "the servers have no leader",
                () -> {
                    modes.clear();
                    quorum.forEach(server -> modes.add(server.slot.mode()));
                    return modes.contains("leader")
                            && Collections.frequency(modes, "follower") == quorum.size() - 1;
                });
        return Optional.of(quorum.get(modes.indexOf("leader")));
    }

    private void await(String problem, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        problem + " after " + TIMEOUT.toSeconds() + " s:\n" + log());
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while " + problem, e);
            }
        }
    }

    /** Stops the servers and deletes their files. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        change(() -> {
            closed = true;
            traffic.close();
            try {
                servers.forEach(server -> server.slot.kill());
            } finally {
                for (TestServer server : servers) {
                    server.slot.close();
                }
                try (Stream<Path> files = Files.walk(directory)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        });
    }
}
