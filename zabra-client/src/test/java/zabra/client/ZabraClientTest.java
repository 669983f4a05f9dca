package zabra.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ErrorCode;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.SetWatches;
import zabra.protocol.Stat;

/** A client and the servers it meets. */
@Timeout(60)
final class ZabraClientTest {
    private static final Stat STAT = new Stat(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    /** Has one znode with its own path as data; all others are missing. */
    private void answer(FakeServer.Question question) throws IOException {
        switch (question.op()) {
            case GET_DATA, EXISTS, GET_CHILDREN2 -> {
                String path = question.body().readString();
                seen.add(question.op() + " " + path);
                if (!path.endsWith("/there")) {
                    question.reply(ErrorCode.NONODE.code(), _ -> {});
                } else if (question.op() == OpCode.EXISTS) {
                    question.reply(0, STAT::write);
                } else if (question.op() == OpCode.GET_DATA) {
                    question.reply(
                            0,
                            out -> {
                                out.writeBuffer(path.getBytes(UTF_8));
                                STAT.write(out);
                            });
                } else {
                    question.reply(
                            0,
                            out -> {
                                out.writeStrings(List.of("child"));
                                STAT.write(out);
                            });
                }
            }
            case AUTH -> {
                question.body().readInt();
                seen.add("AUTH " + question.body().readString());
                question.reply(0, _ -> {});
            }
            case SET_WATCHES -> {
                SetWatches asked = SetWatches.read(question.body(), OpCode.SET_WATCHES);
                seen.add(
                        "SET_WATCHES "
                                + asked.relativeZxid()
                                + asked.data()
                                + asked.exist()
                                + asked.child());
                question.reply(0, _ -> {});
            }
            default -> seen.add(question.op().toString());
        }
    }

    private static ErrorCode refusal(CompletableFuture<?> reply) {
        return reply.handle((_, e) -> e instanceof ClientException why ? why.code() : null).join();
    }

    private String next() throws InterruptedException {
        return seen.poll(20, TimeUnit.SECONDS);
    }

    @Test
    void requestsAreAnsweredInTheirOrder() throws Exception {
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client = ZabraClient.to(server.address()).connect()) {
            Reply<Znode> there = client.get("/there");
            Reply<Znode> missing = client.get("/missing");
            assertThat(there.await().data()).isEqualTo("/there".getBytes(UTF_8));
            assertThat(there.await().stat()).isEqualTo(STAT);
            assertThatThrownBy(missing::await)
                    .isInstanceOf(ClientException.class)
                    .hasMessage("/missing: no such znode");
            assertThat(client.exists("/missing").await()).isEmpty();
            assertThat(client.exists("/there").await()).contains(STAT);
            assertThat(client.children("/there").await().names()).containsExactly("child");
            assertThat(client.state()).isEqualTo(SessionState.CONNECTED);
            assertThat(client.sessionId()).isEqualTo(77);
        }
    }

    @Test
    void onlyALostReplyIsUncertain() throws Exception {
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client = ZabraClient.to(server.address()).connect()) {
            assertThatThrownBy(client.get("/missing")::await)
                    .isInstanceOfSatisfying(
                            ClientException.class, e -> assertThat(e.isUncertain()).isFalse());
            seen.clear();
            Reply<?> unanswered = client.delete("/there", 0);
            assertThat(next()).isEqualTo("DELETE");
            server.line().cut();
            assertThatThrownBy(unanswered::await)
                    .isInstanceOfSatisfying(
                            ClientException.class, e -> assertThat(e.isUncertain()).isTrue());
        }
    }

    @Test
    void theNextConnectionKeepsSessionIdentitiesAndWatches() throws Exception {
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client = ZabraClient.to(server.address()).connect()) {
            assertThat(server.greeting().sessionId()).isZero();
            client.addAuth("digest", "bob:secret".getBytes(UTF_8)).await();
            client.get("/there", events::add).await();
            client.exists("/missing", events::add).await();
            client.children("/there", events::add).await();
            assertThat(seen.removeIf(each -> true)).isTrue();

            Reply<Void> lost = client.sync("/");
            assertThat(next()).isEqualTo("SYNC");
            server.line().cut();
            assertThat(refusal(lost)).isEqualTo(ErrorCode.CONNECTIONLOSS);
            Reply<Znode> waiting = client.get("/there");

            ConnectRequest again = server.greeting();
            assertThat(again.sessionId()).isEqualTo(77);
            assertThat(again.lastZxidSeen()).isEqualTo(3);
            assertThat(next()).isEqualTo("AUTH digest");
            assertThat(next()).isEqualTo("SET_WATCHES 3[/there][/missing][/there]");
            assertThat(next()).isEqualTo("GET_DATA /there");
            waiting.await();

            server.line().tell(WatchEvent.Type.CREATED, "/missing");
            assertThat(events.take())
                    .isEqualTo(new WatchEvent(WatchEvent.Type.CREATED, "/missing", 7));
        }
    }

    @Test
    void anotherServerIsTriedWhereOneDoesNotAnswer() throws Exception {
        int closed = freePort();
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client =
                        ZabraClient.to("127.0.0.1:" + closed + "," + server.address()).connect()) {
            client.get("/there").await();
            assertThat(ConnectString.name(client.server().orElseThrow()))
                    .isEqualTo(server.address());
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return port.getLocalPort();
        }
    }

    @Test
    void whoWaitsInVainIsToldWhy() throws Exception {
        String address = "127.0.0.1:" + freePort();
        try (ZabraClient client = ZabraClient.to(address).connectionWait(Duration.ZERO).connect()) {
            assertThatThrownBy(client.get("/there")::await)
                    .hasMessageStartingWith("cannot connect to " + address + ": ");
        }
    }

    @Test
    void whoIsNoServerIsNamed() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> babble(port));
            String address = "127.0.0.1:" + port.getLocalPort();
            try (ZabraClient client =
                    ZabraClient.to(address).connectionWait(Duration.ZERO).connect()) {
                assertThatThrownBy(client.get("/there")::await)
                        .hasMessageStartingWith(address + " does not speak ZooKeeper's protocol");
            }
        }
    }

    /** Answers each client with a frame that is too short. */
    private static void babble(ServerSocket port) {
        try {
            while (true) {
                try (Socket socket = port.accept()) {
                    socket.getInputStream().readNBytes(4);
                    socket.getOutputStream().write(new byte[] {0, 0, 0, 2, 1, 1});
                    socket.getInputStream().readAllBytes();
                }
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    @Test
    void aWatcherThatFailsHarmsNobodyElse() throws Exception {
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client =
                        ZabraClient.to(server.address()).events(Runnable::run).connect()) {
            client.get(
                            "/there",
                            _ -> {
                                throw new IllegalStateException("planted");
                            })
                    .await();
            client.get("/there", events::add).await();
            server.line().tell(WatchEvent.Type.DELETED, "/there");
            assertThat(events.take().path()).isEqualTo("/there");
            assertThat(client.exists("/there").await()).isPresent();
        }
    }

    @Test
    void anExpiredSessionAnswersNothing() throws Exception {
        BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client =
                        ZabraClient.to(server.address())
                                .listener((state, _) -> states.add(state))
                                .connect()) {
            client.get("/there").await();
            server.refuse();
            server.line().cut();
            assertThat(states.take()).isEqualTo(SessionState.CONNECTED);
            assertThat(states.take()).isEqualTo(SessionState.CONNECTING);
            assertThat(states.take()).isEqualTo(SessionState.EXPIRED);
            assertThat(refusal(client.get("/there"))).isEqualTo(ErrorCode.SESSIONEXPIRED);
        }
    }

    @Test
    void aSilentServerIsGivenUp() throws Exception {
        try (FakeServer server = new FakeServer(this::answer)) {
            server.accept(1_500, 77);
            server.fallSilent();
            try (ZabraClient client = ZabraClient.to(server.address()).connect()) {
                server.greeting();
                assertThat(refusal(client.get("/there"))).isEqualTo(ErrorCode.CONNECTIONLOSS);
                assertThat(server.greeting().sessionId()).isEqualTo(77);
            }
        }
    }

    @Test
    void aServerThatTakesWritesIsLookedFor() throws Exception {
        BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
        try (FakeServer server = new FakeServer(this::answer)) {
            server.acceptReadOnly();
            try (ZabraClient client =
                    ZabraClient.to(server.address())
                            .readOnly(true)
                            .listener((state, _) -> states.add(state))
                            .connect()) {
                assertThat(states.take()).isEqualTo(SessionState.READ_ONLY);
                assertThat(client.get("/there").await()).isNotNull();
                server.accept(3_000, 77);
                assertThat(states.take()).isEqualTo(SessionState.CONNECTING);
                assertThat(states.take()).isEqualTo(SessionState.CONNECTED);
            }
        }
    }

    @Test
    void aRequestThatIsTooLongIsBlamed() throws Exception {
        try (FakeServer server = new FakeServer(question -> question.line().cut());
                ZabraClient client = ZabraClient.to(server.address()).connect()) {
            assertThatThrownBy(client.create("/long", new byte[1 << 20])::await)
                    .hasMessageContaining("jute.maxbuffer");
            assertThatThrownBy(client.create("/short", new byte[1])::await)
                    .message()
                    .doesNotContain("jute.maxbuffer");
        }
    }

    @Test
    void aChrootStandsForTheRoot() throws Exception {
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        try (FakeServer server = new FakeServer(this::answer);
                ZabraClient client = ZabraClient.to(server.address() + "/app").connect()) {
            client.get("/there", events::add).await();
            assertThat(next()).isEqualTo("GET_DATA /app/there");
            server.line().tell(WatchEvent.Type.DELETED, "/app/there");
            assertThat(events.take().path()).isEqualTo("/there");
            assertThatThrownBy(client.get("/")::await).hasMessage("/: no such znode");
            assertThat(next()).isEqualTo("GET_DATA /app");
            assertThatThrownBy(() -> client.get("there"))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aRefusedMultiSaysWhichOperation() throws Exception {
        FakeServer.Script script =
                question ->
                        question.reply(
                                0,
                                out -> {
                                    for (int error : new int[] {0, -101, -2}) {
                                        new MultiHeader(-1, false, error).write(out);
                                        out.writeInt(error);
                                    }
                                    MultiHeader.END.write(out);
                                });
        try (FakeServer server = new FakeServer(script);
                ZabraClient client = ZabraClient.to(server.address()).connect()) {
            Reply<List<Operation.Result>> reply =
                    client.multi(
                            List.of(
                                    new Operation.Create(
                                            "/a", null, CreateMode.PERSISTENT, Acl.OPEN),
                                    new Operation.Delete("/b", -1),
                                    new Operation.Check("/c", 1)));
            assertThatThrownBy(reply::await)
                    .isInstanceOfSatisfying(
                            MultiException.class, e -> assertThat(e.index()).isEqualTo(1))
                    .hasMessage("operation 2: /b: no such znode");
        }
    }

    @Test
    void aCallbackMayNotWaitForWhatItsThreadMustRead() throws Exception {
        // A callback that comes later than the answer runs on the thread that brings it.
        CompletableFuture<Void> attached = new CompletableFuture<>();
        FakeServer.Script script =
                question -> {
                    attached.join();
                    answer(question);
                };
        try (FakeServer server = new FakeServer(script);
                ZabraClient client = ZabraClient.to(server.address()).connect()) {
            CompletableFuture<Znode> nested =
                    client.exists("/there").thenApply(_ -> client.get("/there").join());
            attached.complete(null);
            assertThatThrownBy(nested::get).hasCauseInstanceOf(IllegalStateException.class);
            assertThat(client.exists("/there").thenCompose(_ -> client.get("/there")).get())
                    .isNotNull();
        }
    }

    @Test
    void afterTheEndRequestsFail() throws Exception {
        try (FakeServer server = new FakeServer(this::answer)) {
            ZabraClient client = ZabraClient.to(server.address()).connect();
            client.get("/there").await();
            client.close();
            assertThat(client.state()).isEqualTo(SessionState.CLOSED);
            assertThatThrownBy(client.get("/there")::await).hasMessage("the client is closed");
        }
    }

    @Test
    void aServerThatIsSilentAfterAWordIsNamed() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address =
                    InetSocketAddress.createUnresolved("127.0.0.1", silent.getLocalPort());
            assertThatThrownBy(() -> FourLetterWord.ask(address, "srvr", 300, Socket::new))
                    .isInstanceOf(SocketTimeoutException.class)
                    .hasMessage(
                            "127.0.0.1:"
                                    + address.getPort()
                                    + " accepted the connection, but was silent for 300 ms");
        }
    }
}
