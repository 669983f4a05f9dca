package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.OK;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.PeerHarness.Client;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.ActiveLimit;
import zabra.peer.tenant.LimitText;
import zabra.peer.tenant.Resource;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.SetWatches;

/** Which connections have a share in a limit, and what the shares cost. */
final class LimitSharesTest {
    private static final int EPHEMERAL = 1;

    private final PeerHarness server = new PeerHarness(MemoryLimits.ofHeap(32 << 20));
    private final Client admin = login(server.connect(), "admin");

    @BeforeEach
    void makeTree() {
        server.peer
                .connections()
                .administer(AdminRequests.NONE, List.of(admin.connection.identities().getLast()));
        admin.create(1, LimitText.PATH, "");
        admin.create(1, "/a", "");
        assertThat(errors(admin)).containsExactly(OK, OK);
    }

    private static Client login(Client client, String user) {
        client.request(
                -4,
                OpCode.AUTH,
                out -> out.writeInt(0).writeString("digest").writeString(user + ":secret"));
        client.frames();
        return client;
    }

    private List<Client> connect(int count) {
        return Stream.generate(server::connect).limit(count).toList();
    }

    private List<ErrorCode> errors(Client client) {
        server.pass(5);
        return client.frames().stream().map(PeerHarness::errorOf).toList();
    }

    private void limit(int count, IntFunction<String> fields) {
        admin.setData(
                1,
                LimitText.PATH,
                IntStream.range(0, count)
                        .mapToObj(i -> "l" + i + " " + fields.apply(i))
                        .collect(Collectors.joining("\n")));
        assertThat(errors(admin)).containsExactly(OK);
    }

    private ActiveLimit active(int index) {
        return server.peer.limits().current().limits().get(index);
    }

    private static void ping(Client client) {
        client.request(RequestHeader.PING_XID, OpCode.PING, _ -> {});
    }

    @Test
    void onlyALimitThatAConnectionUsesTakesMemory() {
        List<Client> clients = connect(10);
        long stored = server.used(MemoryKind.CONNECTIONS);
        limit(100, i -> "path=/p" + i + " per=session requests=9 watches=9 ephemerals=9");
        clients.forEach(client -> client.getData(1, "/a", true));
        assertThat(server.used(MemoryKind.LIMITS)).isZero();

        clients.getFirst().getData(1, "/p7", false);
        assertThat(server.used(MemoryKind.LIMITS)).isEqualTo(416);
        assertThat(server.used(MemoryKind.CONNECTIONS)).isEqualTo(stored);
        clients.getFirst().connection.onClosed();
        assertThat(server.used(MemoryKind.LIMITS)).isZero();
    }

    @Test
    void aPingUsesNoLimitOnRequests() {
        limit(1, _ -> "address=127.0.0.1 per=session requests=9");
        connect(10).forEach(LimitSharesTest::ping);
        assertThat(server.used(MemoryKind.LIMITS)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "enforce"})
    void sharesStayWithinTheirMemoryAndCostNoClientAnything(String mode) {
        limit(100, _ -> "path=/a per=session requests=9 mode=" + mode);
        for (Client client : connect(200)) {
            client.getData(1, "/a", false);
            client.create(2, "/a/" + client.sessionId, "");
            assertThat(errors(client)).containsExactly(OK, OK);
        }
        long max = server.peer.budget().of(MemoryKind.LIMITS).max();
        assertThat(server.used(MemoryKind.LIMITS)).isLessThan(max + 416);
        assertThat(active(0).passedEarly())
                .isPositive()
                .isEqualTo(2 * (200 - active(0).sessions()));

        limit(0, _ -> "");
        assertThat(server.used(MemoryKind.LIMITS)).isZero();
    }

    @Test
    void limitsThatOnlyCountLeaveRoomForAnEnforcedOne() {
        limit(
                100,
                i -> i == 0 ? "path=/b requests=1" : "path=/a per=session requests=9 mode=report");
        connect(200).forEach(client -> client.getData(1, "/a", false));
        Client flood = server.connect();
        IntStream.range(0, 10).forEach(xid -> flood.getData(xid, "/b", false));
        assertThat(errors(flood)).hasSize(2);
    }

    @Test
    void aWatchThatWasNeverCountedTakesNothingFromTheCount() {
        limit(100, i -> i == 0 ? "path=/b watches=9" : "path=/a per=session requests=9");
        List<Client> crowd = connect(100);
        crowd.forEach(client -> client.getData(1, "/a", false));
        Client watcher = server.connect();
        watcher.request(1, OpCode.EXISTS, out -> out.writeString("/b").writeBoolean(true));
        crowd.forEach(client -> client.connection.onClosed());
        watcher.create(2, "/b", "");
        server.pass(5);
        assertThat(active(0).sessions()).isOne();
        assertThat(active(0).used().get(Resource.WATCHES)).isZero();
    }

    @Test
    void restoredWatchesCountAlthoughTheirRequestHasNoPath() {
        limit(1, _ -> "path=/a watches=9");
        long zxid = server.peer.tree().lastZxid();
        server.connect()
                .request(
                        1,
                        OpCode.SET_WATCHES,
                        out ->
                                out.writeLong(zxid)
                                        .writeInt(1)
                                        .writeString("/a")
                                        .writeInt(0)
                                        .writeInt(0));
        assertThat(active(0).used().get(Resource.WATCHES)).isOne();
    }

    private Client returnTo(Client owner) {
        Client client = server.new Client();
        client.connect(owner.sessionId, owner.password);
        server.pass(5);
        client.frames();
        return client;
    }

    private static void restoreWatch(Client client, String missing) {
        var watches =
                new SetWatches(0, List.of(), List.of(missing), List.of(), List.of(), List.of());
        client.request(-8, OpCode.SET_WATCHES, out -> watches.write(out, OpCode.SET_WATCHES));
    }

    /** After this, the client gets its session only after its watches. */
    private void failToRestoreWatches(Client owner) {
        Client client = returnTo(owner);
        for (int i = 0; !client.transport.closed; i++) {
            restoreWatch(client, "/" + "n".repeat(100_000) + i);
        }
        client.connection.onClosed();
        server.pass(1_000);
    }

    @Test
    void watchesWaitForALimitBeforeTheClientHasItsSession() {
        Client owner = server.connect();
        failToRestoreWatches(owner);
        limit(1, _ -> "address=127.0.0.1 requests=1");
        Client returned = returnTo(owner);
        IntStream.range(0, 3).forEach(i -> restoreWatch(returned, "/missing" + i));
        assertThat(server.failures).isEmpty();
        assertThat(errors(returned)).containsExactly(OK, OK);
        server.pass(1_000);
        assertThat(errors(returned)).containsExactly(OK);
    }

    @Test
    void ephemeralsCountAlthoughTheSessionComesAfterTheWatches() {
        limit(1, _ -> "path=/a ephemerals=1 watches=9");
        Client owner = server.connect();
        owner.request(1, OpCode.CREATE, PeerHarness.createBody("/a/first", "", EPHEMERAL));
        assertThat(errors(owner)).containsExactly(OK);
        failToRestoreWatches(owner);
        owner.connection.onClosed();

        Client returned = returnTo(owner);
        restoreWatch(returned, "/a/missing");
        returned.request(1, OpCode.CREATE, PeerHarness.createBody("/a/second", "", EPHEMERAL));
        assertThat(errors(returned)).containsExactly(OK, ErrorCode.SYSTEMERROR);
        assertThat(active(0).used().get(Resource.WATCHES)).isOne();
        assertThat(active(0).sessions()).isOne();
    }

    @Test
    void aLimitCountsTheSessionsThatItMatchesNow() {
        List<String> conditions =
                List.of(
                        "identity=digest:Bob",
                        "identity=digest:bob",
                        "identity=digest:bob path=/a");
        Client idle = login(server.connect(), "bob");
        limit(3, i -> conditions.get(i) + " requests=100");
        Client busy = login(server.connect(), "bob");
        busy.getData(1, "/a", false);
        server.connect().getData(1, "/a", false);
        assertThat(sessions()).containsExactly(0L, 2L, 1L);

        login(busy, "other").getData(1, "/a", false);
        idle.connection.onClosed();
        assertThat(sessions()).containsExactly(0L, 1L, 1L);
        busy.connection.onClosed();
        assertThat(sessions()).containsExactly(0L, 0L, 0L);
    }

    private List<Long> sessions() {
        return server.peer.limits().current().limits().stream().map(ActiveLimit::sessions).toList();
    }
}
