package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Zxid;
import zabra.server.ZabraServer;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tools.subtree.Import;
import zabra.tools.subtree.Merge;
import zabra.tools.subtree.MergeRules;
import zabra.tools.subtree.Plan;
import zabra.tools.subtree.Undo;

/** Log, diff, undo, export, import and restore, on a single server. */
@Tag("slow")
final class RecoveryCommandsTest {
    private static final String AUTH = " --auth digest:ann:secret";
    private static final byte[] BINARY = {0, -1, '\n', -128};

    @TempDir Path home;
    private ZabraServer server;
    private ZabraClient client;
    private String good;

    @BeforeEach
    void aSubtreeWithEveryKindOfZnode() throws Exception {
        start();
        client.create("/app", "é\n\"".getBytes(UTF_8)).await();
        client.create("/app/binary", BINARY).await();
        client.create("/app/queue", null).await();
        client.create("/app/queue-empty", new byte[0]).await();
        client.create(
                        "/app/secret",
                        BINARY,
                        CreateMode.PERSISTENT,
                        List.of(new Acl(Acl.ALL, new Id("auth", "")), new Acl(Acl.READ, Id.ANYONE)))
                .await();
        create("/app/ttl", CreateMode.withTtl(Duration.ofDays(1)));
        create("/app/locks", CreateMode.CONTAINER);
        for (int i = 0; i < 5; i++) {
            client.delete(create("/app/queue/n", CreateMode.PERSISTENT_SEQUENTIAL), -1).await();
        }
        create("/app/queue/n", CreateMode.PERSISTENT_SEQUENTIAL);
        good =
                Zxid.toString(
                        client.get(create("/app/locks/owner", CreateMode.EPHEMERAL))
                                .await()
                                .stat()
                                .czxid());
    }

    private void start() throws Exception {
        server =
                TestServer.start(
                        home.resolve("data"),
                        "zookeeper.extendedTypesEnabled=true",
                        "admin.enableServer=false",
                        "preAllocSize=64",
                        "forceSync=no");
        client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect();
        client.addAuth("digest", "ann:secret".getBytes(UTF_8)).await();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private String create(String path, CreateMode mode) throws InterruptedException {
        return client.create(path, null, mode, Acl.OPEN).await().path();
    }

    /** {@code ~} is the test's directory, and {@code LIVE} names the server. */
    private Run run(int code, String line) {
        Run run =
                Run.of(
                        Arrays.stream(line.split(" ", -1))
                                .map(word ->
                                        word.replace(
                                                        "LIVE",
                                                        "--server=127.0.0.1:" + server.clientPort())
                                                .replace("~", home.toString()))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    private String undo(String arguments) {
        return run(0, "undo --from ~/data --yes LIVE --at " + good + AUTH + " " + arguments).out();
    }

    private List<String> diff() {
        return run(0, "diff /app --from ~/data --since " + good).out().lines().toList();
    }

    private void deleteAll() {
        run(0, "shell LIVE deleteall /app");
    }

    @Test
    void logFindsChangesInsideMultisAndClosedSessionsAndSaysWho() throws Exception {
        client.multi(
                        List.of(
                                new Operation.Delete("/app/queue-empty", -1),
                                new Operation.Delete("/app/binary", -1)))
                .await();
        long session = client.sessionId();
        stop();
        assertThat(run(0, "log ~/data --path /app/binary --kind delete").out())
                .hasLineCount(1)
                .contains("delete /app/binary by session", "from 127.0.0.1:")
                .endsWith("as digest:ann\n");
        assertThat(run(0, "log ~/data/version-2/log.1 --path /app/locks --kind delete").out())
                .contains("/app/locks/owner (its session ended)");
        assertThat(run(0, "log ~/data --path /app/queue --since " + good).out()).isEmpty();
        assertThat(run(0, "log ~/data --session " + (session + 1)).out()).isEmpty();
        assertThat(run(0, "log ~/data --json --zxid " + good + " --session " + session).out())
                .hasLineCount(1)
                .contains("\"path\":\"/app/locks/owner\"");
    }

    @Test
    void undoBringsBackEverythingButEphemerals() throws Exception {
        deleteAll();
        assertThat(undo("/app --dry-run"))
                .contains("create: 8", "skip an ephemeral: 1", "cannot restore zxids");
        assertThat(diff()).hasSize(9);
        undo("/app");
        assertThat(diff()).containsExactly("- /app/locks/owner");
        assertThat(undo("/app --json")).hasLineCount(1).contains("\"applied\":false");
        assertThat(create("/app/queue/n", CreateMode.PERSISTENT_SEQUENTIAL))
                .endsWith("n0000000006");
    }

    @Test
    void undoOfOneChildBringsBackItsAncestors() throws Exception {
        deleteAll();
        undo("/app/queue/n0000000005");
        assertThat(client.countBelow("/app").await()).isEqualTo(2);
        assertThat(create("/app/queue/n", CreateMode.PERSISTENT_SEQUENTIAL))
                .endsWith("n0000000006");
    }

    @Test
    void undoKeepsLaterChangesUnlessTold() throws Exception {
        client.set("/app/queue", new byte[0], -1).await();
        client.setAcl("/app/secret", Acl.OPEN, -1).await();
        for (String path : List.of("/app/new", "/app/new/child", "/app/used")) {
            create(path, CreateMode.PERSISTENT);
        }
        create("/app/used/lock", CreateMode.EPHEMERAL);
        assertThat(run(1, "undo /app --from ~/data --yes LIVE --at " + good + AUTH).out())
                .contains("not as they were: 2.");
        assertThat(diff())
                .hasSize(6)
                .contains("~ /app/queue: data null -> ''", "~ /app/secret: ACL");
        undo("/app --overwrite");
        assertThat(diff()).hasSize(4).allMatch(line -> line.startsWith("+"));
        undo("/app --delete");
        assertThat(diff()).containsExactly("+ /app/used", "+ /app/used/lock");
    }

    @Test
    void aChangeAfterThePlanIsNotOverwritten() throws Exception {
        run(0, "export /app --from ~/data -o ~/export");
        MergeRules rules = new MergeRules(true, true, true);
        try (Source source = Source.open(home.resolve("data").toString(), null, home)) {
            PastTree<SortedTree> past =
                    source.sortedTreeAt(
                            Moment.END, new Replay(false, _ -> {}, _ -> {}), Scratch.in(home));
            for (Merge merge :
                    List.of(
                            new Undo(client, List.of(), past, "/app", rules, _ -> {}),
                            new Import(
                                    client,
                                    List.of(),
                                    home.resolve("export"),
                                    null,
                                    rules,
                                    _ -> {}))) {
                merge.plan(new Plan(1));
                client.set("/app", BINARY, -1).await();
                assertThatThrownBy(() -> merge.apply(_ -> {}))
                        .hasMessageContaining("changed since the plan");
                assertThat(client.get("/app").await().data()).isEqualTo(BINARY);
            }
        }
    }

    @Test
    void aZnodeThatIsDeletedAfterThePlanDoesNotComeBack() throws Exception {
        run(0, "export /app --from ~/data -o ~/export");
        MergeRules rules = new MergeRules(false, false, true);
        Merge merge = new Import(client, List.of(), home.resolve("export"), null, rules, _ -> {});
        merge.plan(new Plan(1));
        client.delete("/app/binary", -1).await();
        assertThatThrownBy(() -> merge.apply(_ -> {}))
                .hasMessageContaining("/app/binary has changed");
        assertThat(client.exists("/app/binary").await()).isEmpty();
    }

    @Test
    void anExportOfFilesKeepsKindsAndALiveOneSaysThatItCannot() throws Exception {
        run(0, "export /app --from ~/data -o ~/past");
        assertThat(run(0, "export /app LIVE -o ~/live" + AUTH).err())
                .contains("is of one instant", "appear as persistent");
        deleteAll();
        run(0, "import ~/past LIVE --yes");
        assertThat(diff()).containsExactly("- /app/locks/owner");
        deleteAll();
        run(0, "import ~/live LIVE --yes");
        assertThat(diff())
                .containsExactly("~ /app/locks: kind", "- /app/locks/owner", "~ /app/ttl: kind");
        run(0, "import ~/live LIVE --yes --to /copy");
        assertThat(client.get("/copy/binary").await().data()).isEqualTo(BINARY);
    }

    @Test
    void aHiddenAclIsNotExported() {
        assertThat(run(1, "export /app LIVE -o ~/live").err())
                .contains("hides the ACL of /app/secret");
        assertThat(home.resolve("live")).doesNotExist();
    }

    @Test
    void aCutOrDamagedExportChangesNothing() throws Exception {
        run(0, "export /app --from ~/data -o ~/export");
        String text = Files.readString(home.resolve("export"));
        for (String bad :
                List.of(
                        "",
                        text.substring(0, 700),
                        text.substring(0, text.indexOf("{\"end")),
                        text.replace("binary", "binarx"),
                        text.replaceFirst("\"version\":1", "\"version\":2"),
                        text + text)) {
            Files.writeString(home.resolve("bad"), bad);
            run(1, "import ~/bad LIVE --yes --to /copy");
        }
        assertThat(client.exists("/copy").await()).isEmpty();
    }

    @Test
    void anExportResumesAndNoticesChanges() throws Exception {
        run(0, "export / LIVE -o ~/whole" + AUTH);
        byte[] whole = Files.readAllBytes(home.resolve("whole"));
        for (int cut = whole.length; cut > 100; cut -= 173) {
            Files.write(home.resolve(cut + ".partial"), Arrays.copyOf(whole, cut));
            run(0, "export / LIVE --resume -o ~/" + cut + AUTH);
            assertThat(home.resolve("" + cut)).hasBinaryContent(whole);
        }
        Files.write(home.resolve("late.partial"), Arrays.copyOf(whole, 1000));
        client.set("/app", null, -1).await();
        run(1, "export /app LIVE --resume -o ~/late" + AUTH);
        assertThat(run(0, "export / LIVE --resume -o ~/late" + AUTH).err())
                .contains("NOT of one instant");
    }

    @Test
    void aLiveExportOfALargeRandomTreeEqualsThatOfItsFiles() throws Exception {
        Random random = new Random(1);
        List<String> paths = new ArrayList<>(List.of(create("/big", CreateMode.PERSISTENT)));
        List<Operation> creates = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            paths.add(
                    paths.get(random.nextBoolean() ? 0 : random.nextInt(paths.size()))
                            + "/"
                            + Integer.toString(i, 3).replace('2', '-'));
            creates.add(
                    new Operation.Create(paths.getLast(), null, CreateMode.PERSISTENT, Acl.OPEN));
        }
        client.multi(creates).await();
        run(0, "export /big LIVE -o ~/live");
        run(0, "export /big --from ~/data -o ~/past");
        assertThat(Files.readAllLines(home.resolve("live")).subList(1, 5002))
                .isEqualTo(Files.readAllLines(home.resolve("past")).subList(1, 5002));
        run(0, "import ~/live LIVE --yes --to /copy");
        assertThat(client.countBelow("/copy").await()).isEqualTo(5000);
    }

    @Test
    void restoreSavesTheOldFilesAndNeverUsesAnEpochTwice() throws Exception {
        deleteAll();
        String restore = "restore ~/data --from ~/data --until " + good;
        assertThat(run(1, restore + " --replace").err()).contains("Stop it first");
        assertThat(run(0, restore + " --plan").err()).doesNotContain("Stop it first");
        stop();
        assertThat(run(1, restore).err()).contains("--replace");
        run(0, restore + " --replace --dry-run");
        assertThat(home.resolve("data/saved-1")).doesNotExist();
        run(0, restore + " --replace");
        start();
        assertThat(client.countBelow("/app").await()).isEqualTo(7);
        assertThat(Zxid.epoch(client.set("/app", null, -1).await().mzxid())).isEqualTo(2000);
        stop();
        String back = "restore ~/data --replace --from ~/data/saved-1";
        assertThat(run(1, back).err()).contains("--epoch 4000");
        run(0, back + " --epoch 4000");
        start();
        assertThat(client.exists("/app").await()).isEmpty();
    }

    @Test
    void aStoreInsideTheDataDirIsRefused() {
        assertThat(run(1, "backup ~/data LIVE --once --to ~/data").err())
                .contains("Use other storage");
    }
}
