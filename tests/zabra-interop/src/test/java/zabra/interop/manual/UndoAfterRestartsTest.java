package zabra.interop.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.interop.server.ServerKind;

/** Each server that misses a write receives the leader's state, so its log gets a gap. */
final class UndoAfterRestartsTest extends ThreeServers {
    private static final List<String> CHILDREN = List.of("a", "b", "c");

    private interface Work {
        void run(ZabraClient client) throws Exception;
    }

    @BeforeEach
    void sendStates() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            configure(sid, line(1) + line(2) + line(3) + "forceSnapshotSync=true\n");
        }
    }

    private void on(int sid, Work work) throws Exception {
        try (ZabraClient client = client(sid)) {
            client.sync("/").await();
            work.run(client);
        }
    }

    private void fill() throws Exception {
        startAndAwaitAll();
        on(
                1,
                client -> {
                    client.create("/other", new byte[0]).await();
                    client.create("/app", new byte[0]).await();
                    client.create("/app/config", "good".getBytes(UTF_8)).await();
                    client.create("/app/tree", new byte[0]).await();
                    for (String name : CHILDREN) {
                        client.create("/app/tree/" + name, name.getBytes(UTF_8)).await();
                    }
                });
    }

    private static void deleteTree(ZabraClient client) throws Exception {
        for (String name : CHILDREN) {
            client.delete("/app/tree/" + name, -1).await();
        }
        client.delete("/app/tree", -1).await();
    }

    private void withoutServer(int sid, Work work) throws Exception {
        on(sid, _ -> {});
        stop(sid);
        on(sid % 3 + 1, work);
        start(sid);
        on(sid, _ -> {});
    }

    private void restartAllUnderWrites() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            withoutServer(sid, client -> client.set("/other", new byte[1], -1).await());
        }
    }

    private void assertTreeIsBack(int sid) throws Exception {
        on(
                sid,
                client -> {
                    for (String name : CHILDREN) {
                        assertThat(client.get("/app/tree/" + name).await().data())
                                .isEqualTo(name.getBytes(UTF_8));
                    }
                });
    }

    private String failing(int sid, String command) throws Exception {
        return shell.type(place(sid), command + " && exit 1 || true");
    }

    @Test
    void aDeleteIsTakenBackAfterEachServerHasReceivedAState() throws Exception {
        fill();
        on(1, UndoAfterRestartsTest::deleteTree);
        restartAllUnderWrites();

        assertThat(onEach("zabra status zoo.cfg || true", 1)).contains("An undo reaches back");
        assertThat(onEach("zabra verify zoo.cfg", 1)).contains("is good");
        assertThat(onEach("zabra undo /app zoo.cfg --yes", 2))
                .contains("has a gap after", "create: 4", "Done.");
        assertTreeIsBack(3);
    }

    @Test
    void aChangeInTheGapStays() throws Exception {
        fill();
        on(1, UndoAfterRestartsTest::deleteTree);
        withoutServer(1, client -> client.set("/app/config", new byte[1], -1).await());

        assertThat(onEach("zabra undo /app zoo.cfg --yes", 1))
                .contains("The changes there count as those of other sessions", "Done.");
        assertTreeIsBack(1);
        on(1, client -> assertThat(client.get("/app/config").await().data()).hasSize(1));
    }

    @Test
    void anAccidentInTheGapLeadsToAServerThatHasIt() throws Exception {
        fill();
        withoutServer(1, UndoAfterRestartsTest::deleteTree);

        assertThat(failing(1, "zabra undo /app zoo.cfg --yes"))
                .contains("has a gap after", "Server 2 has the log", "Server 3 has the log")
                .doesNotContain("Server 1 has");
        assertThat(onEach("zabra undo /app zoo.cfg --yes", 2)).contains("Done.");
        assertTreeIsBack(1);
    }

    @Test
    void anAccidentThatGoesOnInTheGapIsNotCalledDone() throws Exception {
        fill();
        on(1, UndoAfterRestartsTest::deleteTree);
        withoutServer(1, client -> client.delete("/app/config", -1).await());

        String refusal = failing(1, "zabra undo /app zoo.cfg --yes");
        assertThat(refusal).contains("Somebody has deleted /app/config there", "Server 2 has");
        String until = refusal.replaceFirst("(?s).*(--until 0x\\p{XDigit}+).*", "$1");
        assertThat(onEach("zabra undo /app zoo.cfg --yes " + until, 1)).contains("create: 4");
        assertTreeIsBack(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAccidentThatEndsAfterTheGapIsNotCalledDone(boolean beginsBefore) throws Exception {
        fill();
        if (beginsBefore) {
            on(1, client -> client.delete("/app/tree/a", -1).await());
        }
        withoutServer(1, client -> client.delete("/app/tree/b", -1).await());
        long[] last = new long[1];
        on(
                1,
                client -> {
                    for (String name : client.children("/app/tree").await().names()) {
                        client.delete("/app/tree/" + name, -1).await();
                    }
                    client.delete("/app/tree", -1).await();
                    last[0] = client.get("/app").await().stat().pzxid();
                });
        // The console prints this form.
        String undo = "zabra undo /app/tree zoo.cfg --yes --until 0x" + Long.toHexString(last[0]);

        String refusal = failing(1, undo);
        assertThat(refusal).contains("Somebody has deleted /app/tree/b there", "Server 2 has");
        String since = refusal.replaceFirst("(?s).*(--since 0x\\p{XDigit}+).*", "$1");
        assertThat(onEach(undo + " " + since, 1)).contains("create: 3", "Done.");
    }

    /** The sample is the directory of server 1 before the undo of the first test. */
    @Test
    void aStoredSeriesIsReadAndDoesNotDisturbZooKeeper() throws Exception {
        Path sample = Path.of(getClass().getResource("older-series").toURI());
        shell.type(home, "for n in 1 2; do cp -R '" + sample + "'/. $n/data; done");
        assertThat(onEach("zabra log zoo.cfg --history /app/tree/b", 1)).contains("- b");

        spawn(1, ServerKind.REFERENCE);
        spawn(2, ServerKind.REFERENCE);
        on(1, client -> assertThat(client.children("/app").await().names()).contains("config"));
        assertThat(onEach("zabra undo /app zoo.cfg --yes --server " + address(1), 1))
                .contains("Done.");
        assertTreeIsBack(2);
    }
}
