package zabra.interop.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.CreateMode;
import zabra.client.Created;
import zabra.client.Reply;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.Digests;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.network.http.HttpClient;
import zabra.protocol.Acl;
import zabra.protocol.Zxid;

/** Types the commands of undo.md, recovery.md and backup.md. */
final class RecoveryPageTest extends ThreeServers {
    private static final String SUPER_USER =
            "DigestAuthenticationProvider.superDigest=super:"
                    + Digests.of(ServerOptions.SUPER_AUTH)
                    + "\n";

    private String variables = "";
    private boolean zooKeeper;

    private void run(int... sids) throws Exception {
        for (int sid : sids) {
            if (zooKeeper) {
                spawn(sid, ServerKind.REFERENCE);
            } else {
                start(sid);
            }
        }
        for (int sid : sids) {
            names(sid);
        }
    }

    private void begin() throws Exception {
        run(1, 2, 3);
        try (ZabraClient client = client(1)) {
            client.create("/app", null).await();
            set(
                    "MOMENT",
                    Zxid.toString(
                            client.create("/app/config", "good".getBytes(UTF_8))
                                    .await()
                                    .stat()
                                    .czxid()));
        }
        set("SERVER", address(1));
        set("OTHER_SERVER", address(2));
    }

    private void set(String name, Object value) {
        variables += name + "='" + value + "'\n";
    }

    private String type(int sid, String label) throws Exception {
        return type("recovery.md", sid, label);
    }

    private String type(String page, int sid, String label) throws Exception {
        return shell.type(
                place(sid), variables + "exec <<<yes\n" + Shell.commands(page).get(label));
    }

    /**
     * Compares an output with the page, which shows that of Zabra's servers. Returns the output.
     */
    private String shown(String page, String label, String output) throws IOException {
        if (!zooKeeper) {
            ShownOutput.of(page, label)
                    .varying(
                            "\\S+(?=/version-2|/saved-1)",
                            "(?<=--epoch |--tree )\\w+",
                            "(?m)^/\\S+(?= is )",
                            "\\d+ transactions?",
                            "(?<=of the last )[\\w ]+",
                            "(?<=last complete ).*(?= ago)")
                    .check(output);
        }
        return output;
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1);
    }

    private List<String> names(int sid) throws InterruptedException {
        try (ZabraClient client = client(sid)) {
            return client.children("/").await().names();
        }
    }

    @Test
    void undoesAndCopies() throws Exception {
        undoAndCopy();
    }

    /** Types a block that ends with zabra undo. ZooKeeper has no local access. */
    private String undo(String label) throws Exception {
        String block = Shell.commands("undo.md").get(label).stripTrailing();
        return shell.type(
                place(1),
                variables + "exec <<<yes\n" + block + (zooKeeper ? " --server $SERVER" : ""));
    }

    private static List<String> fillQueue(ZabraClient client) throws InterruptedException {
        client.create("/app/queue", null).await();
        List<Reply<Created>> replies = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            replies.add(
                    client.create(
                            "/app/queue/job-", null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN));
        }
        List<String> jobs = new ArrayList<>();
        for (Reply<Created> reply : replies) {
            jobs.add(reply.await().path());
        }
        return jobs;
    }

    private void undoAndCopy() throws Exception {
        begin();
        try (ZabraClient client = client(1);
                ZabraClient consumer = client(1)) {
            List<String> jobs = fillQueue(client);
            jobs.subList(0, 120).stream()
                    .map(job -> consumer.delete(job, -1))
                    .toList()
                    .getLast()
                    .await();
            try (ZabraClient careless = client(1)) {
                careless.deleteAll("/app").await();
            }
            String refused = variables + "! " + Shell.commands("undo.md").get("undo");
            assertThat(shell.type(place(1), refused))
                    .contains(zooKeeper ? "ZooKeeper, or is stopped, add" : "nothing was changed");
            assertThat(client.exists("/app").await()).isEmpty();
            assertThat(shown("undo.md", "undo", undo("undo"))).contains("deleted 83 znodes");
            assertThat(client.children("/app/queue").await().names()).hasSize(80);
            try (ZabraClient script = client(1)) {
                script.set("/app/config", "bad".getBytes(UTF_8), -1).await();
            }
            String history = shown("undo.md", "history", type("undo.md", 1, "history"));
            set("SESSION", find("set /app/config .* by session (\\w+)", history));
            assertThat(type("undo.md", 1, "find")).contains("set data");
            shown("undo.md", "session", undo("session"));
            client.set("/app/config", "worse".getBytes(UTF_8), 2).await();
            assertThat(undo("change")).contains("- good", "+ worse");
            client.set("/app/config", "worst".getBytes(UTF_8), -1).await();
            set("ZXID", find("(\\w+) set /app/config .* by session", history));
            assertThat(undo("alone")).contains("- worst", "+ good");
            type("undo.md", 1, "copy");
            client.sync("/").await();
            assertThat(client.get("/copy/config").await().data()).asString(UTF_8).isEqualTo("good");
        }
    }

    @Test
    void restoresAMomentAndExpiresRunningClients() throws Exception {
        restoreAMoment();
    }

    @Test
    @Tag("soak")
    void goesBackAndExpiresRunningClients() throws Exception {
        goBack();
    }

    private void goBack() throws Exception {
        String back = restoreAMoment();
        try (ZabraClient old = client(1)) {
            old.create("/restored", null).await();
            assertThat(printed("--back", shown("recovery.md", "back", type(2, "back"))))
                    .isEqualTo(back);
            stopAll();
            onEach(back, 1, 2, 3);
            run(1, 2, 3);
            Await.until(
                    "the session has expired", TIMEOUT, () -> old.state() == SessionState.EXPIRED);
        }
        for (int sid = 1; sid <= 3; sid++) {
            assertThat(names(sid)).containsExactlyInAnyOrder("zookeeper", "app", "later");
        }
    }

    /** Returns the command that goes back. */
    private String restoreAMoment() throws Exception {
        begin();
        String back;
        try (ZabraClient old = client(1)) {
            old.create("/later", null).await();
            String command = printed("--tree", shown("recovery.md", "moment", type(1, "moment")));
            stopAll();
            back = printed("--back", shown("recovery.md", "restored", onEach(command, 1, 2, 3)));
            run(1, 2, 3);
            Await.until(
                    "the session has expired", TIMEOUT, () -> old.state() == SessionState.EXPIRED);
        }
        for (int sid = 1; sid <= 3; sid++) {
            assertThat(names(sid)).containsExactlyInAnyOrder("zookeeper", "app");
        }
        shown("recovery.md", "compare", type(1, "compare"));
        return back;
    }

    @Test
    void rescuesASurvivorThatKeepsItsDataAndGrowsAgain() throws Exception {
        rescueAndGrow();
    }

    private void rescueAndGrow() throws Exception {
        // ZooKeeper has no local access.
        String login = zooKeeper ? SUPER_USER + "4lw.commands.whitelist=*\n" : "";
        configure(1, login + line(1) + line(2) + line(3));
        begin();
        stopAll();
        run(2, 3);
        create(2, "/lost");
        assertThat(shell.type(place(1), "! zabra rescue zoo.cfg --yes"))
                .contains("server 2 still runs");
        stopAll();
        String rescued = shown("recovery.md", "rescue", type(1, "rescue"));
        assertThat(rescued).contains("is lost", "saved-1");
        // The old members return first, and elect their own leader.
        run(2, 3);
        run(1);
        create(1, "/after");
        stopAll();
        loseDisk(2);
        configure(2, login + line(1) + line(2));
        run(1, 2);
        String remote = "-s " + address(1) + " --auth digest:" + ServerOptions.SUPER_AUTH;
        String add = printed("add '2=", rescued);
        onEach(zooKeeper ? add.replace("zoo.cfg", remote) : add, 1);
        assertThat(names(2)).containsExactlyInAnyOrder("zookeeper", "app", "after");
    }

    @Test
    void restoresLostDisksFromAContinuousBackup() throws Exception {
        restoreLostDisks();
    }

    private void restoreLostDisks() throws Exception {
        begin();
        int port = OwnPorts.next();
        set("STORE", Files.createDirectory(home.resolve("store")));
        set("PORT", port);
        spawn(
                1,
                List.of(
                        "bash",
                        "-c",
                        variables + "exec " + Shell.commands("backup.md").get("backup")));
        Await.until(
                "the first backup",
                TIMEOUT,
                () ->
                        HttpClient.plain()
                                .get("127.0.0.1", port, "/metrics")
                                .orElseThrow()
                                .text()
                                .matches("(?s).*\nbackup_age_seconds \\d.*"));
        shown("backup.md", "archive", type("backup.md", 1, "archive"));
        assertThat(shown("backup.md", "verify", type("backup.md", 1, "verify")))
                .contains("is good");
        stopAll();
        for (int sid = 1; sid <= 3; sid++) {
            loseDisk(sid);
        }
        onEach(printed("--tree", type(2, "store")), 1, 2, 3);
        run(1, 2, 3);
        assertThat(names(3)).containsExactlyInAnyOrder("zookeeper", "app");
    }

    @Test
    @Tag("soak")
    void restoresASnapshotOfTheAdminServer() throws Exception {
        int port = OwnPorts.next();
        configure(1, SUPER_USER + line(1) + line(2) + line(3));
        Path config = place(1).resolve("zoo.cfg");
        Files.writeString(
                config,
                Files.readString(config)
                        .replace(
                                "admin.enableServer=false",
                                "admin.serverAddress=127.0.0.1\nadmin.serverPort=" + port));
        begin();
        URLConnection request =
                URI.create("http://127.0.0.1:" + port + "/commands/snapshot")
                        .toURL()
                        .openConnection();
        request.setRequestProperty("Authorization", "digest " + ServerOptions.SUPER_AUTH);
        try (InputStream in = request.getInputStream()) {
            Files.copy(in, home.resolve("snapshot"));
        }
        create(1, "/later");
        stopAll();
        shell.type(place(1), "! head -c 300 ../snapshot | zabra restore --replace zoo.cfg");
        assertThat(place(1).resolve("data/saved-1")).doesNotExist();
        for (int sid = 1; sid <= 2; sid++) {
            shell.type(place(sid), "zabra restore --replace zoo.cfg < ../snapshot");
        }
        run(1, 2);
        assertThat(names(2)).containsExactlyInAnyOrder("zookeeper", "app");
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"undo", "back", "rescue", "disks"})
    void worksOnZooKeeper(String incident) throws Exception {
        zooKeeper = true;
        switch (incident) {
            case "undo" -> undoAndCopy();
            case "back" -> goBack();
            case "rescue" -> rescueAndGrow();
            default -> restoreLostDisks();
        }
    }
}
