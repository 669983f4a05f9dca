package zabra.tools.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.export.Node;
import zabra.client.CreateMode;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.tools.connect.TestServer;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;

/** Undo and import on random subtrees, compared with a model. More seeds: -Dmerge.seeds=N. */
final class MergeModelTest {
    private static final int SEEDS = Integer.getInteger("merge.seeds", 96);
    private static final int STEPS = 16;
    private static final List<String> NAMES =
            List.of("a", "a-", "b", "é", "n0000000003", "n0000000011");
    private static final List<Acl> SECOND_ACL =
            List.of(new Acl(Acl.ALL, Id.ANYONE), new Acl(Acl.READ, new Id("ip", "10.0.0.1")));

    private record Value(String data, List<Acl> acl, boolean ephemeral) {}

    @TempDir Path home;
    private ZabraClient client;
    private final Set<Step.Action> planned = EnumSet.noneOf(Step.Action.class);

    @Test
    void aMergeDoesWhatItsRulesSay() throws Exception {
        try (TestServer server = TestServer.start(home.resolve("data"))) {
            client = server.client();
            List<Subtree> subtrees = new ArrayList<>();
            for (int seed = 0; seed < SEEDS; seed++) {
                subtrees.add(new Subtree(seed));
            }
            try (Source source = Source.open(home.resolve("data").toString(), null, home)) {
                PastTree<SortedTree> past =
                        source.sortedTreeAt(
                                Moment.END, new Replay(false, _ -> {}, _ -> {}), Scratch.in(home));
                for (Subtree subtree : subtrees) {
                    subtree.changeAndMerge(past);
                }
            }
        }
        // These need other ACLs or an accident: see HiddenDataTest and UndoRestoreTest.
        assertThat(EnumSet.complementOf(EnumSet.copyOf(planned)))
                .containsExactly(
                        Step.Action.NARROW_ACL,
                        Step.Action.CLOSE_ACL,
                        Step.Action.KEEP_DELETED,
                        Step.Action.KEEP_NEWER,
                        Step.Action.SKIP_LATER);
    }

    private final class Subtree {
        private final int seed;
        private final Random random;
        private final String root;
        private final MergeRules rules;
        private final NavigableMap<String, Value> now = new TreeMap<>();
        private final NavigableMap<String, Value> wanted;

        Subtree(int seed) throws InterruptedException {
            this.seed = seed;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            root = "/seed" + seed;
            rules = new MergeRules((seed & 1) != 0, (seed & 2) != 0, (seed & 4) != 0);
            create(root, false).await();
            change();
            wanted = new TreeMap<>(now);
            wanted.values().removeIf(Value::ephemeral);
        }

        private Reply<?> create(String path, boolean ephemeral) {
            Value value = new Value(data(), acl(), ephemeral);
            now.put(path, value);
            return client.create(
                    path,
                    bytes(value.data()),
                    ephemeral ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT,
                    value.acl());
        }

        private String data() {
            int kind = random.nextInt(4);
            return kind == 0 ? null : "x".repeat(kind - 1);
        }

        private List<Acl> acl() {
            return random.nextBoolean() ? Acl.OPEN : SECOND_ACL;
        }

        private void change() throws InterruptedException {
            List<Reply<?>> replies = new ArrayList<>();
            for (int step = 0; step < STEPS; step++) {
                String path = List.copyOf(now.keySet()).get(random.nextInt(now.size()));
                String child = path + "/" + NAMES.get(random.nextInt(NAMES.size()));
                Value old = now.get(path);
                int action = random.nextInt(8);
                if (action == 0) {
                    now.put(path, new Value(data(), old.acl(), old.ephemeral()));
                    replies.add(client.set(path, bytes(now.get(path).data()), -1));
                } else if (action == 1) {
                    now.put(path, new Value(old.data(), acl(), old.ephemeral()));
                    replies.add(client.setAcl(path, now.get(path).acl(), -1));
                } else if (action <= 3 && !path.equals(root)) {
                    for (String gone : below(now, path).reversed()) {
                        now.remove(gone);
                        replies.add(client.delete(gone, -1));
                    }
                    if (action == 3) {
                        replies.add(create(path, random.nextBoolean()));
                    }
                } else if (!old.ephemeral() && !now.containsKey(child)) {
                    replies.add(create(child, random.nextInt(6) == 0));
                }
            }
            for (Reply<?> reply : replies) {
                reply.await();
            }
        }

        void changeAndMerge(PastTree<SortedTree> past) throws Exception {
            change();
            Merge merge = merge(past);
            Plan plan = new Plan(0);
            merge.plan(plan);
            merge.apply(_ -> {});
            for (Step.Action action : Step.Action.values()) {
                if (plan.count(action) > 0) {
                    planned.add(action);
                }
            }
            assertThat(read()).as("seed %d", seed).isEqualTo(expected());
            Plan again = new Plan(9);
            merge(past).plan(again);
            assertThat(again.writes()).as("seed %d: %s", seed, again.json()).isFalse();
            if (rules.sequences()) {
                checkSequences();
            } else {
                assertThat(plan.count(Step.Action.RAISE_SEQUENCE)).as("seed %d", seed).isZero();
            }
        }

        private Merge merge(PastTree<SortedTree> past) throws Exception {
            if ((seed & 8) == 0) {
                return new Undo(client, List.of(), past, root, rules, _ -> {});
            }
            Path file = home.resolve("export" + seed);
            if (!Files.exists(file)) {
                try (OutputStream out = Files.newOutputStream(file)) {
                    Export.ofPast(past, root, _ -> {}).write(out);
                }
            }
            return new Import(client, List.of(), file, null, rules, _ -> {});
        }

        private Map<String, Value> expected() {
            Map<String, Value> expected = new TreeMap<>(now);
            if (rules.delete()) {
                expected.keySet()
                        .removeIf(path ->
                                !wanted.containsKey(path)
                                        && below(now, path).stream()
                                                .noneMatch(each -> now.get(each).ephemeral()));
            }
            wanted.forEach((path, value) -> {
                if (!isBlocked(path) && (rules.overwrite() || !now.containsKey(path))) {
                    expected.put(path, value);
                }
            });
            return expected;
        }

        /** Whether a running session has an ephemeral at this path or above it. */
        private boolean isBlocked(String path) {
            return now.entrySet().stream()
                    .anyMatch(
                            each -> each.getValue().ephemeral() && Paths.isIn(path, each.getKey()));
        }

        /** A new sequential child must come after each numbered one that the merge wanted. */
        private void checkSequences() throws InterruptedException {
            for (String path : wanted.descendingKeySet()) {
                if (Paths.name(path).startsWith("n0") && !isBlocked(path)) {
                    String next =
                            client.create(
                                            Paths.parent(path) + "/o",
                                            null,
                                            CreateMode.PERSISTENT_SEQUENTIAL,
                                            Acl.OPEN)
                                    .await()
                                    .path();
                    assertThat(Paths.name(next).substring(1))
                            .as("seed %d: %s", seed, path)
                            .isGreaterThan(Paths.name(path).substring(1));
                }
            }
        }

        private Map<String, Value> read() throws InterruptedException {
            Map<String, Value> found = new TreeMap<>();
            LiveNodes nodes = new LiveNodes(client, root, "");
            for (Node node = nodes.next(); node != null; node = nodes.next()) {
                String data = node.data() == null ? null : new String(node.bytes(), UTF_8);
                found.put(node.path(), new Value(data, node.acl(), node.isEphemeral()));
            }
            return found;
        }
    }

    /** The znode and its subtree, parents first. */
    private static List<String> below(Map<String, Value> tree, String root) {
        return tree.keySet().stream().filter(path -> Paths.isIn(path, root)).toList();
    }

    private static byte[] bytes(String data) {
        return data == null ? null : data.getBytes(UTF_8);
    }
}
