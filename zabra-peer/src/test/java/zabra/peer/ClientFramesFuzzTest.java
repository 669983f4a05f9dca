package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.SetWatches;
import zabra.storage.SnapshotStream;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;
import zabra.tree.prepare.PrepareOptions;

/**
 * The fuzzer's target for the client port. A whole server prepares, applies and answers what one
 * client sends. It must not throw, its digests must agree, it must still serve another client, and
 * it must be able to load its own snapshot.
 *
 * <p>The first byte of an input has the flags below. The rest is requests with {@link #NEXT}
 * between them. The target adds the lengths of the frames, so a request stays whole when it grows.
 */
public final class ClientFramesFuzzTest {
    /** The input is the whole stream of a connection, with its lengths and its ConnectRequest. */
    private static final int RAW = 1;

    /** The log is synced only after the last request. */
    private static final int PIPELINED = 2;

    private static final String NEXT = "\n--\n";
    private static final PrepareOptions ALL_FEATURES =
            new PrepareOptions(true, true, true, true, true, PrepareOptions.TXN_BYTES_MAX_DEFAULT);

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length > 0) {
            serve(input);
        }
    }

    @Test
    void everySeedIsAnsweredWithoutErrors() throws IOException {
        for (byte[] seed : seeds()) {
            List<JuteReader> frames = serve(seed);
            assertThat(frames.stream().skip(seed[0] & RAW).map(ReplyHeader::read))
                    .isNotEmpty()
                    .allMatch(reply -> reply.error() == 0 || reply.xid() == OpCode.RECONFIG.code());
        }
    }

    private static List<JuteReader> serve(byte[] input) throws IOException {
        PeerHarness server = new PeerHarness(PeerOptions.defaults(2000), ALL_FEATURES, 1, null);
        boolean raw = (input[0] & RAW) != 0;
        PeerHarness.Client client = raw ? server.new Client() : server.connect();
        String text = new String(input, 1, input.length - 1, StandardCharsets.ISO_8859_1);
        for (String piece : text.split(NEXT, -1)) {
            byte[] bytes = piece.getBytes(StandardCharsets.ISO_8859_1);
            client.send(raw ? bytes : new JuteWriter().writeBuffer(bytes).toByteArray());
            if ((input[0] & PIPELINED) == 0) {
                server.sync();
            }
        }
        server.sync();
        List<JuteReader> replies = client.frames();
        checkSnapshot(server.peer.tree());
        // The session expires, and containers and znodes with a TTL are deleted.
        for (int step = 0; step < 8; step++) {
            server.millis += 10_000;
            server.sync();
        }
        if (!server.failures.isEmpty()) {
            throw new AssertionError(server.failures.getFirst());
        }
        assertThat(server.mismatches).isEmpty();
        assertThat(server.connect().sessionId).isNotZero();
        return replies;
    }

    private static void checkSnapshot(DataTree tree) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotStream.write(tree.image(), out);
        DataTree loaded = new DataTree(new TreeOptions(true, false, true));
        SnapshotStream.read(
                new ByteArrayInputStream(out.toByteArray()), loaded.load(tree.lastZxid()), 1 << 20);
        assertThat(loaded.digest()).isEqualTo(tree.digest());
    }

    public static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        String before =
                create("/a", "x", 0)
                        + NEXT
                        + request(OpCode.ADD_WATCH, out -> out.writeString("/a").writeInt(1));
        for (String requests : Stream.concat(writes(), reads()).toList()) {
            for (int flags : List.of(0, PIPELINED)) {
                seeds.add(seed(flags, String.join(NEXT, before, requests, create("/a/z", "", 1))));
            }
        }
        seeds.add(
                seed(
                        RAW,
                        text(PeerHarness.connectFrame())
                                + NEXT
                                + text(PeerHarness.frame(1, OpCode.CLOSE_SESSION, _ -> {}))));
        return seeds;
    }

    private static Stream<String> writes() {
        Consumer<JuteWriter> set = out -> out.writeString("/a").writeString("y").writeInt(-1);
        Consumer<JuteWriter> child = out -> out.writeString("/a/b").writeInt(-1);
        List<Acl> acl =
                List.of(
                        new Acl(31, new Id("auth", "")),
                        new Acl(1, new Id("ip", "127.0.0.0/8")),
                        new Acl(1, new Id("digest", "u:h")));
        return Stream.of(
                request(OpCode.SET_DATA, set),
                request(OpCode.SYNC, out -> out.writeString("/")),
                request(OpCode.CREATE2, PeerHarness.createBody("/a/s", "", 3)),
                request(
                        OpCode.CREATE_TTL,
                        PeerHarness.createBody("/t", "", 5).andThen(out -> out.writeLong(100))),
                request(OpCode.CREATE_CONTAINER, PeerHarness.createBody("/a/b", "", 4))
                        + NEXT
                        + request(OpCode.DELETE, child),
                request(
                        OpCode.MULTI,
                        part(OpCode.CREATE, PeerHarness.createBody("/a/b", "", 1))
                                .andThen(part(OpCode.CHECK, child))
                                .andThen(part(OpCode.SET_DATA, set))
                                .andThen(part(OpCode.DELETE, child))
                                .andThen(MultiHeader.END::write)),
                request(
                                OpCode.AUTH,
                                out -> out.writeInt(0).writeString("digest").writeString("u:p"))
                        + NEXT
                        + request(
                                OpCode.SET_ACL,
                                out -> {
                                    Acl.writeList(out.writeString("/a"), acl);
                                    out.writeInt(-1);
                                }),
                request(
                        OpCode.RECONFIG,
                        out ->
                                out.writeString("server.2=h:1:2;3")
                                        .writeString("1")
                                        .writeInt(-1)
                                        .writeLong(-1)),
                String.join(
                        NEXT,
                        create("/zookeeper/quota/a", "", 0),
                        create(
                                "/zookeeper/quota/a/zookeeper_limits",
                                "count=1,bytes=9=;countHardLimit=5",
                                0),
                        create("/zookeeper/quota/a/zookeeper_stats", "count=0,bytes=0", 0)));
    }

    private static Stream<String> reads() {
        Consumer<JuteWriter> watched = out -> out.writeString("/a").writeBoolean(true);
        List<String> paths = List.of("/a", "/b");
        SetWatches watches = new SetWatches(1, paths, paths, paths, paths, paths);
        return Stream.of(
                        Stream.of(
                                        OpCode.GET_DATA,
                                        OpCode.EXISTS,
                                        OpCode.GET_CHILDREN,
                                        OpCode.GET_CHILDREN2)
                                .map(op -> request(op, watched)),
                        Stream.of(
                                        OpCode.GET_ACL,
                                        OpCode.GET_EPHEMERALS,
                                        OpCode.GET_ALL_CHILDREN_NUMBER,
                                        OpCode.SASL,
                                        OpCode.WHO_AM_I,
                                        OpCode.PING)
                                .map(op -> request(op, out -> out.writeString("/a"))),
                        Stream.of(OpCode.CHECK_WATCHES, OpCode.REMOVE_WATCHES)
                                .map(op -> request(op, out -> out.writeString("/a").writeInt(3))),
                        Stream.of(OpCode.SET_WATCHES, OpCode.SET_WATCHES2)
                                .map(op -> request(op, out -> watches.write(out, op))),
                        Stream.of(
                                request(
                                        OpCode.MULTI_READ,
                                        part(OpCode.GET_DATA, watched)
                                                .andThen(part(OpCode.GET_CHILDREN, watched))
                                                .andThen(MultiHeader.END::write))))
                .flatMap(requests -> requests);
    }

    private static Consumer<JuteWriter> part(OpCode op, Consumer<JuteWriter> body) {
        return out -> {
            new MultiHeader(op.code(), false, -1).write(out);
            body.accept(out);
        };
    }

    private static String create(String path, String data, int flags) {
        return request(OpCode.CREATE, PeerHarness.createBody(path, data, flags));
    }

    private static String request(OpCode op, Consumer<JuteWriter> body) {
        return text(PeerHarness.frame(op.code(), op, body)).substring(Integer.BYTES);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] seed(int flags, String rest) {
        return ((char) flags + rest).getBytes(StandardCharsets.ISO_8859_1);
    }
}
