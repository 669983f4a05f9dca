package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.cli.UndoServer.Value;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.json.JsonReader;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Zxid;
import zabra.tools.history.Accidents;
import zabra.tools.history.Choice;
import zabra.tools.history.DeleteSearch;
import zabra.tools.history.Deletes;
import zabra.tools.history.LogFilter;
import zabra.tools.history.Mistake;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedChanges;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tools.history.Verdict;
import zabra.tools.subtree.MergeRules;
import zabra.tools.subtree.Plan;
import zabra.tools.subtree.TakeBack;

/** How undo chooses what to take back, and what it leaves. Each test has its own subtree. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UndoCommandTest {
    private static final String AS_ANN = " LIVE --auth digest:ann:secret";
    private static final List<Acl> OWNED = List.of(new Acl(Acl.ALL, new Id("auth", "")));

    private Path home;
    private UndoServer server;
    private ZabraClient app;
    private String root;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        server = new UndoServer(home);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void nameTheSubtree(TestInfo test) throws InterruptedException {
        root = "/" + test.getTestMethod().orElseThrow().getName();
        app = server.connect();
    }

    /** Creates znodes below the root. Each has its name as its data. */
    private void create(ZabraClient client, String... names) throws InterruptedException {
        for (String name : names) {
            client.create(root + name, name.getBytes(UTF_8)).await();
        }
    }

    private void delete(ZabraClient client, String... names) throws InterruptedException {
        for (String name : names) {
            client.delete(root + name, -1).await();
        }
    }

    private void set(ZabraClient client, String name, String data) throws InterruptedException {
        client.set(root + name, data.getBytes(UTF_8), -1).await();
    }

    /** Returns the name below the root. */
    private String next(String parent) throws InterruptedException {
        return app.create(root + parent + "/n", null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN)
                .await()
                .path()
                .substring(root.length());
    }

    /** {@code @} is the root. */
    private Run run(int code, String line) {
        return server.run(code, line.replace("@", root));
    }

    private Run undo(int code, String options) {
        return run(code, ("undo @ ~/zoo.cfg --yes " + options).strip());
    }

    private void deleteAll() {
        run(0, "shell --local ~/zoo.cfg deleteall @");
    }

    private List<String> names() throws InterruptedException {
        return server.tree(root).keySet().stream()
                .map(path -> path.substring(root.length()))
                .toList();
    }

    private String data(String name) throws InterruptedException {
        return server.value(root + name).data();
    }

    @Test
    void whatTheSameSessionConsumedEarlierStaysDeleted() throws Exception {
        create(app, "", "/queue");
        delete(app, next("/queue"), next("/queue"));
        create(app, "/config");
        String waiting = next("/queue");
        Map<String, Value> before = server.tree(root);
        delete(app, waiting, "/queue", "/config", "");
        Run run = undo(0, "");
        assertThat(run.out()).contains("as digest:ann deleted 4 znodes at or below " + root);
        assertThat(run.out()).contains("To take back: 4. Staying: 2.", "as listed above: 2.");
        assertThat(run.err()).contains("may belong to the application");
        assertThat(server.tree(root)).isEqualTo(before);
    }

    @Test
    void severalCandidatesAreListedAndOneOrAllAreChosen() throws Exception {
        create(app, "", "/a", "/a/x", "/b", "/b/y");
        Map<String, Value> before = server.tree(root);
        delete(server.connect(), "/a/x", "/a");
        deleteAll();
        Run list = undo(1, "");
        assertThat(list.out()).contains("deleted 2 znodes", "deleted 3 znodes").hasLineCount(4);
        assertThat(undo(1, "--json").out()).startsWith("{\"candidates\":[{").hasLineCount(2);
        assertThat(names()).isEmpty();
        assertThat(undo(1, "--accident 0x1").err()).contains("no run of deletes");
        Run newest = server.runOffered(list.err(), "2. Take back 3 deletes by 1 session");
        assertThat(newest.out()).contains("Other deletes, which stay");
        assertThat(names()).containsExactly("", "/b", "/b/y");
        server.runOffered(newest.out(), "To take back 2 more");
        assertThat(server.tree(root)).isEqualTo(before);
        undo(0, "--accident all");
    }

    /** Deletes each znode in a session of its own. */
    private void loop(List<String> names) throws InterruptedException {
        for (String name : names) {
            try (ZabraClient command = server.connect()) {
                delete(command, name);
            }
        }
    }

    @Test
    void cutListsAddUpAndTheOfferedMomentBringsBackAll() throws Exception {
        List<String> names = List.of("/s", "/t", "/u", "/v", "/w", "/x", "/y", "/z", "");
        create(app, names.reversed().toArray(String[]::new));
        for (int i = 0; i < 7; i++) {
            ZabraClient consumer = server.connect();
            delete(consumer, next(""), next(""));
        }
        Map<String, Value> before = server.tree(root);
        loop(names);
        Run plan = undo(0, "--dry-run" + AS_ANN);
        assertThat(plan.out())
                .contains("and 4 more, by 4 sessions", "and 4 more, by 2 sessions")
                .contains(": 23. To take back: 9. Staying: 14.")
                .doesNotContain("ann:secret", "To take back 14");
        assertThat(undo(0, "--dry-run --verbose").out()).doesNotContain("more, by");
        assertThat(undo(0, "--dry-run --json").out())
                .contains(
                        "\"deletes\":{\"total\":23,\"taken\":9,\"staying\":14,\"unlisted\":4,\"needless\":0}");
        String offered = undo(0, "").out();
        assertThat(server.tree(root)).isEqualTo(before);
        deleteAll();
        server.runOffered(offered, "To bring back all");
        assertThat(server.tree(root)).isEqualTo(before);
    }

    /** Starts a shell command in which {@code $UNDO} is this test's undo. */
    private Process start(String command) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        shell.environment()
                .put(
                        "UNDO",
                        "%s/bin/java -XX:TieredStopAtLevel=1 zabra.cli.Main undo %s %s/zoo.cfg"
                                .formatted(System.getProperty("java.home"), root, home));
        shell.environment().put("SHELL", "/bin/sh");
        return shell.start();
    }

    private static void awaitLine(BufferedReader out, String text) {
        assertThat(out.lines().anyMatch(line -> line.contains(text))).as(text).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onATerminalItAsksEvenWithYes() throws Exception {
        create(app, "");
        loop(List.of(next(""), next(""), ""));
        assertThat(undo(1, "").err()).contains("if none of them was a consumer");
        Process undo = start("exec script -qec '$UNDO --yes' /dev/null");
        try (BufferedReader out = undo.inputReader()) {
            awaitLine(out, "Type the number");
            undo.outputWriter().append("2\n").flush();
            awaitLine(out, "Done.");
            assertThat(undo.waitFor()).isZero();
        } finally {
            undo.destroy();
        }
        assertThat(names()).hasSize(3);
    }

    @Test
    void anInterruptedUndoSaysWhatIsDone() throws Exception {
        create(app, "");
        deleteAll();
        Process undo = start("exec $UNDO");
        try (BufferedReader out = undo.inputReader()) {
            awaitLine(out, "Type yes");
            undo.toHandle().destroy();
            awaitLine(out, "zabra: interrupted. Nothing was changed.");
        } finally {
            undo.destroy();
        }
    }

    @Test
    void anAccidentThatWasUndoneIsNoCandidate() throws Exception {
        create(app, "", "/config");
        deleteAll();
        undo(0, "");
        set(app, "/config", "newer");
        deleteAll();
        assertThat(JsonReader.read(undo(0, "--json").out()))
                .asInstanceOf(MAP)
                .containsKeys("runs", "others", "warnings", "moment", "plan")
                .containsEntry("applied", true);
        assertThat(data("/config")).isEqualTo("newer");
    }

    @Test
    void anAccidentIsNotUndoneByTheDefaultsOfTheApplication() throws Exception {
        create(app, "", "/config");
        set(app, "/config", "tuned");
        deleteAll();
        create(app, "", "/config");
        deleteAll();

        assertThat(undo(1, "").err()).contains("2 runs of deletes");
        undo(0, "--accident all");
        assertThat(data("/config")).isEqualTo("tuned");
    }

    /** Copies the server's files, as a backup or a server that has stopped has them. */
    private String olderFiles() throws IOException {
        Path copy = Files.createDirectories(home.resolve(root.substring(1) + "/version-2"));
        try (Stream<Path> files = Files.list(home.resolve("data/version-2"))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches("(log|snapshot)\\..*")) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
        return "--from " + copy.getParent();
    }

    @Test
    void filesThatEndInsideTheAccidentAreRefused() throws Exception {
        create(app, "", "/a", "/b");
        ZabraClient operator = server.connect();
        delete(operator, "/a");
        String from = olderFiles();
        delete(operator, "/b", "");

        String refusal = undo(1, from).err();
        assertThat(refusal).contains("do not show that " + root + " was deleted");
        assertThat(names()).isEmpty();
        undo(0, from + refusal.replaceFirst("(?s).*( --until 0x\\w+).*", "$1"));
        assertThat(names()).containsExactly("", "/a");
    }

    @Test
    void filesThatEndBeforeAnEarlierUndoGiveAWarning() throws Exception {
        create(app, "");
        String entry = next("");
        deleteAll();
        String from = olderFiles();

        assertThat(undo(0, from).err()).doesNotContain("comes back again");
        delete(app, entry);
        assertThat(undo(0, from + " --dry-run").err()).contains("comes back again");
    }

    @Test
    void anotherEnsembleIsRefused(@TempDir Path elsewhere) throws Exception {
        create(app, "");
        deleteAll();
        app.create(root + "-lasting", null).await();
        create(app, "");
        deleteAll();

        try (UndoServer other = new UndoServer(elsewhere)) {
            assertThat(undo(1, "--server " + other.address()).err()).contains("another ensemble");
            assertThat(other.tree(root)).isEmpty();
        }
        undo(0, "LIVE");
    }

    @Test
    void whatIsConsumedWhileTheUserReadsThePlanStaysDeleted() throws Exception {
        create(app, "");
        String entry = next("");
        deleteAll();

        Scratch room = Scratch.in(home);
        try (Source files = Source.open(home.resolve("data").toString(), null, home);
                SortedChanges changes = new SortedChanges(root, room)) {
            Deletes facts =
                    new DeleteSearch(root, LogFilter.BEGINNING, Moment.END, Choice.NONE)
                            .read(files, room, _ -> {}, _ -> {});
            Mistake mistake = ((Verdict.Sure) Accidents.decide(facts, Choice.NONE)).mistake();
            changes.load(files, mistake.selection().firstZxid(), _ -> {});
            Replay replay = new Replay(false, _ -> {}, _ -> {});
            try (SortedTree tree = files.sortedTreeAt(mistake.before(files), replay, room).tree()) {
                TakeBack slow =
                        new TakeBack(
                                app,
                                new TakeBack.Past(root, mistake, tree, changes, files, false),
                                new MergeRules(false, false, true),
                                _ -> {});
                slow.plan(new Plan(0));
                undo(0, "");
                delete(app, entry);
                slow.apply(_ -> {});
            }
        }

        assertThat(names()).containsExactly("");
    }

    @Test
    void aConsumerIsNoAccidentUnlessTheUserSaysSo() throws Exception {
        create(app, "", "/queue");
        assertThat(undo(1, "").err()).contains("Searched 0x1 ", "no client deleted a znode");
        delete(server.connect(), next("/queue"), next("/queue"), next("/queue"));
        delete(app, next("/queue"));
        delete(app, next("/queue"));
        Run list = undo(1, "");
        assertThat(list.err()).contains("ordinary work").doesNotContain("--accident 0x");
        undo(0, "--accident " + Zxid.toString(app.sessionId()));
        assertThat(names()).hasSize(4);
        String json = undo(1, "--json").out();
        undo(0, "--accident " + json.replaceFirst("(?s).*?zxid\":\"(\\w+).*", "$1"));
        assertThat(names()).hasSize(7);
    }

    @Test
    void aQueueThatIsDeletedFromItsEndIsAnAccident() throws Exception {
        create(app, "");
        List<String> entries = List.of(next(""), next(""), next(""), next(""), next(""));
        delete(server.connect(), entries.reversed().toArray(String[]::new));
        assertThat(undo(0, "").err()).contains("may have gone on deleting");
        assertThat(names()).hasSize(6);
    }

    @Test
    void aPartOfAnAccidentIsCalledAPart() throws Exception {
        create(app, "", "/a", "/a/x", "/b");
        deleteAll();
        assertThat(run(0, "undo @/a ~/zoo.cfg --yes").err())
                .contains("also deleted znodes outside " + root + "/a: 2");
        assertThat(names()).containsExactly("", "/a", "/a/x");
    }

    @Test
    void locksThatAreReleasedElsewhereAreNoPartOfTheAccident() throws Exception {
        create(app, "", "/a", "/a/config", "/b");
        app.create(root + "/b/lock", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        delete(app, "/a/config", "/b/lock");
        assertThat(run(0, "undo @/a ~/zoo.cfg --yes").err()).doesNotContain("higher path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/web1", "/db1"})
    void anEphemeralMakesNoOtherZnodeTemporary(String ephemeral) throws Exception {
        root += ephemeral.substring(1);
        create(app, "", "/config", "/db1");
        try (ZabraClient first = server.connect()) {
            delete(first, "/db1");
        }
        app.create(root + ephemeral, "/db1".getBytes(UTF_8), CreateMode.EPHEMERAL, Acl.OPEN)
                .await();
        try (ZabraClient second = server.connect()) {
            delete(second, "/config");
        }
        assertThat(undo(1, "").out()).contains("Candidates: 2.").doesNotContain("temporary");
    }

    @Test
    void aZnodeThatWasCreatedAgainKeepsItsDataUnlessTold() throws Exception {
        create(app, "", "/queue");
        String entry = next("/queue");
        set(app, "", "old");
        deleteAll();
        create(app, "");
        assertThat(undo(0, "").out()).contains("Znodes that keep other data or another ACL: 1");
        assertThat(data("")).isEmpty();
        delete(app, entry);
        assertThat(undo(0, "--overwrite").out()).contains("leave deleted");
        assertThat(data("")).isEqualTo("old");
        assertThat(names()).containsExactly("", "/queue");
    }

    @Test
    void aSessionIsTakenBackAndLaterChangesOfOthersStay() throws Exception {
        create(app, "", "/data", "/acl", "/gone", "/both", "/replaced", "/between", "/consumed");
        ZabraClient script = server.connect();
        for (String name : List.of("/data", "/both", "/between", "/consumed")) {
            set(script, name, "bad");
        }
        script.setAcl(root + "/acl", OWNED, -1).await();
        delete(script, "/gone", "/replaced");
        script.create(root + "/replaced", null, CreateMode.PERSISTENT, OWNED).await();
        create(script, "/new", "/new/child", "/adopted", "/used", "-outside");
        set(app, "/both", "theirs");
        set(app, "/between", "theirs");
        set(script, "/between", "bad");
        set(app, "/adopted", "theirs");
        set(app, "/acl", "theirs");
        create(app, "/used/theirs", "/theirs");
        delete(app, "/consumed");
        String session = "--session " + Zxid.toString(script.sessionId());

        Run run = undo(0, session);
        assertThat(run.out()).contains("set data 5 times", "deleted 2 znodes", "created 5 znodes");
        assertThat(run.err()).contains("changes outside " + root + ": 1", "still open");
        assertThat(String.join(" ", names()))
                .isEqualTo(
                        " /acl /adopted /between /both /data /gone /replaced /theirs /used"
                                + " /used/theirs");
        for (String name : List.of("/data", "/gone", "/replaced")) {
            assertThat(server.value(root + name)).isEqualTo(new Value(name, Acl.OPEN, false));
        }
        for (String name : List.of("/acl", "/adopted", "/between", "/both")) {
            assertThat(server.value(root + name)).isEqualTo(new Value("theirs", Acl.OPEN, false));
        }
        assertThat(undo(0, session).out()).contains("Nothing was changed");

        undo(0, session + " --overwrite --delete");
        assertThat(String.join(" ", names()))
                .isEqualTo(" /acl /between /both /data /gone /replaced /theirs");
        assertThat(List.of(data("/both"), data("/between"), data("/acl")))
                .containsExactly("/both", "/between", "theirs");
    }

    @Test
    void theUndoOfASessionCountsTheDeletesOfOthersUntilTheyAreUndone() throws Exception {
        create(app, "", "/a");
        loop(List.of("/a"));
        String session = "--dry-run --session " + Zxid.toString(app.sessionId());
        assertThat(undo(0, session).out()).contains("Other deletes, which stay", "Staying: 1.");
        undo(0, "");
        assertThat(undo(0, session).out()).contains("Staying: 0. Of znodes that are back");
    }

    @Test
    void aSequenceNumberIsNotGivenOutTwice() throws Exception {
        create(app, "", "/ids");
        for (int i = 0; i < 20; i++) {
            delete(app, next("/ids"));
        }
        run(0, "export @ --from ~/zoo.cfg -o ~/ids");
        deleteAll();
        Run bounded = undo(0, "--sequences-max 19");
        assertThat(bounded.out()).contains(root + "/ids (the next is 0, and was 20)");
        assertThat(bounded.err()).contains("given out before, below " + root + "/ids.");
        assertThat(undo(0, "").err()).doesNotContain("given out before");
        assertThat(next("/ids")).isEqualTo("/ids/n0000000020");
        run(0, "import ~/ids ~/zoo.cfg --yes --to @/copy");
        assertThat(next("/copy/ids")).isEqualTo("/copy/ids/n0000000020");
    }

    @ParameterizedTest
    @CsvSource({"/anybody, LIVE", "/ann," + AS_ANN})
    void aReadOnlyParentStopsNothing(String name, String login) throws Exception {
        root += name.replace('/', '-');
        create(app, "", "/fixed", "/fixed/a", "/fixed/a/b");
        delete(app, next("/fixed"));
        app.setAcl(root + "/fixed/a", Acl.READABLE, -1).await();
        app.setAcl(root + "/fixed", Acl.READABLE, -1).await();
        Map<String, Value> before = server.tree(root);
        deleteAll();
        assertThat(undo(0, login).out()).contains("read-only ACL after the children: 2");
        assertThat(server.tree(root)).isEqualTo(before);
    }

    /** The test creates the root as a run does that is interrupted after its first multi. */
    @Test
    void aSecondRunSetsTheReadOnlyAcl() throws Exception {
        create(app, "", "/a", "/a/x", "/z");
        app.setAcl(root + "/a", Acl.READABLE, -1).await();
        app.setAcl(root, Acl.READABLE, -1).await();
        Map<String, Value> before = server.tree(root);
        run(0, "export @ --from ~/zoo.cfg -o ~/fixed");
        deleteAll();
        List<Acl> open =
                List.of(
                        Acl.READABLE.getFirst(),
                        new Acl(Acl.CREATE | Acl.DELETE | Acl.ADMIN, new Id("auth", "")));
        for (String second : List.of("undo @ ~/zoo.cfg", "import ~/fixed")) {
            app.create(root, new byte[0], CreateMode.PERSISTENT, open).await();
            run(0, second + " --yes" + AS_ANN);
            assertThat(server.tree(root)).isEqualTo(before);
            deleteAll();
        }
    }

    @Test
    void theQuotaOfASubtreeOutlivesTheAccident() throws Exception {
        create(app, "", "/a", "/b");
        run(0, "shell LIVE setquota -n 10 @");
        String before = run(0, "shell LIVE listquota @").out();
        deleteAll();
        undo(0, "");
        assertThat(run(0, "shell LIVE listquota @").out()).isEqualTo(before).contains("count=3");
    }

    @Test
    void aFullQuotaDoesNotStopWhatFitsIntoIt() throws Exception {
        create(app, "", "/gone");
        delete(app, "/gone");
        create(app, "/a", "/b");
        run(0, "shell LIVE setquota -N 3 @");
        run(0, "export @ --from ~/zoo.cfg -o ~/full");
        deleteAll();

        run(0, "import ~/full LIVE --yes --no-sequences");
        assertThat(run(0, "import ~/full LIVE --yes").err()).contains("a quota forbids");
        assertThat(names()).containsExactly("", "/a", "/b");
    }

    @Test
    void aRelativeDataDirIsFoundBesideTheConfiguration() throws Exception {
        Files.writeString(home.resolve("relative.cfg"), "dataDir=data");
        create(app, "");
        deleteAll();
        run(0, "undo @ ~/relative.cfg --yes");
        assertThat(names()).containsExactly("");
    }

    @Test
    void logSumsUpRuns() throws Exception {
        create(app, "");
        for (int i = 0; i < 11; i++) {
            next("");
        }
        deleteAll();
        Run plain = run(0, "log ~/zoo.cfg --path @ --kind delete --since 1d");
        assertThat(plain.out()).hasLineCount(12);
        assertThat(plain.err())
                .contains("warning: the files begin at 0x1 ", "deleted 12 znodes at or below")
                .endsWith("Changes found: 12.\n");
        String zxid = plain.out().split(" ", -1)[1];
        assertThat(run(0, "log ~/zoo.cfg --path @ --summary").out().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("as digest:ann created 12 znodes"),
                        line -> assertThat(line).contains(zxid + " session", "deleted 12 znodes"));
        Run json = run(0, "log ~/zoo.cfg --path @ --summary --json --since " + zxid);
        assertThat(json.out()).startsWith("{\"kind\":\"delete\",\"count\":12,").hasLineCount(1);
        assertThat(json.err()).doesNotContain("the files begin");
    }

    @ParameterizedTest
    @CsvSource({
        "2, undo @, Give the server's zoo.cfg",
        "2, undo @ --from ~/zoo.cfg, Give the server's zoo.cfg",
        "2, undo @ ~/zoo.cfg --at 1m --session 1, --at puts a whole moment back",
        "2, undo @ ~/zoo.cfg --accident all --session 1, either --accident or --session",
        "2, undo @ ~/zoo.cfg --accident 2, takes zxids",
        "2, undo @ ~/zoo.cfg --delete, --delete needs",
        "2, log ~/zoo.cfg --follow --summary, either --follow or --summary",
        "1, undo @ ~/zoo.cfg --session 1, session 0x1 changed nothing",
        "1, undo @ ~, 'If the server is ZooKeeper, or is stopped, add --server'"
    })
    void wrongUsageSaysWhatToDo(int code, String line, String advice) {
        assertThat(run(code, line).err()).contains(advice);
    }
}
