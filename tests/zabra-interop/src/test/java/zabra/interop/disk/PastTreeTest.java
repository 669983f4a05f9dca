package zabra.interop.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.admin.export.Node;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.SnapshotReader;
import zabra.storage.StoredHistory;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tools.subtree.MergeRules;
import zabra.tools.subtree.PastNodes;
import zabra.tools.subtree.Plan;
import zabra.tools.subtree.Undo;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * A real server logs a random history while it takes snapshots. The tree of each zxid must equal a
 * model.
 */
final class PastTreeTest {
    private static final int SEEDS = Integer.getInteger("history.seeds", 1);
    private static final int STEPS = 200;
    private static final Replay REPLAY = new Replay(false, _ -> {}, _ -> {});

    /** Makes snapshots take long enough to be fuzzy. */
    private static final int BALLAST = 1500;

    private record Value(Slice data, List<Acl> acl, Node.Kind kind, int version, int creates) {}

    @TempDir Path home;
    private final TreeMap<String, Value> model = new TreeMap<>();
    private Random random;

    @ParameterizedTest
    @EnumSource(ServerKind.class)
    void theTreeAtEveryZxidEqualsTheModel(ServerKind kind) throws Exception {
        ServerOptions options =
                ServerOptions.defaults()
                        .unsynced()
                        .withProperty("zookeeper.snapCount", "40")
                        .withProperty("zookeeper.preAllocSize", "16")
                        .withProperty("zookeeper.extendedTypesEnabled", "true")
                        .withProperty("znode.container.checkIntervalMs", "3600000");
        for (int seed = 1; seed <= SEEDS; seed++) {
            random = new Random(seed);
            try (ServerProcess server =
                    ServerProcess.start(
                            kind,
                            Files.createDirectory(home.resolve("" + seed)),
                            options.withProperty(
                                    "zookeeper.closeSessionTxn.enabled", "" + (seed % 4 != 0)))) {
                Map<Long, Map<String, Value>> expected = write(server);
                try (Source source = Source.open(server.dataDirectory().toString(), null, home)) {
                    PastTree<SortedTree> chosen =
                            treeAt(source, List.copyOf(expected.keySet()).get(STEPS / 2));
                    NavigableMap<Long, Path> superseded = supersededSnapshots(server);
                    for (long zxid : expected.keySet()) {
                        for (Path file : superseded.headMap(zxid).values()) {
                            Files.deleteIfExists(file);
                        }
                        assertTrees(source, zxid, expected.get(zxid), seed);
                    }
                    assertUndoLeadsTo(chosen, server, source);
                }
            }
        }
    }

    private PastTree<SortedTree> treeAt(Source source, long zxid) throws IOException {
        return source.sortedTreeAt(new Moment(Moment.Kind.ZXID, zxid), REPLAY, Scratch.in(home));
    }

    /** Checks the tree that a restore builds, and the one that an export reads. */
    private void assertTrees(Source source, long zxid, Map<String, Value> expected, int seed)
            throws IOException {
        Moment moment = new Moment(Moment.Kind.ZXID, zxid);
        String where = "seed " + seed + ", zxid " + zxid;
        PastTree<SortedTree> sorted =
                source.sortedTreeAt(
                        moment, REPLAY, new Scratch(home, 1L << random.nextInt(10, 22)));
        try (SortedTree _ = sorted.tree()) {
            assertThat(read(sorted)).as(where).isEqualTo(expected);
        }
        PastTree<DataTree> whole = source.treeAt(moment, REPLAY);
        assertThat(sorted.verified()).as(where).isEqualTo(whole.verified());
        assertThat(whole.tree().countDescendants("/t") + 1).as(where).isEqualTo(expected.size());
        expected.forEach((path, value) ->
                assertThat(read(whole.tree(), path)).as(where + path).isEqualTo(value));
    }

    private static Value read(DataTree tree, String path) {
        ZnodeView view = new ZnodeView();
        if (!tree.find(path, view)) {
            return null;
        }
        long owner = view.ephemeralOwner();
        Map<Long, Node.Kind> kinds =
                Map.of(0L, Node.Kind.PERSISTENT, EphemeralOwner.CONTAINER, Node.Kind.CONTAINER);
        return new Value(
                view.dataLength() < 0
                        ? null
                        : new Slice(view.dataArray(), view.dataOffset(), view.dataLength()),
                view.acl(),
                kinds.getOrDefault(
                        owner, PastTree.OPTIONS.isTtl(owner) ? Node.Kind.TTL : Node.Kind.EPHEMERAL),
                view.stat().version(),
                (view.stat().cversion() + view.stat().numChildren()) / 2);
    }

    private void assertUndoLeadsTo(PastTree<SortedTree> past, ServerProcess server, Source source)
            throws Exception {
        try (ZabraClient client = ZabraClient.to(server.connectString()).connect()) {
            Undo undo =
                    new Undo(
                            client,
                            List.of(),
                            past,
                            "/t",
                            new MergeRules(true, true, true),
                            _ -> {});
            undo.plan(new Plan(1));
            undo.apply(_ -> {});
            Map<String, Value> now =
                    read(treeAt(source, client.set("/ballast0", null, -1).await().mzxid()));
            Map<String, Value> then = read(past);
            then.values().removeIf(value -> value.kind() == Node.Kind.EPHEMERAL);
            assertThat(now.keySet()).isEqualTo(then.keySet());
            then.forEach((path, value) ->
                    assertThat(now.get(path))
                            .extracting(Value::data, Value::acl, Value::kind)
                            .containsExactly(value.data(), value.acl(), value.kind()));
        }
    }

    private static Map<String, Value> read(PastTree<SortedTree> past) throws IOException {
        Map<String, Value> found = new TreeMap<>();
        PastNodes nodes = new PastNodes(past, "/t");
        for (Node node = nodes.next(); node != null; node = nodes.next()) {
            found.put(
                    node.path(),
                    new Value(
                            node.data(),
                            node.acl(),
                            node.kind(),
                            node.revision().version(),
                            node.sequence()));
        }
        return found;
    }

    /**
     * Each snapshot, under the zxid at which the next one is complete. Deleting it then forces the
     * use of fuzzy snapshots.
     */
    private static NavigableMap<Long, Path> supersededSnapshots(ServerProcess server)
            throws IOException {
        Disk disk = new FileSystemDisk(server.versionDirectory(), false);
        List<StoredHistory.DataFile> files = new StoredHistory(disk, disk).snapshots();
        NavigableMap<Long, Path> superseded = new TreeMap<>();
        int fuzzy = 0;
        // The server may still be writing the newest one.
        for (int i = 1; i + 1 < files.size(); i++) {
            SnapshotReader.Summary summary =
                    SnapshotReader.read(disk, files.get(i).name(), new EmptyVisitor());
            long end = Math.max(summary.lastZxid(), summary.digestZxid());
            superseded.put(end, server.versionDirectory().resolve(files.get(i + 1).name()));
            fuzzy += end > files.get(i).zxid() ? 1 : 0;
        }
        System.out.println(server.kind() + ": fuzzy snapshots: " + fuzzy);
        return superseded;
    }

    /** Each request of the only session gets the next zxid, also if it fails. */
    private Map<Long, Map<String, Value>> write(ServerProcess server) throws InterruptedException {
        Map<Long, Map<String, Value>> states = new TreeMap<>();
        model.clear();
        long zxid;
        try (ZabraClient client = ZabraClient.to(server.connectString()).connect()) {
            client.multi(
                            IntStream.range(0, BALLAST)
                                    .<Operation>mapToObj(i ->
                                            new Operation.Create(
                                                    "/ballast" + i,
                                                    null,
                                                    CreateMode.PERSISTENT,
                                                    Acl.OPEN))
                                    .toList())
                    .await();
            zxid = client.create("/t", null).await().stat().czxid();
            model.put("/t", new Value(null, Acl.OPEN, Node.Kind.PERSISTENT, 0, 0));
            for (int i = 0; i < STEPS; i++) {
                request(client);
                states.put(++zxid, new TreeMap<>(model));
            }
        }
        model.values().removeIf(value -> value.kind() == Node.Kind.EPHEMERAL);
        states.put(zxid + 1, model);
        return states;
    }

    private void request(ZabraClient client) throws InterruptedException {
        String path = anyPath();
        switch (random.nextInt(10)) {
            case 0 ->
                    assertThatThrownBy(
                                    client.multi(
                                                    List.of(
                                                            new Operation.SetData(path, null, -1),
                                                            new Operation.Delete("/absent", -1)))
                                            ::await)
                            .isInstanceOf(ClientException.class);
            case 1 -> {
                Value old = model.get(path);
                List<Acl> acl = acl();
                model.put(
                        path, new Value(old.data(), acl, old.kind(), old.version(), old.creates()));
                client.setAcl(path, acl, -1).await();
            }
            case 2, 3 -> client.multi(List.of(operation(), operation(), operation())).await();
            default -> {
                switch (operation()) {
                    case Operation.Create create ->
                            client.create(create.path(), create.data(), create.mode(), create.acl())
                                    .await();
                    case Operation.SetData set -> client.set(set.path(), set.data(), -1).await();
                    case Operation delete -> client.delete(delete.path(), -1).await();
                }
            }
        }
    }

    private Operation operation() {
        String path = anyPath();
        Value old = model.get(path);
        byte[] bytes = new byte[random.nextInt(4)];
        random.nextBytes(bytes);
        byte[] data = random.nextInt(5) == 0 ? null : bytes;
        Slice slice = data == null ? null : Slice.of(data);
        Node.Kind kind = List.of(Node.Kind.values()).get(random.nextInt(4));
        String child = path + "/" + kind + random.nextInt(2);
        if (random.nextBoolean()
                && old.kind() != Node.Kind.EPHEMERAL
                && !model.containsKey(child)) {
            model.put(
                    path,
                    new Value(old.data(), old.acl(), old.kind(), old.version(), old.creates() + 1));
            model.put(child, new Value(slice, acl(), kind, 0, 0));
            CreateMode mode =
                    switch (kind) {
                        case PERSISTENT -> CreateMode.PERSISTENT;
                        case EPHEMERAL -> CreateMode.EPHEMERAL;
                        case CONTAINER -> CreateMode.CONTAINER;
                        case TTL -> CreateMode.withTtl(Duration.ofDays(1));
                    };
            return new Operation.Create(child, data, mode, model.get(child).acl());
        }
        if (random.nextBoolean()
                && !path.equals("/t")
                && model.subMap(path + "/", path + "0").isEmpty()) {
            model.remove(path);
            return new Operation.Delete(path, -1);
        }
        model.put(path, new Value(slice, old.acl(), old.kind(), old.version() + 1, old.creates()));
        return new Operation.SetData(path, data, -1);
    }

    private String anyPath() {
        return List.copyOf(model.keySet()).get(random.nextInt(model.size()));
    }

    private List<Acl> acl() {
        return random.nextBoolean()
                ? Acl.OPEN
                : List.of(
                        Acl.OPEN.getFirst(),
                        new Acl(Acl.READ, new Id("digest", "user" + random.nextInt(50) + ":hash")));
    }
}
