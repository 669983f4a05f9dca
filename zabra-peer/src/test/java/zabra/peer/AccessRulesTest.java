package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.NOAUTH;
import static zabra.protocol.ErrorCode.OK;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.PeerHarness.Client;
import zabra.peer.PeerHarness.Part;
import zabra.peer.access.AccessState;
import zabra.peer.access.Refusals;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.UseRecord;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.Extensions;
import zabra.peer.port.AdminRequests;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.Layout;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Route;
import zabra.protocol.SetWatches;
import zabra.protocol.Stat;
import zabra.tree.acl.DigestAuthProvider;

/** What clients of three servers see of the access rules. */
final class AccessRulesTest {
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;
    private static final int CONTAINER = 4;
    private static final String RULES =
            "[ann]\nclient digest:" + digest("ann") + "\nsubtree /a/b all\n";

    private final Members members = new Members(3, MemberOptions.DEFAULT);
    private Client admin;
    private Client ann;
    private Client stranger;

    private static String digest(String user) {
        return DigestAuthProvider.digest("SHA1", user + ":secret");
    }

    @BeforeEach
    void start() {
        for (long sid = 1; sid <= 3; sid++) {
            members.start(sid, new Extensions.Options(true, List.of()))
                    .harness
                    .peer
                    .connections()
                    .administer(AdminRequests.NONE, List.of(new Id("digest", digest("admin"))));
        }
        members.pass(1_000);
        admin = login(members.followers().getLast(), "admin");
        ann = login(members.follower(), "ann");
        stranger = login(members.follower(), "eve");
        for (String path : List.of(StoredAccess.PATH, "/a", "/a/b", "/a/b/c", "/a/x")) {
            admin.create(1, path, "");
        }
        assertThat(errors(admin)).containsOnly(OK);
    }

    private Client login(Members.One server, String user) {
        return login(members.connect(server), user);
    }

    private static Client login(Client client, String user) {
        client.request(
                -4,
                OpCode.AUTH,
                out -> out.writeInt(0).writeString("digest").writeString(user + ":secret"));
        client.frames();
        return client;
    }

    private List<ErrorCode> errors(Client client) {
        members.settle();
        return client.errors();
    }

    private void store(StoredAccess stored) {
        admin.setData(1, StoredAccess.PATH, stored.text());
        assertThat(errors(admin)).containsExactly(OK);
    }

    private static StoredAccess confirmed() {
        return StoredAccess.NONE.trying(RULES, 1).confirming();
    }

    private AccessState state() {
        return members.follower().harness.peer.access().state();
    }

    /** A valid record of that operation, for this path. */
    private static Consumer<JuteWriter> record(OpCode op, String path) {
        return out -> {
            switch (op.layout()) {
                case PARTS -> {
                    OpCode part = op == OpCode.MULTI ? OpCode.SET_DATA : OpCode.GET_DATA;
                    PeerHarness.multiBody(
                                    new Part(part, record(part, "/a/b")),
                                    new Part(part, record(part, path)))
                            .accept(out);
                }
                case PATH, PREFIX -> out.writeString(path);
                case PATH_WATCH -> out.writeString(path).writeBoolean(false);
                case PATH_WATCH_FILTER -> out.writeString(path).writeBoolean(false).writeByte(0);
                case PATH_INT -> out.writeString(path).writeInt(1);
                case PATH_DATA_VERSION -> out.writeString(path).writeString("x").writeInt(-1);
                case PATH_ACL_VERSION -> {
                    Acl.writeList(out.writeString(path), Acl.OPEN);
                    out.writeInt(-1);
                }
                case CREATE -> PeerHarness.createBody(path, "x", 0).accept(out);
                case CREATE_TTL -> {
                    PeerHarness.createBody(path, "x", 5).accept(out);
                    out.writeLong(1_000);
                }
                case NO_PATH ->
                        out.writeString(null).writeString("3").writeString(null).writeLong(-1);
                case PATH_LISTS -> throw new IllegalArgumentException(op.name());
            }
        };
    }

    /** All requests that name a znode, also those that are added later. */
    private static List<OpCode> requestsWithPaths() {
        return Arrays.stream(OpCode.values())
                .filter(op -> op.route() == Route.READ || op.route() == Route.ORDERED)
                .filter(op -> op.layout() != Layout.PATH_LISTS)
                .filter(op -> op.layout() != Layout.NO_PATH || op == OpCode.RECONFIG)
                .toList();
    }

    /** The error of each request. Without rules, a TTL znode would end the connection. */
    private List<ErrorCode> sendAll(Client client, String path) {
        return requestsWithPaths().stream()
                .filter(op -> op != OpCode.CREATE_TTL || state().enforced() != null)
                .map(op -> {
                    client.request(1, op, record(op, path));
                    members.settle();
                    return client.errors().getLast();
                })
                .toList();
    }

    /** ZooKeeper's C client aborts the process if the reply to a multi has no results. */
    @Test
    void aRefusedMultiHasAResultForEachPart() {
        store(confirmed());
        ann.request(
                1,
                OpCode.MULTI,
                out -> {
                    for (String path : List.of("/a/b/c", "/a/x", "/a/b/d")) {
                        new MultiHeader(OpCode.DELETE.code(), false, -1).write(out);
                        out.writeString(path).writeInt(-1);
                    }
                    MultiHeader.END.write(out);
                });
        members.settle();
        JuteReader reply = ann.frames().getFirst();
        assertThat(ReplyHeader.read(reply).error()).isZero();
        for (ErrorCode error : List.of(OK, NOAUTH, ErrorCode.RUNTIMEINCONSISTENCY)) {
            assertThat(MultiHeader.read(reply)).isEqualTo(new MultiHeader(-1, false, error.code()));
            assertThat(reply.readInt()).isEqualTo(error.code());
        }
        assertThat(MultiHeader.read(reply)).isEqualTo(MultiHeader.END);
    }

    @Test
    void everyRequestOutsideTheOwnSubtreeIsRefused() {
        store(confirmed());
        assertThat(sendAll(stranger, "/a/b/c"))
                .hasSize(requestsWithPaths().size())
                .containsOnly(NOAUTH);
        assertThat(sendAll(ann, "/a/x")).containsOnly(NOAUTH);
        assertThat(sendAll(ann, "/a/b/c")).filteredOn(error -> error == NOAUTH).hasSize(1);
        assertThat(state().refused().report().rows())
                .filteredOn(
                        row -> row.client().endsWith("ann") && row.path().startsWith("/zookeeper"))
                .extracting(Refusals.Row::rule)
                .containsExactly("protect /: no line of [ann] (line 1) gives write here");
    }

    @Test
    void aRehearsalRefusesNothingAndPredictsTheRefusals() {
        store(StoredAccess.NONE.rehearsing(Optional.of(RULES)));
        assertThat(sendAll(stranger, "/a/x")).doesNotContain(NOAUTH);
        List<String> predicted = names(state().wouldRefuse());
        store(confirmed());
        sendAll(stranger, "/a/x");
        assertThat(predicted)
                .hasSizeGreaterThan(9)
                .filteredOn(name -> !name.startsWith("event"))
                .containsExactlyInAnyOrderElementsOf(names(state().refused()));
    }

    private static List<String> names(Refusals refusals) {
        return refusals.report().rows().stream()
                .map(row -> row.action() + " " + row.path())
                .toList();
    }

    @Test
    void anApplicationCanMakeTheParentsOfItsSubtreeButNothingElseThere() {
        store(StoredAccess.NONE.trying(RULES.replace("/a/b", "/p/q/r"), 1).confirming());
        ann.request(1, OpCode.EXISTS, record(OpCode.EXISTS, "/p"));
        ann.create(2, "/p", "");
        ann.request(3, OpCode.CREATE_CONTAINER, PeerHarness.createBody("/p/q", "", CONTAINER));
        ann.create(4, "/p/q/r", "mine");
        ann.getData(5, "/zookeeper/config", true);
        assertThat(errors(ann)).containsExactly(ErrorCode.NONODE, OK, OK, OK, OK);
        ann.create(1, "/p", "data");
        ann.request(2, OpCode.CREATE, PeerHarness.createBody("/p", "", EPHEMERAL));
        ann.request(3, OpCode.CREATE, PeerHarness.createBody("/p/q/r", "", SEQUENTIAL));
        ann.request(4, OpCode.GET_CHILDREN, record(OpCode.GET_CHILDREN, "/p"));
        ann.request(5, OpCode.GET_ALL_CHILDREN_NUMBER, record(OpCode.GET_ACL, "/p"));
        ann.request(6, OpCode.DELETE, record(OpCode.DELETE, "/p/q"));
        assertThat(errors(ann)).hasSize(6).containsOnly(NOAUTH);
    }

    @Test
    void onlyAnAdministratorReadsOrChangesTheRules() {
        stranger.getData(1, StoredAccess.PATH, false);
        stranger.setData(2, StoredAccess.PATH, confirmed().text());
        stranger.request(3, OpCode.MULTI, record(OpCode.MULTI, StoredAccess.PATH));
        assertThat(errors(stranger)).containsExactly(NOAUTH, NOAUTH, NOAUTH);
    }

    @Test
    void theLeaderRefusesAWriteThatAFollowerHasPassedUnderOlderRules() {
        Client atLeader = login(members.leader(), "admin");
        atLeader.setData(1, StoredAccess.PATH, confirmed().text());
        stranger.setData(1, "/a/b", "late");
        stranger.getData(2, "/a/b", false);
        assertThat(errors(stranger)).containsExactly(NOAUTH, NOAUTH);
    }

    private List<ErrorCode> walk(String path) {
        for (OpCode op :
                List.of(
                        OpCode.EXISTS,
                        OpCode.GET_CHILDREN,
                        OpCode.GET_ACL,
                        OpCode.GET_DATA,
                        OpCode.SET_DATA)) {
            stranger.request(1, op, record(op, path));
        }
        return errors(stranger);
    }

    private String lastData(Client client) {
        members.settle();
        JuteReader reply = client.frames().getLast();
        assertThat(ReplyHeader.read(reply).error()).isZero();
        String data = reply.readString();
        assertThat(Stat.read(reply).dataLength()).isEqualTo(data.length());
        return data;
    }

    private void watchWithClosedAcl() {
        admin.request(
                1,
                OpCode.CREATE,
                out -> {
                    Acl.writeList(
                            out.writeString(StoredAccess.CHILD).writeString(""), StoredAccess.ACL);
                    out.writeInt(0);
                });
        admin.request(
                1,
                OpCode.SET_ACL,
                out -> {
                    Acl.writeList(out.writeString(StoredAccess.PATH), StoredAccess.ACL);
                    out.writeInt(-1);
                });
        assertThat(errors(admin)).containsExactly(OK, OK);
        store(StoredAccess.NONE.watching(1));
    }

    @Test
    void aWalkPassesTheZnodeButReadsNoRules() {
        watchWithClosedAcl();
        assertThat(walk(StoredAccess.PATH)).containsExactly(OK, OK, OK, OK, NOAUTH);
        store(StoredAccess.NONE.rehearsing(Optional.of(RULES)));
        for (String path : List.of(StoredAccess.PATH, StoredAccess.CHILD)) {
            assertThat(walk(path)).containsExactly(OK, OK, OK, OK, NOAUTH);
        }
        stranger.getData(1, StoredAccess.PATH, true);
        assertThat(lastData(stranger)).isEqualTo(StoredAccess.NONE.text());
        admin.getData(1, StoredAccess.PATH, false);
        assertThat(lastData(admin)).contains(digest("ann"));
        store(confirmed());
        assertThat(walk(StoredAccess.PATH)).containsOnly(NOAUTH);
    }

    @Test
    void aReadBehindAWriteDoesNotSeeRulesThatCameMeanwhile() {
        watchWithClosedAcl();
        login(members.leader(), "admin")
                .setData(
                        1,
                        StoredAccess.PATH,
                        StoredAccess.NONE.rehearsing(Optional.of(RULES)).text());
        stranger.setData(1, "/a", "");
        stranger.getData(2, StoredAccess.PATH, false);
        assertThat(lastData(stranger)).isEqualTo(StoredAccess.NONE.text());
    }

    @ParameterizedTest
    @CsvSource({
        "all, OK",
        "delete, OK",
        "create write, OK",
        "read create, NOAUTH",
        "write, NOAUTH"
    })
    void aReturnedClientClosesOnlyIfItMayDeleteOrCreateAndWrite(String given, ErrorCode result) {
        ann.request(1, OpCode.CREATE, PeerHarness.createBody("/a/b/lock", "", EPHEMERAL));
        assertThat(errors(ann)).containsExactly(OK);
        String eve = "[eve]\nclient digest:" + digest("eve") + "\nsubtree /a/b " + given + "\n";
        store(StoredAccess.NONE.trying(RULES + eve, 1).confirming());
        Client other = login(members.connect(members.leader(), ann, 30_000), "eve");
        members.settle();
        other.request(1, OpCode.CLOSE_SESSION, _ -> {});
        assertThat(errors(other)).containsExactly(result);
    }

    @Test
    void aClientWithoutABlockCannotTakeOverOrCloseASession() {
        store(confirmed());
        for (Members.One server :
                List.of(members.leader(), members.follower(), members.followers().getLast())) {
            Client other = login(members.connect(server, ann, 30_000), "eve");
            assertThat(sendAll(other, "/a/b/c")).containsOnly(NOAUTH);
            other.request(1, OpCode.CLOSE_SESSION, _ -> {});
            assertThat(errors(other)).containsExactly(NOAUTH);
            ann.setData(1, "/a/b", "still mine");
            assertThat(errors(ann)).containsExactly(OK);
        }
    }

    @Test
    void theOwnerMayPingAndRestoreWatchesBeforeItsLogin() {
        store(confirmed());
        Client back = members.connect(members.followers().getLast(), ann, 30_000);
        back.request(-2, OpCode.PING, _ -> {});
        SetWatches watches =
                new SetWatches(0, List.of(), List.of("/a/b/new"), List.of(), List.of(), List.of());
        back.request(-8, OpCode.SET_WATCHES, out -> watches.write(out, OpCode.SET_WATCHES));
        assertThat(errors(back)).containsExactly(OK, OK);
        login(back, "ann").create(1, "/a/b/new", "");
        members.settle();
        assertThat(back.xids()).containsExactly(-1, 1);
        assertThat(back.connection.sessionId()).isEqualTo(ann.sessionId);
    }

    @Test
    void aClientThatATrialHasForgottenGetsItsSessionWhenTheTrialEnds() {
        store(StoredAccess.NONE.trying(RULES, 60_000));
        Client back = members.connect(members.leader(), stranger, 30_000);
        store(StoredAccess.NONE);
        back.setData(1, "/a", "");
        assertThat(errors(back)).containsExactly(OK);
    }

    @Test
    void noLateReplyLetsAClientTrustASessionThatItDoesNotRenew() {
        store(confirmed());
        Client back = members.connect(members.leader(), stranger, 30_000);
        members.pass(8_000);
        back.request(-2, OpCode.PING, _ -> {});
        assertThat(errors(back)).isEmpty();
        assertThat(back.connection.isOpen()).isFalse();
    }

    @Test
    void rulesForOneSubtreeLetEveryClientReturn() {
        store(StoredAccess.NONE.trying("protect /a/b", 1).confirming());
        Client back = members.connect(members.leader(), stranger, 30_000);
        assertThat(back.connection.sessionId()).isEqualTo(stranger.sessionId);
    }

    @Test
    void aMalformedMultiIsRefused() {
        store(confirmed());
        ann.request(
                1,
                OpCode.MULTI,
                PeerHarness.multiBody(new Part(OpCode.SYNC, record(OpCode.SYNC, "/a/b"))));
        assertThat(errors(ann)).containsExactly(NOAUTH);
    }

    @Test
    void getEphemeralsLeavesOutWhatTheRulesHide() {
        ann.request(1, OpCode.CREATE, PeerHarness.createBody("/a/b/e", "", EPHEMERAL));
        ann.request(2, OpCode.CREATE, PeerHarness.createBody("/a/x/e", "", EPHEMERAL));
        assertThat(errors(ann)).containsOnly(OK);
        store(confirmed());
        ann.request(1, OpCode.GET_EPHEMERALS, out -> out.writeString("/"));
        JuteReader reply = ann.frames().getFirst();
        ReplyHeader.read(reply);
        assertThat(reply.readStrings()).containsExactly("/a/b/e");
    }

    private static void restore(Client client, List<String> dataWatches) {
        SetWatches restored =
                new SetWatches(0, dataWatches, List.of(), List.of(), List.of(), List.of());
        client.request(-8, OpCode.SET_WATCHES, out -> restored.write(out, OpCode.SET_WATCHES));
    }

    private void watchAndChange(StoredAccess rules) {
        stranger.getData(1, "/a/b", true);
        stranger.request(2, OpCode.ADD_WATCH, record(OpCode.ADD_WATCH, "/a/x"));
        assertThat(errors(stranger)).containsOnly(OK);
        store(rules);
        admin.setData(1, "/a/b", "1");
        admin.create(2, "/a/x/new", "");
        assertThat(errors(admin)).containsOnly(OK);
        restore(stranger, List.of("/gone"));
        assertThat(stranger.xids()).containsExactly(-8);
    }

    @Test
    void watchesFromBeforeTheRulesAndRestoredWatchesGetNoEvents() {
        watchAndChange(StoredAccess.NONE.trying(RULES, 60_000));
        store(confirmed());
        store(StoredAccess.NONE);
        assertThat(stranger.frames()).isEmpty();
    }

    @Test
    void whenATrialRevertsItsClientsGetTheEventsThatTheyHaveMissed() {
        watchAndChange(StoredAccess.NONE.trying(RULES, 10_000));
        members.pass(9_000);
        assertThat(stranger.frames()).isEmpty();
        members.pass(2_500);
        assertThat(stranger.xids()).containsExactly(-1, -1, -1);
    }

    @Test
    void closedConnectionsLeaveTheRoomForMissedEventsToOthers() {
        store(StoredAccess.NONE.trying(RULES, 10_000));
        List<String> paths =
                IntStream.range(0, 10).mapToObj(i -> "/" + i + "x".repeat(90_000)).toList();
        for (long room = members.peerOptions.memory().budgetBytes() / 32;
                room > 0;
                room -= 900_000) {
            Client flood = members.connect(members.follower());
            restore(flood, paths);
            flood.connection.onClosed();
            members.settle();
        }
        restore(stranger, List.of("/gone"));
        members.pass(11_500);
        assertThat(stranger.xids()).containsExactly(-8, -1);
    }

    @Test
    void theNextLeaderRevertsATrialToTheConfirmedRules() {
        store(confirmed().trying("protect /", 10_000));
        members.pass(4_000);
        members.end(members.leader());
        members.pass(5_000);
        assertThat(state().stored().trial()).isPresent();
        members.pass(2_500);
        assertThat(state().stored()).isEqualTo(confirmed());
    }

    @Test
    void rulesThatCannotBeReadRefuseEverybodyButForeignContentHasNoEffect() {
        admin.setData(1, StoredAccess.PATH, "zabra-access 2\n");
        members.settle();
        ann.getData(1, "/a/b", false);
        admin.setData(2, StoredAccess.PATH, "the data of an application");
        members.settle();
        ann.getData(2, "/a/b", false);
        assertThat(errors(ann)).containsExactly(NOAUTH, OK);
    }

    @Test
    void aRehearsalThatCannotBeReadRefusesNothing() {
        store(confirmed().rehearsing(Optional.of("a line of a later release")));
        ann.getData(1, "/a/b", false);
        ann.getData(2, "/a/x", false);
        assertThat(errors(ann)).containsExactly(OK, NOAUTH);
        assertThat(state().problem()).startsWith("the rehearsed rules cannot be read");
        assertThat(members.follower().harness.peer.access().hasUnreadableRules()).isFalse();
    }

    @Test
    void rulesKeepNoStrangerOutIfEverybodyIsAnAdministrator() {
        store(confirmed());
        Peer peer = members.follower().harness.peer;
        assertThat(peer.access().keepsStrangersFromRoot()).isTrue();
        for (Id everybody : List.of(Id.ANYONE, new Id("ip", "0.0.0.0/0"))) {
            peer.connections().administer(AdminRequests.NONE, List.of(everybody));
            assertThat(peer.access().keepsStrangersFromRoot()).isFalse();
        }
    }

    @Test
    void theRecordHasEachUseAndWhatClientsHeldBeforeButNoSecret() {
        ann.request(1, OpCode.CREATE, PeerHarness.createBody("/a/x/e", "", EPHEMERAL));
        ann.request(2, OpCode.ADD_WATCH, record(OpCode.ADD_WATCH, "/a/b"));
        ann.request(
                -4,
                OpCode.AUTH,
                out -> out.writeInt(0).writeString("digest").writeString("password"));
        members.settle();
        store(StoredAccess.NONE.watching(1));
        ann.connection.recordWatchesAndEphemerals(new UseRecord(1 << 20));
        ann.setData(1, "/a/b/c", "x");
        members.settle();
        UseRecord.Client recorded = state().record().clients().getFirst();
        assertThat(recorded.logins()).containsExactly("digest:", "digest:ann");
        assertThat(recorded.uses())
                .extracting(use -> use.path() + use.here() + use.below())
                .containsExactly(
                        "/a/b[][read-subtree]", "/a/b/c[write][]", "/a/x[][create-ephemeral]");
    }

    @Test
    void aWatchThatTheRulesRefuseIsNoUseButItsClientIsKnown() {
        stranger.request(1, OpCode.ADD_WATCH, record(OpCode.ADD_WATCH, "/a"));
        members.settle();
        store(StoredAccess.NONE.watching(1).trying(RULES, 60_000));
        UseRecord connected = new UseRecord(1 << 20);
        stranger.connection.recordWatchesAndEphemerals(connected);
        assertThat(state().record().clients()).isEmpty();
        assertThat(connected.clients().getFirst().logins()).containsExactly("digest:eve");
        assertThat(connected.clients().getFirst().uses()).hasSize(1);
    }
}
