package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.cli.UndoServer.Value;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.json.JsonReader;
import zabra.protocol.Acl;
import zabra.protocol.Zxid;

/** How undo tells an accident from ordinary deletes. */
final class UndoChoiceTest extends UndoFixture {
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
        assertThat(run.out()).contains("To take back: 4. Staying: 2.", "accident, which stay: 2.");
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
    void theUndoOfASessionCountsTheDeletesOfOthersUntilTheyAreUndone() throws Exception {
        create(app, "", "/a");
        loop(List.of("/a"));
        String session = "--dry-run --session " + Zxid.toString(app.sessionId());
        assertThat(undo(0, session).out()).contains("Other deletes, which stay", "Staying: 1.");
        undo(0, "");
        assertThat(undo(0, session).out()).contains("Staying: 0. Deletes that need no undo");
    }
}
