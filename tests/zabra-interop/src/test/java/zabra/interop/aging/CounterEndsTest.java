package zabra.interop.aging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.interop.wire.Frame;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/**
 * Zabra and ZooKeeper start from a snapshot whose counters are near their ends, and get the same
 * requests. Then each opens the files of the other.
 */
final class CounterEndsTest {
    private static final long LAST_ZXID = Zxid.of(1, 0xffff_fff8L);
    private static final int SEQUENTIAL = 2;
    private static final int STEPS = 3;

    /** The data version and the ACL version of each znode. */
    private static final Map<String, Integer> VERSIONS =
            Map.of("/high", Integer.MAX_VALUE - 1, "/wrapped", -3);

    /** The visible cversion counts creates and deletes, so it wraps at half of the end. */
    private static final Map<String, Integer> CHILD_COUNTERS =
            Map.of("/half", (1 << 30) - 1, "/full", Integer.MAX_VALUE - 1);

    private static final List<String> PATHS = List.of("/high", "/wrapped", "/half", "/full");

    @TempDir private Path directory;

    @Test
    void countersWrapAsInZooKeeper() throws IOException {
        List<String> ours = run(ServerKind.ZABRA, ServerKind.REFERENCE);

        assertThat(ours).containsExactlyElementsOf(run(ServerKind.REFERENCE, ServerKind.ZABRA));
        assertThat(ours)
                .contains(
                        "/high: version -2147483648, aversion -2147483648, cversion 0",
                        "/wrapped: version 0, aversion 0, cversion 0",
                        "/half: version 0, aversion 0, cversion -2147483648",
                        "/full/n2147483647",
                        "error -110");
    }

    private List<String> run(ServerKind first, ServerKind second) throws IOException {
        Path home = directory.resolve(first.name());
        writeSnapshot(home.resolve("data/version-2"));
        List<String> seen = new ArrayList<>();
        try (ServerProcess server = ServerProcess.start(first, home, ServerOptions.defaults())) {
            long lastZxid;
            try (RawClient client = RawClient.connect(server.port(), 30_000)) {
                for (int i = 0; i < STEPS; i++) {
                    step(client, seen);
                }
                lastZxid = client.lastZxid();
            }
            assertThat(Zxid.epoch(lastZxid)).isEqualTo(2);
            server.kill();
            server.start(second, ServerOptions.defaults());
            try (RawClient client = RawClient.connect(server.port(), 30_000)) {
                step(client, seen);
                assertThat(client.lastZxid()).isGreaterThan(lastZxid);
            }
            // ZooKeeper logs a wrong digest for the last sequence number, and says so itself.
            if (first == ServerKind.ZABRA) {
                assertThat(server.log()).doesNotContainIgnoringCase("digest mismatch");
            }
        }
        return seen;
    }

    private static void step(RawClient client, List<String> seen) throws IOException {
        for (String path : PATHS) {
            if (VERSIONS.containsKey(path)) {
                Stat before = stat(client, path);
                client.succeed(Request.setData(path, new byte[1], before.version()));
                client.succeed(Request.setAcl(path, Acl.OPEN, before.aversion()));
                seen.add("error " + client.call(Request.delete(path, before.version())).err());
            } else {
                Frame reply = client.call(Request.create(path + "/n", null, SEQUENTIAL));
                seen.add(reply.err() == 0 ? reply.reader().readString() : "error " + reply.err());
            }
            Stat after = stat(client, path);
            seen.add(
                    "%s: version %d, aversion %d, cversion %d"
                            .formatted(path, after.version(), after.aversion(), after.cversion()));
        }
    }

    private static Stat stat(RawClient client, String path) throws IOException {
        return Stat.read(client.succeed(Request.read(OpCode.EXISTS, path, false)).reader());
    }

    private static void writeSnapshot(Path versionDirectory) throws IOException {
        DataTree tree = new DataTree(TreeOptions.DEFAULT);
        StateVisitor loader = tree.load(LAST_ZXID);
        new DataTree(TreeOptions.DEFAULT)
                .accept(
                        new DelegatingVisitor(loader) {
                            @Override
                            public void end() {
                                PATHS.forEach(path -> loader.znode(oldZnode(path)));
                                super.end();
                            }
                        });
        FileSystemDisk disk = new FileSystemDisk(versionDirectory, true);
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(tree.image());
    }

    private static ZnodeRecord oldZnode(String path) {
        ZnodeRecord znode = new ZnodeRecord();
        znode.pathBytes = path.getBytes(StandardCharsets.UTF_8);
        znode.pathLength = znode.pathBytes.length;
        znode.setData(null);
        znode.aclKey = -1;
        znode.czxid = 1;
        znode.mzxid = LAST_ZXID;
        znode.pzxid = LAST_ZXID;
        znode.version = VERSIONS.getOrDefault(path, 0);
        znode.aversion = znode.version;
        znode.cversion = CHILD_COUNTERS.getOrDefault(path, 0);
        return znode;
    }
}
