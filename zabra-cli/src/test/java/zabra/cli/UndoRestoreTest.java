package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.cli.UndoServer.Value;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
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

/** How undo restores data, ACLs, sequence numbers and quotas, and keeps later changes. */
final class UndoRestoreTest extends UndoFixture {
    private static final List<Acl> OWNED = List.of(new Acl(Acl.ALL, new Id("auth", "")));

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
                                List.of(),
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
    void aZnodeThatWasCreatedAgainKeepsItsDataUnlessTold() throws Exception {
        create(app, "", "/queue");
        String entry = next("/queue");
        set(app, "", "old");
        deleteAll();
        create(app, "");
        assertThat(undo(1, "").out()).contains("Znodes that keep other data or another ACL: 1");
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

        Run run = undo(1, session);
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
        assertThat(undo(1, session).out()).contains("Nothing was changed");

        undo(0, session + " --overwrite --delete");
        assertThat(String.join(" ", names()))
                .isEqualTo(" /acl /between /both /data /gone /replaced /theirs");
        assertThat(List.of(data("/both"), data("/between"), data("/acl")))
                .containsExactly("/both", "/between", "theirs");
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
    void aDryRunWithoutTheRightShowsThePlanAndTheRefusal() throws Exception {
        create(app, "", "/a");
        run(0, "export @ --from ~/zoo.cfg -o ~/refused");
        delete(app, "/a");
        app.setAcl(root, Acl.READABLE, -1).await();
        for (String command : List.of("import ~/refused", "undo @ ~/zoo.cfg")) {
            Run text = run(1, command + " LIVE --dry-run");
            assertThat(text.out()).contains("create: 1\n    " + root + "/a\n");
            assertThat(text.err()).contains("would refuse " + root + "/a: an ACL forbids");
            assertThat(run(1, command + " LIVE --dry-run --json").out())
                    .hasLineCount(1)
                    .contains("\"error\":\"NOAUTH\"", "\"plan\":{\"create\":{\"count\":1");
        }
    }
}
