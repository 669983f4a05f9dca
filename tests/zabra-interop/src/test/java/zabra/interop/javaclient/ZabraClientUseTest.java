package zabra.interop.javaclient;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.LeaderWatch;
import zabra.client.recipes.Lock;
import zabra.client.recipes.LockLostException;
import zabra.client.recipes.TreeCache;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Authority;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.Stat;

/**
 * Ordinary application code with our client, on Zabra and on ZooKeeper. Each test has its own
 * chroot.
 */
@ParameterizedClass
@EnumSource(ServerKind.class)
@Timeout(60)
final class ZabraClientUseTest {
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final byte[] DATA = {1};

    @TempDir static Path directory;
    private static ServerProcess server;

    @Parameter ServerKind kind;
    private final List<ZabraClient> clients = new ArrayList<>();
    private String servers;
    private ZabraClient ann;
    private ZabraClient bob;

    @BeforeParameterizedClassInvocation
    static void startServer(ServerKind kind) {
        server =
                ServerProcess.start(
                        kind, directory.resolve(kind.name()), ServerOptions.defaults().unsynced());
    }

    @AfterParameterizedClassInvocation
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void connect() throws Exception {
        ZabraClient root = open(ZabraClient.to(server.connectString()));
        servers =
                server.connectString()
                        + root.create("/test", null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN)
                                .await()
                                .path();
        ann = open(ZabraClient.to(servers));
        bob = open(ZabraClient.to(servers));
    }

    @AfterEach
    void closeClients() {
        clients.forEach(ZabraClient::close);
    }

    private ZabraClient open(ClientBuilder builder) {
        clients.add(builder.connect());
        return clients.getLast();
    }

    private void expire(ZabraClient client) {
        long id = client.sessionId();
        ClientBuilder sameSession = ZabraClient.to(servers).resume(id, client.sessionPassword());
        Await.until(
                "the session has ended",
                WAIT,
                () -> {
                    try (ZabraClient other = sameSession.connect()) {
                        other.sync("/").exceptionally(_ -> null).join();
                    }
                    return client.state().isFinal() || client.sessionId() != id;
                });
    }

    private void awaitTickets(int count) {
        Await.until(
                count + " tickets exist",
                WAIT,
                () -> bob.children("/lock").await().names().size() == count);
    }

    private static void assertFails(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orTimeout", "cancel", "get"})
    void aTimeoutLeavesNoLock(String way) throws Exception {
        Grant held = new Lock(bob, "/lock").acquire();
        Reply<Grant> request = new Lock(ann, "/lock").acquireAsync();
        awaitTickets(2);
        switch (way) {
            case "orTimeout" ->
                    assertThatThrownBy(
                                    request.thenAccept(Grant::close).orTimeout(1, MILLISECONDS)
                                            ::join)
                            .hasCauseInstanceOf(TimeoutException.class);
            case "cancel" -> request.thenAccept(Grant::close).cancel(false);
            default ->
                    assertThatThrownBy(() -> request.get(1, MILLISECONDS))
                            .isInstanceOf(TimeoutException.class);
        }
        held.close();
        assertThat(new Lock(bob, "/lock").tryAcquire(WAIT)).isPresent();
    }

    @Test
    void aGroupThrowsAfterItsSessionHasEnded() throws Exception {
        Group group = Group.start(ann, "/group");
        group.join("me", DATA).await();
        expire(ann);
        assertFails(ErrorCode.SESSIONEXPIRED, ann.sync("/")::await);
        assertFails(ErrorCode.SESSIONEXPIRED, group::members);
    }

    @Test
    void aCacheThatMayNotReadItsRootFails() throws Exception {
        bob.create(
                        "/secret",
                        DATA,
                        CreateMode.PERSISTENT,
                        List.of(new Acl(31, new Id("digest", "a:b"))))
                .await();
        TreeCache cache = TreeCache.start(ann, "/secret");
        assertFails(ErrorCode.NOAUTH, cache.loaded()::await);
        assertFails(ErrorCode.NOAUTH, cache::snapshot);
        assertFails(ErrorCode.NOAUTH, Group.start(ann, "/secret").loaded()::await);
    }

    @Test
    void tryAcquireThrowsIfTheClientHasNeverConnected() throws Exception {
        ZabraClient client = open(ZabraClient.to(servers).tls(SSLContext.getDefault()));
        assertFails(
                ErrorCode.CONNECTIONLOSS,
                () -> new Lock(client, "/lock").tryAcquire(Duration.ZERO));
    }

    @Test
    @Tag("soak")
    void tryAcquireNamesAWrongTrustStore(@TempDir Path own) throws Exception {
        Authority authority = new Authority(own, "authority");
        Path keys = authority.write("server.pem", authority.issue("CN=server", 30));
        int port = OwnPorts.next();
        ServerOptions options =
                ServerOptions.defaults()
                        .with("secureClientPort", Integer.toString(port))
                        .with(
                                "serverCnxnFactory",
                                "org.apache.zookeeper.server.NettyServerCnxnFactory")
                        .with("ssl.keyStore.location", keys.toString())
                        .with("ssl.trustStore.location", authority.trustStore().toString());
        try (ServerProcess _ = ServerProcess.start(kind, own.resolve("server"), options)) {
            ZabraClient client =
                    open(ZabraClient.to("localhost:" + port).tls(SSLContext.getDefault()));
            assertThatThrownBy(() -> new Lock(client, "/lock").tryAcquire(Duration.ofSeconds(5)))
                    .hasMessageContaining("certification path");
        }
    }

    @Test
    void aCachedParentCountsItsChildren() throws Exception {
        bob.create("/tree", null).await();
        TreeCache cache = TreeCache.start(ann, "/tree");
        cache.loaded().await();
        bob.create("/tree/a", null).await();
        Await.until(
                "the parent has a child",
                WAIT,
                () -> cache.get("/tree").orElseThrow().stat().numChildren() == 1);
    }

    @Test
    void unsupportedKeeperWritesKeepTheConnection() throws Exception {
        Reply<Void> delete = ann.deleteRecursive("/a", 10);
        Reply<Void> create = ann.createIfNotExists("/a", null, Acl.OPEN);
        ann.create("/b", null).await();
        assertFails(ErrorCode.UNIMPLEMENTED, delete::await);
        assertThatThrownBy(create::await).hasMessageContaining("keeper.extensions");
    }

    @Test
    void aStageThatWaitsForAllOfDoesNotBlockTheClient() throws Exception {
        Grant held = new Lock(bob, "/lock").acquire();
        new Lock(ann, "/lock")
                .acquireAsync()
                .thenAccept(grant -> {
                    try (grant) {
                        CompletableFuture.allOf(ann.sync("/"), ann.sync("/lock")).join();
                    }
                });
        awaitTickets(2);
        held.close();
        assertThat(new Lock(bob, "/lock").tryAcquire(WAIT)).isPresent();
    }

    @Test
    @Tag("soak")
    void aBacklogOnASlowLinkKeepsTheLock() throws Exception {
        ZabraClient slow =
                open(
                        ZabraClient.to(servers)
                                .sessionTimeout(Duration.ofSeconds(4))
                                .sockets(() -> new SlowSocket(2_000_000)));
        Grant grant = new Lock(slow, "/lock").acquire();
        Stream.generate(() -> slow.set("/", new byte[100_000], -1))
                .limit(100)
                .toList()
                .forEach(Reply::join);
        assertThat(grant.isHeld()).isTrue();
    }

    @Test
    @Tag("soak")
    void aSlowUploadKeepsTheConnection() throws Exception {
        ZabraClient slow =
                open(
                        ZabraClient.to("localhost:" + server.port() + "," + servers)
                                .sockets(() -> new SlowSocket(400_000)));
        assertThat(slow.set("/", new byte[900_000], -1).await().version()).isOne();
    }

    @Test
    void withLockReleasesTheLockOnEveryPath() throws Exception {
        Lock lock = new Lock(ann, "/lock");
        assertThatThrownBy(() ->
                        lock.withLock(
                                WAIT,
                                _ -> {
                                    throw new IOException();
                                }))
                .isInstanceOf(IOException.class);
        assertFails(
                ErrorCode.OPERATIONTIMEOUT,
                () -> lock.withLock(WAIT, _ -> lock.withLock(Duration.ZERO, Grant::isHeld)));
        assertThat(lock.withLock(WAIT, Grant::isHeld)).isTrue();
    }

    @Test
    void withLockInterruptsTheWorkAndReportsTheLoss() {
        assertThatThrownBy(() ->
                        new Lock(ann, "/lock")
                                .withLock(
                                        WAIT,
                                        grant -> {
                                            bob.delete(grant.guard().path(), -1);
                                            return new LinkedBlockingQueue<>().take();
                                        }))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void recipesReturnInANewSessionButALockDoesNot() throws Exception {
        ZabraClient client = open(ZabraClient.to(servers).autoRecover(true));
        Grant term = new LeaderElection(bob, "/lock").campaign("bob");
        BlockingQueue<Optional<String>> leaders = new LinkedBlockingQueue<>();
        LeaderElection election = new LeaderElection(client, "/lock");
        LeaderWatch watch = election.watchLeader(leaders::add);
        assertThat(leaders.take()).contains("bob");
        Reply<Grant> candidate = election.campaignAsync("me");
        Group group = Group.start(client, "/group");
        group.join("me", new byte[0]).await();
        group.update("me", DATA).await();
        CountDownLatch lost = new CountDownLatch(1);
        new Lock(client, "/other").acquire().onLost(_ -> lost.countDown());

        expire(client);

        lost.await();
        awaitTickets(2);
        term.close();
        assertThat(candidate.await().isHeld()).isTrue();
        assertThat(leaders.take()).contains("me");
        Await.until(
                "the member is back",
                WAIT,
                () -> group.isCurrent() && Arrays.equals(group.members().get("me"), DATA));
        new Lock(bob, "/other").acquire().close();
        watch.close();
        watch.stopped().await();
    }

    @Test
    void compoundWritesNeedNoExtension() throws Exception {
        assertThat(
                        ann.createWithParents(
                                        "/a/b/", DATA, CreateMode.EPHEMERAL_SEQUENTIAL, Acl.OPEN)
                                .await()
                                .path())
                .isEqualTo("/a/b/0000000000");
        assertFails(
                ErrorCode.NODEEXISTS,
                ann.createWithParents("/a/b", null, CreateMode.PERSISTENT, Acl.OPEN)::await);
        List<Reply<Stat>> writes =
                IntStream.range(0, 600)
                        .mapToObj(i -> ann.createOrSet("/a/c/d/" + i / 2, DATA))
                        .toList();
        assertThat(writes.stream().mapToInt(write -> write.join().version()).sum()).isEqualTo(300);
        CompletableFuture.allOf(ann.deleteAll("/a"), bob.deleteAll("/a"), bob.deleteAll("/missing"))
                .join();
        assertThat(ann.children("/").await().names()).isEmpty();
        assertFails(ErrorCode.BADARGUMENTS, clients.getFirst().deleteAll("/")::await);
        assertFails(
                ErrorCode.NONODE,
                open(ZabraClient.to(servers + "/missing")).createOrSet("/a/b", DATA)::await);
    }

    @Test
    void aLeadersJobStartsAgainAfterAWrappedFailureOfTheSession() throws Exception {
        ZabraClient closed = open(ZabraClient.to(servers));
        closed.close();
        Iterator<ZabraClient> used = List.of(closed, ann).iterator();
        Optional<Stat> found =
                new LeaderElection(ann, "/leader")
                        .runAsLeader("ann", _ -> used.next().exists("/leader").join());
        assertThat(found).isPresent();
    }
}
