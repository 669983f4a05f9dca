package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.NOAUTH;
import static zabra.protocol.ErrorCode.NONODE;
import static zabra.protocol.ErrorCode.OK;
import static zabra.protocol.ErrorCode.SYSTEMERROR;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.PeerHarness.Client;
import zabra.peer.limits.MemoryKind;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.ActiveLimit;
import zabra.peer.tenant.LimitText;
import zabra.peer.tenant.Resource;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

final class TenantLimitsTest {
    private static final int EPHEMERAL = 1;

    private final PeerHarness server = new PeerHarness();
    private final Client admin = login("admin");
    private final Client ann = login("ann");

    @BeforeEach
    void makeTree() {
        server.peer
                .connections()
                .administer(
                        (request, answer) ->
                                answer.accept(new AdminRequests.Answer(OK, request.path())),
                        List.of(admin.connection.identities().getLast()));
        for (String path : List.of(LimitText.PATH, "/a", "/ab")) {
            admin.create(1, path, "");
        }
        assertThat(errors(admin)).containsExactly(OK, OK, OK);
    }

    private Client login(String user) {
        return login(server.connect(), user);
    }

    private static Client login(Client client, String user) {
        client.request(
                -4,
                OpCode.AUTH,
                out -> out.writeInt(0).writeString("digest").writeString(user + ":secret"));
        client.frames();
        return client;
    }

    private void limit(String text) {
        admin.setData(1, LimitText.PATH, text);
        assertThat(errors(admin)).containsExactly(OK);
    }

    private ActiveLimit active() {
        return server.peer.limits().current().limits().getFirst();
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i += 5) {
            server.pass(5);
        }
    }

    /** Without events, and replies to pings. */
    private static List<ReplyHeader> replies(Client client) {
        return client.headers().stream().filter(header -> header.xid() >= 0).toList();
    }

    private List<ErrorCode> errors(Client client) {
        pass(20);
        return client.frames().stream()
                .filter(frame -> frame.peekInt() >= 0)
                .map(PeerHarness::errorOf)
                .toList();
    }

    private static void read(Client client, String path, int count) {
        for (int xid = 1; xid <= count; xid++) {
            client.getData(xid, path, false);
        }
    }

    private static void watch(Client client, String... paths) {
        for (String path : paths) {
            client.request(1, OpCode.EXISTS, out -> out.writeString(path).writeBoolean(true));
        }
    }

    private static void ephemeral(Client client, String... paths) {
        for (String path : paths) {
            client.request(1, OpCode.CREATE, PeerHarness.createBody(path, "", EPHEMERAL));
        }
    }

    private static void multi(Client client, String... ephemerals) {
        client.request(
                1,
                OpCode.MULTI,
                out -> {
                    for (String path : ephemerals) {
                        new MultiHeader(OpCode.CREATE.code(), false, -1).write(out);
                        PeerHarness.createBody(path, "", EPHEMERAL).accept(out);
                    }
                    MultiHeader.END.write(out);
                });
    }

    @Test
    void readsAndWritesAreSlowedInOrder() {
        limit("l path=/a requests=10");
        for (int xid = 1; xid < 100; xid += 2) {
            ann.setData(xid, "/a", "x");
            ann.getData(xid + 1, "/a", false);
        }
        pass(2_050);
        // One second's burst, two seconds, and the request that goes into debt.
        assertThat(replies(ann))
                .extracting(ReplyHeader::xid)
                .isEqualTo(IntStream.rangeClosed(1, 31).boxed().toList());
        limit("");
        pass(250);
        assertThat(replies(ann)).hasSize(69);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "path=/ab",
                "path=/a/b",
                "identity=digest:bob",
                "address=10.0.0.0/8",
                "path=/a identity=sasl:ann"
            })
    void otherTenantsAreNotSlowed(String condition) {
        limit("l requests=1 " + condition);
        read(ann, "/a", 20);
        assertThat(replies(ann)).hasSize(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"path=/", "path=/a", "identity=digest:ann", "address=127.0.0.0/8"})
    void clientsShareARateEvenly(String condition) {
        Client second = login("ann");
        limit("l requests=20 " + condition);
        read(ann, "/a", 200);
        read(second, "/a", 200);
        ann.frames();
        second.frames();
        pass(5_000);
        assertThat(replies(ann).size()).isBetween(48, 51);
        assertThat(replies(second).size()).isBetween(48, 51);
    }

    @Test
    void eachSessionCanHaveItsOwnRate() {
        limit("l path=/a per=session requests=5");
        for (Client client : List.of(ann, login("bob"))) {
            read(client, "/a", 20);
            assertThat(replies(client)).hasSize(6);
        }
    }

    @Test
    void aNewConnectionDoesNotPassALimit() {
        limit("l identity=digest:ann requests=1");
        read(ann, "/a", 2);
        Client again = login("ann");
        read(again, "/a", 1);
        assertThat(replies(again)).isEmpty();
        pass(1_010);
        assertThat(replies(again)).hasSize(1);
    }

    /** Twenty clients have asked for five seconds each of the limit on /a. */
    private void runIntoDebt() {
        List<Client> others = Stream.generate(server::connect).limit(19).toList();
        limit("l path=/a bytes=1000");
        others.forEach(other -> other.setData(1, "/a", "x".repeat(100_000)));
        ann.setData(1, "/a", "x".repeat(100_000));
        assertThat(errors(ann)).containsExactly(OK);
    }

    private static void ping(Client client) {
        client.request(RequestHeader.PING_XID, OpCode.PING, _ -> {});
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100_000, 1_000_000})
    void aClientThatWaitsLongerThanItsTimeoutGetsOneReplyForEachPing(int bytes) {
        runIntoDebt();
        ann.setData(2, "/a", "y".repeat(bytes));
        for (int seconds = 0; seconds < 98; seconds += 7) {
            pass(7_000);
            assertThat(ann.xids()).isEmpty();
            ping(ann);
            assertThat(ann.headers())
                    .containsExactly(
                            new ReplyHeader(
                                    RequestHeader.PING_XID, server.peer.tree().lastZxid(), 0));
        }
        assertThat(server.used(MemoryKind.REQUESTS)).isZero();
        pass(2_000);
        assertThat(ann.xids()).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100_000})
    void aClientThatSendsNoPingsGetsOneReplyInEachHalfOfItsTimeout(int bytes) {
        runIntoDebt();
        for (int xid = 2; xid <= 4; xid++) {
            ann.setData(xid, "/a", "y".repeat(bytes));
            pass(14_900);
            assertThat(ann.xids()).isEmpty();
            pass(100);
            assertThat(ann.xids()).containsExactly(xid);
        }
        assertThat(active().passedEarly()).isEqualTo(3);
    }

    /** The client's machine takes the replies, as it does for a frozen process. */
    @Test
    void theWaitingRequestsOfAFrozenClientDoNotKeepItsLock() {
        limit("l path=/a requests=1");
        ephemeral(ann, "/lock");
        assertThat(errors(ann)).containsExactly(OK);
        read(ann, "/a", 600);
        pass(56_000);
        assertThat(replies(ann)).hasSize(600);
        assertThat(ann.transport.closed).isTrue();
        assertThat(server.peer.tree().ephemeralCount()).isZero();
        // The burst and 22.5 s have let 24 requests run.
        assertThat(active().passedEarly()).isEqualTo(576);
    }

    @Test
    void aLockThatAWaitingRequestTakesEndsWithItsFrozenClient() {
        limit("l path=/a requests=1");
        read(ann, "/a", 40);
        ephemeral(ann, "/lock");
        read(ann, "/a", 600);
        pass(40_000);
        assertThat(server.peer.tree().ephemeralCount()).isOne();
        pass(33_000);
        assertThat(server.peer.tree().ephemeralCount()).isZero();
    }

    @Test
    void theWaitingRequestsOfAClientThatTakesNoRepliesDoNotKeepItsSession() {
        limit("l path=/a requests=1");
        read(ann, "/a", 600);
        ann.transport.full = true;
        pass(80_000);
        assertThat(server.peer.tree().sessions()).doesNotContainKey(ann.sessionId);
    }

    @Test
    void aBatchOfAClientThatOnlyReadsItsRepliesKeepsToTheLimit() {
        limit("l path=/a requests=1");
        read(ann, "/a", 600);
        pass(100_500);
        assertThat(replies(ann)).hasSize(102);
        assertThat(ann.transport.closed).isFalse();
        assertThat(active().passedEarly()).isZero();
    }

    /** Zabra's client allows 1.8 s for such a request. */
    @Test
    void aClientWhosePingsTheServerCannotSeeGetsRepliesInTime() {
        runIntoDebt();
        for (int xid = 1; xid <= 50; xid++) {
            ann.setData(xid, "/a", "y".repeat(50_000));
        }
        for (int xid = 1; xid <= 5; xid++) {
            pass(1_300);
            assertThat(ann.xids()).containsExactly(xid);
        }
        assertThat(active().passedEarly()).isEqualTo(5);
    }

    @Test
    void requestsThatPassALimitAddNothingToItsDebt() {
        List<Client> silent = Stream.generate(server::connect).limit(20).toList();
        limit("l path=/a bytes=1000");
        for (Client each : silent) {
            for (int xid = 1; xid <= 4; xid++) {
                each.setData(xid, "/a", "x".repeat(5_000));
            }
        }
        // All requests would cost 400 s, and those that have waited for their rate cost 115 s.
        for (int seconds = 0; seconds < 130; seconds += 10) {
            pass(10_000);
            ping(ann);
        }
        read(ann, "/a/none", 2);
        assertThat(replies(ann)).hasSize(2);
    }

    @Test
    void pingsPassWaitingRequestsInAnyPacketsAndLeaveTheirOrder() {
        runIntoDebt();
        read(ann, "/a", 1);
        pass(200);
        Random random = new Random(1);
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        for (int xid = 2; xid <= 200; xid++) {
            String path = "/a/" + "x".repeat(1 + random.nextInt(50));
            stream.writeBytes(
                    PeerHarness.frame(
                            xid, OpCode.EXISTS, out -> out.writeString(path).writeBoolean(false)));
            if (xid % 2 == 0) {
                stream.writeBytes(PeerHarness.frame(RequestHeader.PING_XID, OpCode.PING, _ -> {}));
            }
        }
        byte[] bytes = stream.toByteArray();
        for (int from = 0, to; from < bytes.length; from = to) {
            to = Math.min(bytes.length, from + 1 + random.nextInt(150));
            ann.send(Arrays.copyOfRange(bytes, from, to));
            pass(5);
        }
        assertThat(ann.xids()).hasSize(100).containsOnly(RequestHeader.PING_XID);
        limit("");
        pass(300);
        assertThat(ann.xids()).isEqualTo(IntStream.rangeClosed(1, 200).boxed().toList());
    }

    @Test
    void aPingThatPassesTheWatchesOfAReturningClientShowsNoLaterZxid() {
        long seen = server.peer.tree().lastZxid();
        limit("l path=/ requests=1");
        IntStream.range(0, 3).forEach(_ -> read(ann, "/a", 1));
        Client returning = server.new Client();
        returning.send(
                PeerHarness.connectFrame(
                        new ConnectRequest(
                                0, seen, 30_000, ann.sessionId, ann.password, true, false)));
        pass(5);
        returning.frames();
        returning.request(
                1,
                OpCode.SET_WATCHES,
                out -> out.writeLong(seen).writeInt(0).writeInt(0).writeInt(0));
        pass(200);
        ping(returning);
        assertThat(returning.headers())
                .containsExactly(new ReplyHeader(RequestHeader.PING_XID, seen, 0));
    }

    @ParameterizedTest
    @EnumSource(names = {"AUTH", "CLOSE_SESSION"})
    void aPingAlsoPassesALoginOrACloseThatWaits(OpCode op) {
        runIntoDebt();
        read(ann, "/a", 1);
        ann.request(2, op, _ -> {});
        pass(200);
        ping(ann);
        assertThat(ann.xids()).containsExactly(RequestHeader.PING_XID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ephemerals=0", "sessions=0"})
    void theErrorOfARefusedMultiIsInThePartThatTheLimitCovers(String amount) {
        limit("l path=/a " + amount);
        Client late = login("bob");
        late.request(
                1,
                OpCode.MULTI,
                out -> {
                    new MultiHeader(OpCode.CHECK.code(), false, -1).write(out);
                    out.writeString("/ab").writeInt(-1);
                    new MultiHeader(OpCode.CREATE.code(), false, -1).write(out);
                    PeerHarness.createBody("/a/1", "", EPHEMERAL).accept(out);
                    MultiHeader.END.write(out);
                });
        JuteReader reply = late.frames().getFirst();
        assertThat(ReplyHeader.read(reply).error()).isZero();
        for (ErrorCode error : List.of(OK, SYSTEMERROR)) {
            assertThat(MultiHeader.read(reply).error())
                    .isEqualTo(reply.readInt())
                    .isEqualTo(error.code());
        }
    }

    @Test
    void theUploadOfALargeRequestIsNoWait() {
        runIntoDebt();
        byte[] write =
                PeerHarness.frame(
                        2,
                        OpCode.SET_DATA,
                        out -> out.writeString("/a").writeBuffer(new byte[500_000]).writeInt(-1));
        ann.send(Arrays.copyOfRange(write, 0, 1_000));
        pass(200);
        ann.send(Arrays.copyOfRange(write, 1_000, write.length));
        ping(ann);
        limit("");
        pass(300);
        assertThat(ann.xids()).containsExactly(2, RequestHeader.PING_XID);
    }

    @Test
    void aPingRightBehindAWaitingRequestKeepsItsPlace() {
        runIntoDebt();
        read(ann, "/a", 1);
        ping(ann);
        ann.getData(2, "/a", false);
        pass(1_000);
        limit("");
        pass(300);
        assertThat(ann.xids()).containsExactly(1, RequestHeader.PING_XID, 2);
    }

    @Test
    void aSilentClientInDebtStillExpires() {
        limit("l path=/a bytes=1");
        read(ann, "/a", 1);
        pass(34_000);
        assertThat(ann.transport.closed).isTrue();
        assertThat(server.peer.accounting().ended().entries())
                .anySatisfy(entry -> {
                    assertThat(entry.client().identities()).contains("digest:ann");
                    assertThat(entry.detail()).contains("silent");
                });
    }

    @Test
    void reportModeOnlyCounts() {
        limit(
                "l identity=digest:ann requests=1 bytes=1 watches=0 sessions=0 ephemerals=0"
                        + " mode=report");
        Client late = login("ann");
        watch(late, "/a");
        ephemeral(late, "/a/1");
        read(late, "/a", 5);
        assertThat(errors(late)).hasSize(7).containsOnly(OK);
        assertThat(Resource.values()).allMatch(each -> active().exceeded().get(each) > 0);
    }

    @Test
    void watchesCountFromBeforeTheLimitUntilTheyFire() {
        Client idle = login("bob");
        watch(idle, "/a/1", "/ab");
        limit("l path=/a watches=2");
        watch(ann, "/a", "/a/2", "/a", "/ab");
        assertThat(errors(ann)).containsExactly(OK, SYSTEMERROR, OK, OK);
        ann.setData(1, "/a", "fires");
        watch(ann, "/a/2", "/a/3");
        assertThat(errors(ann)).containsExactly(OK, NONODE, SYSTEMERROR);
        idle.connection.onClosed();
        pass(5);
        assertThat(active().used().get(Resource.WATCHES)).isEqualTo(1);
    }

    @Test
    void pipelinedEphemeralsStopExactlyAtTheLimit() {
        ephemeral(ann, "/a/0");
        limit("l path=/a ephemerals=3");
        ephemeral(ann, "/a/missing/x", "/a/1", "/a/2", "/a/3", "/ab/1");
        ann.request(1, OpCode.DELETE, out -> out.writeString("/a/1").writeInt(-1));
        multi(ann, "/ab/2", "/a/4", "/a/5");
        multi(ann, "/ab/2", "/a/4");
        ann.create(1, "/a/persistent", "");
        assertThat(errors(ann))
                .containsExactly(OK, NONODE, OK, OK, SYSTEMERROR, OK, OK, SYSTEMERROR, OK, OK);
        assertThat(active().used().get(Resource.EPHEMERALS)).isEqualTo(3);
    }

    @Test
    void onlyNewSessionsAreRefused() {
        limit("l identity=digest:ann sessions=0");
        Client late = login("ann");
        read(late, "/a", 1);
        read(ann, "/a", 1);
        assertThat(errors(late)).containsExactly(SYSTEMERROR);
        assertThat(errors(ann)).containsExactly(OK);
        assertThat(server.peer.tree().sessions()).doesNotContainKey(late.sessionId);

        Client back = server.new Client();
        back.connect(ann.sessionId, ann.password);
        pass(5);
        read(login(back, "ann"), "/a", 1);
        assertThat(errors(back)).containsExactly(OK);
        assertThat(active().used().get(Resource.SESSIONS)).isEqualTo(1);
    }

    @Test
    void aSessionThatASubtreeHasNoRoomForCanUseOthers() {
        limit("l path=/a sessions=1");
        read(ann, "/a", 1);
        Client late = login("bob");
        read(late, "/a", 1);
        read(late, "/ab", 1);
        ann.connection.onClosed();
        read(late, "/a", 1);
        assertThat(errors(late)).containsExactly(SYSTEMERROR, OK, OK);
    }

    @Test
    void noLimitLocksOutAnAdministrator() {
        limit("l address=127.0.0.1 sessions=0 bytes=1");
        read(ann, "/a", 5);
        Client late = login("admin");
        read(late, LimitText.PATH, 1);
        assertThat(errors(late)).containsExactly(OK);
        late.setData(1, LimitText.PATH, "\n".repeat(20_000));
        assertThat(errors(late)).containsExactly(OK);
    }

    @Test
    void onlyAdministratorsUseLimitsAndReportsAndRepliesKeepTheirOrder() {
        for (Client client : List.of(ann, admin)) {
            client.setData(1, "/a", "x");
            read(client, AdminRequests.PATH + "/limits", 1);
            read(client, "/missing", 1);
            read(client, LimitText.PATH, 1);
            client.setData(1, LimitText.PATH, "");
            multi(client, "/a/1", LimitText.PATH + "/child");
        }
        assertThat(errors(ann)).containsExactly(OK, NOAUTH, NONODE, NOAUTH, NOAUTH, NOAUTH);
        assertThat(errors(admin)).containsExactly(OK, OK, NONODE, OK, OK, OK);
    }

    @Test
    void countsMatchTheTreeAndTheWatchesInRandomHistories() {
        Random random = new Random(35);
        List<Client> clients = new ArrayList<>(List.of(ann, login("ann"), login("ann")));
        limit("l path=/a watches=9 ephemerals=5");
        for (int step = 0; step < 1_000; step++) {
            for (int i = 0; i < clients.size(); i++) {
                Client client = clients.get(i);
                String path = "/a/" + random.nextInt(12);
                switch (random.nextInt(12)) {
                    case 0 -> limit("l path=/a watches=9 ephemerals=5 requests=" + (10_000 + step));
                    case 1 -> {
                        client.request(1, OpCode.CLOSE_SESSION, _ -> {});
                        clients.set(i, login("ann"));
                        client.connection.onClosed();
                    }
                    case 2 ->
                            client.request(
                                    1,
                                    OpCode.ADD_WATCH,
                                    out -> out.writeString(path).writeInt(random.nextInt(2)));
                    case 3, 4 ->
                            client.request(
                                    1, OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
                    case 5, 6, 7 -> watch(client, path);
                    default -> ephemeral(client, path);
                }
            }
            pass(20);
            assertThat(active().used().get(Resource.WATCHES))
                    .isEqualTo(server.peer.watches().count())
                    .isLessThanOrEqualTo(9);
            assertThat(active().used().get(Resource.EPHEMERALS))
                    .isEqualTo(server.peer.tree().ephemeralCount());
        }
        assertThat(server.failures).isEmpty();
    }

    @Test
    void aFloodTakesShortTurnsOnlyBesideModestClients() {
        ByteArrayOutputStream flood = new ByteArrayOutputStream();
        for (int xid = 1; xid <= 500; xid++) {
            flood.writeBytes(
                    PeerHarness.frame(
                            xid, OpCode.EXISTS, out -> out.writeString("/a").writeBoolean(false)));
        }
        pass(200);
        ann.send(flood.toByteArray());
        assertThat(ann.xids()).hasSize(500);

        read(admin, "/a", 1);
        ann.send(flood.toByteArray());
        assertThat(ann.xids()).hasSize(64);
        pass(100);
        assertThat(ann.xids()).isEqualTo(IntStream.rangeClosed(65, 500).boxed().toList());

        read(admin, "/a", 1);
        ann.send(flood.toByteArray());
        ann.connection.onInputEnded();
        assertThat(ann.xids()).hasSize(500);
    }

    @Test
    void aSlowRequestNamesItsStage() {
        ann.setData(1, "/a", "x");
        server.run();
        server.pass(300);
        ann.setData(2, "/ab", "x");
        server.pass(200);
        assertThat(server.peer.accounting().slow().entries())
                .extracting(slow -> slow.path() + " " + slow.stage() + " " + slow.stageMillis())
                .containsExactly("/ab QUEUE 200", "/a DISK 300");
    }

    @Test
    void aLimitCanBeSetWhileTheMemoryIsFull() {
        server.peer.replica().setHeapFull(true);
        limit("l path=/a requests=1");
        admin.setData(1, "/a", "more");
        assertThat(errors(admin)).containsExactly(ErrorCode.SYSTEMERROR);
    }

    @Test
    void aSubtreePaysOnlyForItsOwnBytes() {
        limit("l path=/a bytes=1000");
        multi(ann, "/a/1", "/ab/" + "x".repeat(50_000));
        ann.request(1, OpCode.GET_CHILDREN, out -> out.writeString("/a").writeBoolean(false));
        read(ann, "/a", 1);
        assertThat(errors(ann)).containsExactly(OK, OK, OK);

        ann.setData(1, "/a", "x".repeat(50_000));
        Client other = login("bob");
        other.setData(1, "/ab", "x".repeat(50_000));
        assertThat(errors(other)).containsExactly(OK);
    }

    private static void keepForItself(Client client, String path) {
        client.request(
                1,
                OpCode.SET_ACL,
                out -> {
                    Acl.writeList(
                            out.writeString(path), List.of(new Acl(Acl.ALL, new Id("auth", ""))));
                    out.writeInt(-1);
                });
    }

    @Test
    void theRootsAclMakesNoAdministrator() {
        keepForItself(ann, "/");
        read(ann, LimitText.PATH, 1);
        assertThat(errors(ann)).containsExactly(OK, NOAUTH);

        server.peer.connections().administer(AdminRequests.NONE, List.of());
        read(ann, LimitText.PATH, 1);
        read(ann, AdminRequests.PATH + "/subtrees", 1);
        assertThat(errors(ann)).containsExactly(NOAUTH, NOAUTH);
    }

    @Test
    void noAclKeepsAnAdministratorFromTheLimits() {
        keepForItself(ann, "/zookeeper");
        keepForItself(ann, "/a");
        assertThat(errors(ann)).containsExactly(OK, OK);
        admin.request(1, OpCode.DELETE, out -> out.writeString(LimitText.PATH).writeInt(-1));
        admin.request(
                1,
                OpCode.CREATE,
                out -> {
                    out.writeString(LimitText.PATH).writeString("");
                    Acl.writeList(out, List.of(new Acl(0, Id.ANYONE)));
                    out.writeInt(0);
                });
        admin.setData(1, LimitText.PATH, "");
        read(admin, LimitText.PATH, 1);
        assertThat(errors(admin)).containsExactly(OK, OK, OK, OK);

        read(admin, LimitText.PATH, 1);
        read(admin, "/a", 1);
        read(admin, "/zookeeper", 1);
        multi(admin, LimitText.PATH + "/child", "/a/1");
        read(admin, LimitText.PATH + "/child", 1);
        assertThat(errors(admin)).containsExactly(OK, NOAUTH, NOAUTH, NOAUTH, NONODE);
    }

    private List<Client> askForSessions(int count) {
        List<Client> clients = Stream.generate(() -> server.new Client()).limit(count).toList();
        clients.forEach(client -> client.connect(0, new byte[16]));
        pass(10);
        return clients;
    }

    private static long opened(List<Client> clients) {
        return clients.stream().filter(client -> client.connection.sessionId() != 0).count();
    }

    @Test
    void newSessionsOpenAtTheRateOfTheirAddress() {
        limit("l address=127.0.0.1 requests=10");
        List<Client> storm = askForSessions(100);
        assertThat(opened(storm)).isEqualTo(10);
        pass(1_000);
        assertThat(opened(storm)).isEqualTo(20);
        pass(2_000);
        assertThat(opened(storm)).isEqualTo(30);
        assertThat(storm.subList(30, 100)).allMatch(client -> client.transport.aborted);
        assertThat(active().exceeded().get(Resource.REQUESTS)).isEqualTo(90);
        assertThat(opened(askForSessions(1))).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "address=10.0.0.0/8",
                "address=127.0.0.1 path=/a",
                "address=127.0.0.1 per=session",
                "address=127.0.0.1 mode=report",
                "identity=digest:ann"
            })
    void otherLimitsDelayNoNewSession(String condition) {
        limit("l requests=1 " + condition);
        assertThat(opened(askForSessions(20))).isEqualTo(20);
    }

    @Test
    void aClientReturnsToItsSessionDuringAStorm() {
        limit("l address=127.0.0.1 requests=1");
        askForSessions(20);
        Client returning = server.new Client();
        returning.connect(ann.sessionId, ann.password);
        pass(10);
        assertThat(returning.connection.sessionId()).isEqualTo(ann.sessionId);
    }

    @Test
    void aFloodOfRequestsDelaysNoNewSession() {
        List<Client> flood = askForSessions(20);
        limit("l address=127.0.0.1 requests=1");
        flood.forEach(client -> read(client, "/a", 5));
        assertThat(opened(askForSessions(1))).isOne();
    }

    @Test
    void aClientThatLeavesWhileItWaitsGetsNoSession() {
        limit("l address=127.0.0.1 requests=1");
        askForSessions(2).getLast().connection.onClosed();
        int before = server.peer.tree().sessions().size();
        pass(2_000);
        assertThat(server.peer.tree().sessions()).hasSize(before);
    }

    @Test
    void newSessionsDoNotQueueWhileConnectionsAreScarce() {
        limit("l address=127.0.0.1 requests=10");
        askForSessions(12);
        Client next = server.new Client();
        next.transport.scarce = true;
        next.connect(0, new byte[16]);
        assertThat(next.transport.aborted).isTrue();
    }
}
