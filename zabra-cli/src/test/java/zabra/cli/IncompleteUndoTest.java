package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Zxid;

/** An undo says "Done." and exits with 0 only if everything is back. */
final class IncompleteUndoTest extends UndoFixture {
    /** Creates the root with jobs, and returns their names. */
    private String[] queue(int count, String data) throws InterruptedException {
        create(app, "");
        String[] names = new String[count];
        for (int i = 0; i < count; i++) {
            names[i] =
                    app.create(
                                    root + "/n",
                                    data.getBytes(UTF_8),
                                    CreateMode.PERSISTENT_SEQUENTIAL,
                                    Acl.OPEN)
                            .await()
                            .path()
                            .substring(root.length());
        }
        return names;
    }

    private String incomplete(int count, String options) {
        String out = undo(1, options).out();
        assertThat(out).doesNotContain("Done.").endsWith("not as they were: " + count + ".\n");
        return out;
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "old"})
    void jobsOfAQueueThatHasBegunAgainWaitForTheirNames(String newData) throws Exception {
        root += newData;
        queue(20, "old");
        deleteAll();
        String[] newer = queue(10, newData);
        assertThat(undo(0, "--dry-run").out()).contains("would be incomplete");
        assertThat(incomplete(10, ""))
                .contains("belong to newer znodes: 10")
                .doesNotContain("--overwrite");
        assertThat(undo(1, "--overwrite --json").out())
                .hasLineCount(1)
                .contains("\"notBack\":10,\"error\":\"FAILED\"");
        assertThat(data(newer[0])).isEqualTo(newData);
        delete(app, newer);
        assertThat(undo(0, "").out()).contains("create: 10", "Done.");
        assertThat(data(newer[0])).isEqualTo("old");
        delete(app, newer);
        undo(0, "");
        assertThat(names()).as("no job comes back twice").hasSize(11);
    }

    @Test
    void aNewJobDoesNotGetTheChildrenOfTheOldOne() throws Exception {
        String job = queue(1, "")[0];
        create(app, job + "/input", job + "/more");
        Map<String, UndoServer.Value> before = server.tree(root);
        deleteAll();
        queue(1, "");
        create(app, job + "/input");
        incomplete(3, "");
        delete(app, job + "/input", job);
        undo(0, "");
        assertThat(server.tree(root)).isEqualTo(before);
    }

    @Test
    void onlyOneOfTwoJobsWithTheSameNameComesBack() throws Exception {
        String job = queue(1, "first")[0];
        deleteAll();
        queue(1, "second");
        ZabraClient later = server.connect();
        delete(later, job, "");
        assertThat(incomplete(1, "--accident all")).contains("the later run of deletes");
        assertThat(data(job)).isEqualTo("first");
        delete(app, job);
        undo(0, "--accident " + Zxid.toString(later.sessionId()));
        assertThat(data(job)).isEqualTo("second");
    }

    @Test
    void anEphemeralDoesNotReplaceALastingZnode() throws Exception {
        create(app, "", "/a");
        String moment = Zxid.toString(app.get(root + "/a").await().stat().czxid());
        loop(List.of("/a", ""));
        create(app, "");
        app.create(root + "/a", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        incomplete(1, "--accident all");
        incomplete(1, "--at " + moment);
        app.close();
        undo(0, "--accident all");
        assertThat(data("/a")).isEqualTo("/a");
    }

    @Test
    void aZnodeThatAnotherSessionHasDeletedAgainIsNotBack() throws Exception {
        create(app, "", "/config");
        set(app, "/config", "tuned");
        ZabraClient operator = server.connect();
        delete(operator, "/config");
        create(app, "/config");
        delete(app, "/config");
        incomplete(1, "--accident " + Zxid.toString(operator.sessionId()));
    }

    @Test
    void changesAfterAnUndoDoNotMakeItIncomplete() throws Exception {
        create(app, "", "/config");
        deleteAll();
        undo(0, "");
        set(app, "/config", "newer");
        undo(0, "");
        assertThat(data("/config")).isEqualTo("newer");
    }

    @Test
    void aZnodeThatWasReplacedTwiceIsNotBack() throws Exception {
        create(app, "", "/config");
        set(app, "/config", "tuned");
        String moment = Zxid.toString(app.get(root + "/config").await().stat().mzxid());
        ZabraClient operator = server.connect();
        delete(operator, "/config");
        create(app, "/config");
        delete(app, "/config");
        create(app, "/config");
        String accident = "--accident " + Zxid.toString(operator.sessionId());
        incomplete(1, accident);
        run(0, "undo @/config ~/zoo.cfg --yes --overwrite --at " + moment);
        assertThat(data("/config")).isEqualTo("tuned");
        undo(0, accident);
    }

    @Test
    void aJobWhoseReplacementWasFinishedIsNotBack() throws Exception {
        String job = queue(1, "old")[0];
        ZabraClient script = server.connect();
        delete(script, job, "");
        create(script, "", job);
        delete(app, job);
        incomplete(1, "--session " + Zxid.toString(script.sessionId()));
    }

    @Test
    void anEphemeralOfTheMistakeDoesNotReplaceALastingZnode() throws Exception {
        create(app, "", "/a");
        ZabraClient script = server.connect();
        delete(script, "/a");
        script.create(root + "/a", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        String session = "--session " + Zxid.toString(script.sessionId());
        incomplete(1, session);
        script.close();
        undo(0, session);
        assertThat(data("/a")).isEqualTo("/a");
    }
}
