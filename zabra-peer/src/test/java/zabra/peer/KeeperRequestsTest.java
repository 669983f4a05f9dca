package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.BADARGUMENTS;
import static zabra.protocol.ErrorCode.NOAUTH;
import static zabra.protocol.ErrorCode.NODEEXISTS;
import static zabra.protocol.ErrorCode.NONODE;
import static zabra.protocol.ErrorCode.NOTEMPTY;
import static zabra.protocol.ErrorCode.OK;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import zabra.peer.PeerHarness.Client;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.Extensions;
import zabra.peer.read.ReplySizes;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.KeeperFlags;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Stat;
import zabra.protocol.WatcherEvent;

final class KeeperRequestsTest {
    private static final Extensions.Options ON = new Extensions.Options(true, List.of());

    private final PeerHarness server = new PeerHarness(PeerOptions.defaults(2000).with(ON));
    private final Client client = server.connect();

    private record Part(OpCode op, Consumer<JuteWriter> body) {}

    @AfterEach
    void digestsAgree() {
        assertThat(server.mismatches).isEmpty();
        assertThat(server.failures).isEmpty();
    }

    private static Part create(String path) {
        return create(path, 0);
    }

    private static Part create(String path, int flags) {
        return new Part(OpCode.CREATE_IF_NOT_EXISTS, PeerHarness.createBody(path, "x", flags));
    }

    private static Part absent(String path, int version) {
        return new Part(OpCode.CHECK_NOT_EXISTS, out -> out.writeString(path).writeInt(version));
    }

    private static Part remove(String path, int limit) {
        return new Part(OpCode.REMOVE_RECURSIVE, out -> out.writeString(path).writeInt(limit));
    }

    private static Part list(String path, int filter) {
        return new Part(
                OpCode.FILTERED_LIST,
                out -> out.writeString(path).writeBytes(new byte[] {0, (byte) filter}, 0, 2));
    }

    private static Part read(OpCode op, String path) {
        return new Part(op, out -> out.writeString(path).writeBoolean(false));
    }

    private static Part all(OpCode op, Part... parts) {
        return new Part(
                op,
                out -> {
                    for (Part part : parts) {
                        new MultiHeader(part.op().code(), false, -1).write(out);
                        part.body().accept(out);
                    }
                    MultiHeader.END.write(out);
                });
    }

    private static void send(Client from, Part... requests) {
        for (Part request : requests) {
            from.request(1, request.op(), request.body());
        }
    }

    private List<ErrorCode> errors(Part... requests) {
        send(client, requests);
        server.pass(0);
        return client.errors();
    }

    private static JuteReader body(Client of) {
        JuteReader in = of.frames().getFirst();
        assertThat(ReplyHeader.read(in).error()).isZero();
        return in;
    }

    private JuteReader reply(Part request) {
        send(client, request);
        server.pass(0);
        return body(client);
    }

    private static int flags(Client of) {
        of.getData(1, KeeperFlags.PATH, false);
        return body(of).readBuffer()[0] & 0xff;
    }

    @Test
    void writesHaveKeepersResults() {
        assertThat(
                        errors(
                                create("/a/b"),
                                create("/a"),
                                create("/a", 1),
                                create("/a/b"),
                                create("/a/s", 2)))
                .containsExactly(NONODE, OK, OK, OK, BADARGUMENTS);
        assertThat(errors(absent("/x/y", -1), absent("/a", -1), absent("/a", 0), absent("/a", 1)))
                .containsExactly(OK, NODEEXISTS, NODEEXISTS, OK);
        assertThat(
                        errors(
                                remove("/", -1),
                                remove("/zookeeper", -1),
                                remove("/x/y", 0),
                                remove("/a", 1),
                                remove("/a", 2),
                                absent("/a", -1)))
                .containsExactly(BADARGUMENTS, BADARGUMENTS, OK, NOTEMPTY, OK, OK);
    }

    @Test
    void aMultiHasOneResultForEachPart() {
        errors(create("/a"), create("/a/old"));
        Part set =
                new Part(
                        OpCode.SET_DATA,
                        out -> out.writeString("/a").writeString("four").writeInt(0));
        JuteReader in =
                reply(
                        all(
                                OpCode.MULTI,
                                create("/a"),
                                create("/a/old/new"),
                                remove("/a", 3),
                                remove("/a", 3),
                                absent("/a", -1),
                                create("/a"),
                                set));
        List<String> results = new ArrayList<>();
        for (MultiHeader next = MultiHeader.read(in); !next.done(); next = MultiHeader.read(in)) {
            results.add(
                    next.type()
                            + (next.type() == 502
                                    ? in.readString()
                                    : next.type() == 5
                                            ? " length " + Stat.read(in).dataLength()
                                            : ""));
        }
        assertThat(results)
                .containsExactly(
                        "502/a", "502/a/old/new", "503", "503", "501", "502/a", "5 length 4");
        assertThat(in.remaining()).isZero();
    }

    @Test
    void aFailedMultiRemovesNothing() {
        errors(create("/a"), create("/a/b"));
        JuteReader in =
                reply(all(OpCode.MULTI, remove("/a", -1), create("/a/c"), absent("/a", -1)));
        List<Integer> codes = new ArrayList<>();
        while (!MultiHeader.read(in).done()) {
            codes.add(in.readInt());
        }
        assertThat(codes).containsExactly(0, -101, -2);
        assertThat(errors(absent("/a/b", -1))).containsExactly(NODEEXISTS);
    }

    @Test
    void aRemoveFiresWatchesChildrenFirst() {
        errors(create("/a"), create("/a/b"), create("/a/b/c", 1));
        Client watcher = server.connect();
        watcher.request(1, OpCode.ADD_WATCH, out -> out.writeString("/").writeInt(1));
        watcher.frames();
        errors(remove("/a", -1));
        assertThat(watcher.frames())
                .extracting(in -> {
                    ReplyHeader.read(in);
                    return WatcherEvent.read(in).path();
                })
                .containsExactly("/a/b/c", "/a/b", "/a");
    }

    @Test
    void aHugeSubtreeIsRefused() {
        errors(
                create("/a"),
                all(
                        OpCode.MULTI,
                        IntStream.range(0, 17_000)
                                .mapToObj(i -> create("/a/" + i))
                                .toArray(Part[]::new)));
        assertThat(errors(remove("/a", -1))).containsExactly(NOTEMPTY);
        assertThat(server.peer.tree().countDescendants("/a")).isEqualTo(17_000);
    }

    @Test
    void filtersAndRemovesNeedPermissionsOnEachChild() {
        errors(create("/a"), create("/a/stays"), create("/a/ephemeral", 1));
        assertThat(reply(list("/a", 1)).readStrings()).containsExactly("stays");
        assertThat(reply(list("/a", 2)).readStrings()).containsExactly("ephemeral");
        Part lock =
                new Part(
                        OpCode.SET_ACL,
                        out -> {
                            Acl.writeList(
                                    out.writeString("/a/stays"),
                                    List.of(new Acl(Acl.WRITE, Id.ANYONE)));
                            out.writeInt(-1);
                        });
        assertThat(
                        errors(
                                lock,
                                list("/a", 0),
                                list("/a", 2),
                                remove("/a", -1),
                                absent("/a/stays", 5),
                                create("/a/stays/x"),
                                create(LimitText.PATH)))
                .containsExactly(OK, OK, NOAUTH, NOAUTH, NOAUTH, NOAUTH, NOAUTH);
    }

    private static Part many(OpCode op, int count, Part part) {
        return all(op, Collections.nCopies(count, part).toArray(Part[]::new));
    }

    /** ClickHouse does not split them. */
    @Test
    void onlyKeepersMultiReadsMayBeLongerThanOtherRequests() {
        Part large = many(OpCode.MULTI_READ, 20_000, read(OpCode.GET_DATA, "/" + "k".repeat(100)));
        flags(client);
        client.create(1, "/first", "");
        assertThat(errors(large)).containsExactly(OK, OK);

        send(client, many(OpCode.MULTI, 20_000, absent("/" + "k".repeat(100), -1)));
        assertThat(client.connection.isOpen()).isFalse();
        Client other = server.connect();
        send(other, large);
        assertThat(other.connection.isOpen()).isFalse();
    }

    @Test
    void theDefaultLimitOfAMultiReadsReplyIsNotForKeeper() {
        Client other = server.connect();
        other.create(1, "/a", "x".repeat(1_000_000));
        server.pass(0);
        Part large = many(OpCode.MULTI_READ, 68, read(OpCode.GET_DATA, "/a"));
        send(other, large);
        assertThat(other.errors()).containsExactly(OK, BADARGUMENTS);
        flags(client);
        assertThat(errors(large)).containsExactly(OK);
    }

    @Test
    void aMultiReadThatWouldVisitTooManyZnodesIsRefused() {
        Client other = server.connect();
        other.create(1, "/a", "");
        for (int i = 0; i < 999; i++) {
            other.create(i + 2, "/a/" + i, "");
            server.pass(0);
        }
        flags(client);
        int fitting = ReplySizes.KEEPER_VISITS_MAX / 1_000;
        assertThat(errors(many(OpCode.MULTI_READ, fitting, list("/a", 2)))).containsExactly(OK);
        assertThat(errors(many(OpCode.MULTI_READ, fitting + 1, list("/a", 2))))
                .containsExactly(BADARGUMENTS);
        // A list without a filter only copies names.
        assertThat(errors(many(OpCode.MULTI_READ, fitting + 1, list("/a", 0)))).containsExactly(OK);
    }

    @Test
    void eachClientGetsItsOwnFormOfMultiRead() {
        Client other = server.connect();
        assertThat(flags(client)).isEqualTo(0xf8);
        JuteReader keeper = reply(all(OpCode.MULTI_READ, read(OpCode.EXISTS, "/x"), list("/x", 0)));
        assertThat(
                        List.of(
                                MultiHeader.read(keeper),
                                MultiHeader.read(keeper),
                                MultiHeader.read(keeper)))
                .containsExactly(
                        new MultiHeader(3, false, -101),
                        new MultiHeader(500, false, -101),
                        MultiHeader.END);

        send(other, all(OpCode.MULTI_READ, read(OpCode.EXISTS, "/x")));
        assertThat(other.errors()).containsExactly(ErrorCode.MARSHALLINGERROR);
        assertThat(flags(other)).isEqualTo(0xb8);
        send(other, all(OpCode.MULTI_READ, read(OpCode.GET_DATA, "/x")));
        JuteReader zooKeeper = body(other);
        assertThat(MultiHeader.read(zooKeeper).type()).isEqualTo(-1);
        assertThat(zooKeeper.readInt()).isEqualTo(-101);
    }

    @Test
    void withoutTheKeyTheAnswersAreZooKeepers() {
        PeerHarness plain = new PeerHarness();
        Client asking = plain.connect();
        send(
                asking,
                read(OpCode.GET_DATA, KeeperFlags.PATH),
                all(OpCode.MULTI, create("/a")),
                list("/", 0));
        plain.pass(0);
        assertThat(asking.errors())
                .containsExactly(NONODE, ErrorCode.MARSHALLINGERROR, ErrorCode.UNIMPLEMENTED);
    }

    @Test
    void writesAreAnnouncedOnlyWhileEveryVoterAcceptsThem() {
        Members members = new Members(3, MemberOptions.DEFAULT);
        Members.One first = members.start(1, ON);
        members.start(2, ON);
        members.pass(1_000);
        assertThat(flags(members.connect(first))).as("one was never heard").isEqualTo(0xc0);
        members.start(3, ON);
        members.pass(1_000);
        members.end(members.member(3));
        assertThat(flags(members.connect(first))).as("one is down").isEqualTo(0xf8);
        Members.One plain = members.start(3);
        members.pass(1_000);
        assertThat(flags(members.connect(first))).as("one has no key").isEqualTo(0xc0);

        Client ofPlain = members.connect(plain);
        send(ofPlain, all(OpCode.MULTI, create("/a")));
        members.settle();
        assertThat(ofPlain.errors()).containsExactly(ErrorCode.MARSHALLINGERROR);

        members.end(members.member(2));
        members.pass(1_000);
        assertThat(members.leader()).isSameAs(plain);
        Client late = members.connect(first);
        send(late, create("/a"));
        members.settle();
        assertThat(late.errors()).containsExactly(ErrorCode.UNIMPLEMENTED);
    }
}
