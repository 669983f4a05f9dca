package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.json.JsonReader;
import zabra.server.ZabraServer;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.OlderSeries;
import zabra.storage.Snapshots;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.DataTree;

/** The console's history of a znode, and what it hides from whom. */
@Tag("slow")
@Timeout(120)
class ConsoleHistoryTest {
    private static final String OPEN = "world:anyone:cdrwa";
    private static final String ANN = InProcessEnsemble.digest("ann");
    private static final String ONLY_ANN = ANN + ":cdrwa";

    @TempDir Path directory;
    private ZabraServer server;
    private ConsoleCaller anybody;

    @BeforeEach
    void start() throws Exception {
        server =
                TestServer.start(
                        directory.resolve("data"),
                        "preAllocSize=0",
                        "snapCount=20",
                        "admin.enableServer=false",
                        "console.port=" + OwnPorts.next(),
                        "load.administrators=" + InProcessEnsemble.digest("ops"),
                        "DigestAuthenticationProvider.superDigest="
                                + InProcessEnsemble.digest("root").substring("digest:".length()));
        anybody = new ConsoleCaller(server.consolePort());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ConsoleCaller user(String name) throws IOException {
        ConsoleCaller page = new ConsoleCaller(server.consolePort());
        page.logIn("digest", name, "secret");
        return page;
    }

    /** Runs a command of the shell as Ann. */
    private void ann(String... words) {
        String address = "127.0.0.1:" + server.clientPort();
        Stream<String> login =
                Stream.of("shell", "--server", address, "--auth", "digest:ann:secret");
        assertThat(Run.of(Stream.concat(login, Stream.of(words)).toArray(String[]::new)).code())
                .isZero();
    }

    private String config() throws IOException {
        return Files.writeString(
                        directory.resolve("zoo.cfg"), "dataDir=" + directory.resolve("data"))
                .toString();
    }

    private void access(String command, String rules) throws IOException {
        String file = Files.writeString(directory.resolve("rules"), rules).toString();
        assertThat(Run.of("access", command, file, config()).code()).isZero();
    }

    private static Map<?, ?> piece(ConsoleCaller page, String path, Object ticket)
            throws IOException {
        String more = ticket == null ? "" : ",'ticket':'" + ticket + "'";
        String answer = page.call("history", "{'path':'" + path + "'" + more + "}");
        return (Map<?, ?>) JsonReader.read(answer.replace('\'', '"'));
    }

    /** All pieces, each change as {@code kind before>after}. */
    private static List<String> history(ConsoleCaller page, String path) throws IOException {
        List<String> lines = new ArrayList<>();
        Object ticket = null;
        do {
            Map<?, ?> piece = piece(page, path, ticket);
            assertThat(piece.get("message")).isNull();
            for (Object each : (List<?>) piece.get("changes")) {
                Map<?, ?> change = (Map<?, ?>) each;
                lines.add(
                        change.get("kind")
                                + " "
                                + data(change.get("before"))
                                + ">"
                                + data(change.get("after")));
            }
            ticket = piece.get("ticket");
        } while (ticket != null);
        return lines;
    }

    private static String data(Object value) {
        return value instanceof Map<?, ?> fields && fields.get("data") instanceof String text
                ? new String(Base64.getDecoder().decode(text), UTF_8)
                : "";
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("data/version-2"))) {
            return files.filter(file ->
                            file.getFileName().toString().matches("snapshot\\.\\p{XDigit}+"))
                    .toList();
        }
    }

    /** Writes until the server has a snapshot that it began after this call. */
    private void awaitSnapshot() throws IOException {
        int before = snapshots().size();
        while (snapshots().size() < before + 2) {
            ann("create", "-s", "/noise");
        }
    }

    private DataTree loggedTree() throws IOException {
        try (Source files = Source.open(directory.resolve("data").toString(), null, directory)) {
            return files.treeAt(Moment.END, new Replay(false, _ -> {}, _ -> {})).tree();
        }
    }

    /** Leaves the files of a server that has missed these writes, and has received a state. */
    private void miss(Executable writes) throws Throwable {
        OlderSeries.End end = new OlderSeries.End(loggedTree().lastZxid(), false);
        writes.execute();
        stop();
        DataTree tree = loggedTree();
        Disk disk = new FileSystemDisk(directory.resolve("data/version-2"), false);
        new Snapshots(disk, disk, Snapshots.Compression.NONE)
                .install(tree, tree.image(), true, end, _ -> {});
        start();
    }

    @Test
    void goesOnAcrossAGapAndNamesIt() throws Throwable {
        ann("create", "/a", "0");
        ann("create", "/gone", "old");
        ann("delete", "/gone");
        miss(() -> ann("set", "/a", "1"));
        miss(() -> ann("set", "/a", "2"));
        ann("set", "/a", "3");

        assertThat(history(anybody, "/a")).containsExactly("set 2>3", "create >0");
        assertThat(history(anybody, "/gone")).containsExactly("delete old>", "create >old");
        assertThat(piece(anybody, "/gone", null).get("gap")).isNotNull();
    }

    @Test
    void endsAtAGapThatMayHideAnAclOrAChangeOfTheRules() throws Throwable {
        ann("create", "/a", "secret");
        access("apply", "protect /ruled");
        assertThat(Run.of("create", "/ruled", "secret", "--local", config()).code()).isZero();
        miss(() -> {
            ann("setAcl", "/a", ONLY_ANN);
            ann("set", "/a", "public");
            ann("setAcl", "/a", OPEN);
            assertThat(Run.of("access", "revert", config()).code()).isZero();
        });

        assertThat(history(anybody, "/a")).isEmpty();
        assertThat(history(anybody, "/ruled")).isEmpty();
        assertThat(history(user("root"), "/a")).containsExactly("create >secret");
    }

    @Test
    void endsAtAGapInWhichRulesCameAndWent() throws Throwable {
        ann("create", "/a", "secret");
        miss(() -> {
            access("apply", "protect /a");
            assertThat(Run.of("set", "/a", "public", "--local", config()).code()).isZero();
            assertThat(Run.of("access", "revert", config()).code()).isZero();
        });

        assertThat(history(anybody, "/a")).isEmpty();
    }

    @Test
    void listsEachChangeOnceAcrossSnapshots() throws Exception {
        ann("create", "/a", "0");
        IntStream.rangeClosed(1, 30).forEach(count -> ann("set", "/a", "" + count));
        awaitSnapshot();
        ann("delete", "/a");

        List<String> expected = new ArrayList<>(List.of("create >0"));
        IntStream.range(0, 30).forEach(old -> expected.add("set " + old + ">" + (old + 1)));
        expected.add("delete 30>");
        assertThat(history(anybody, "/a")).isEqualTo(expected.reversed());
    }

    @Test
    void hidesValuesOfAStricterAclThatOnlyASnapshotHas() throws Exception {
        ann("create", "/a", "secret", ONLY_ANN);
        awaitSnapshot();
        ann("set", "/a", "public");
        awaitSnapshot();
        ann("setAcl", "/a", OPEN);
        ann("set", "/a", "new");

        assertThat(history(anybody, "/a")).containsExactly("set public>new", "acl >public");
        assertThat(history(user("ann"), "/a"))
                .containsExactly(
                        "set public>new",
                        "acl public>public",
                        "set secret>public",
                        "create >secret");
    }

    @Test
    void aLaterAclAlsoClosesTheOpenPastOfADeletedZnode() throws Exception {
        ann("create", "/a", "leaked");
        awaitSnapshot();
        ann("setAcl", "/a", ONLY_ANN);
        assertThat(piece(anybody, "/a", null).get("error")).isEqualTo("NOAUTH");
        awaitSnapshot();
        ann("delete", "/a");

        assertThat(history(anybody, "/a")).isEmpty();
        assertThat(history(user("ops"), "/a")).isEmpty();
        assertThat(history(user("root"), "/a")).hasSize(3);

        ann("create", "/a", "mine");
        assertThat(history(anybody, "/a")).containsExactly("create >mine");
    }

    @Test
    void showsOldValuesOnlyToUsersWhoCouldWriteThem() throws Exception {
        ann("create", "/a", "pasted by mistake", ONLY_ANN + ",world:anyone:r");
        ann("set", "/a", "public");
        assertThat(anybody.get("/a")).contains("czxid");
        assertThat(piece(anybody, "/a", null).get("message")).asString().contains("read and write");
        ann("delete", "/a");
        assertThat(history(anybody, "/a")).isEmpty();
        assertThat(history(user("ann"), "/a")).hasSize(3);

        ann("create", "/b", "pasted by mistake", ONLY_ANN + ",world:anyone:r");
        ann("set", "/b", "public");
        ann("setAcl", "/b", OPEN);
        assertThat(history(anybody, "/b")).containsExactly("acl >public");

        access("apply", "protect /b\n[all]\nclient world:anyone\nsubtree /b read");
        assertThat(anybody.get("/b")).contains("czxid");
        assertThat(piece(anybody, "/b", null).get("error")).isEqualTo("NOAUTH");
    }

    @Test
    void aRehearsalEndsNoHistory() throws Exception {
        ann("create", "/a", "old");
        access("rehearse", "protect /");
        ann("set", "/a", "new");
        assertThat(history(anybody, "/a")).containsExactly("set old>new", "create >old");
        assertThat(anybody.call("children", "{'path':'/','filter':'z','after':'','deep':true}"))
                .contains("'unreadable':0");

        access("apply", "protect /closed");
        assertThat(Run.of("access", "confirm", config()).code()).isZero();
        ann("set", "/a", "newer");
        awaitSnapshot();
        access("rehearse", "protect /a");
        assertThat(history(anybody, "/a"))
                .containsExactly("set new>newer", "set old>new", "create >old");

        access("apply", "protect /a");
        awaitSnapshot();
        assertThat(Run.of("access", "revert", config()).code()).isZero();
        assertThat(history(anybody, "/a")).isEmpty();
    }

    @Test
    void aSearchEndsWhenItsUserLeaves() throws Exception {
        ann("create", "/a", "1");
        AtomicBoolean ended = new AtomicBoolean();
        FutureTask<Void> leaving =
                new FutureTask<>(() -> {
                    while (!ended.get()) {
                        anybody.call("history-end", "{'search':'left'}");
                    }
                    return null;
                });
        Thread.ofVirtual().start(leaving);
        try {
            // The end must arrive during a call.
            do {
                assertThat(Thread.interrupted()).as("timed out").isFalse();
                assertThat(anybody.call("history", "{'path':'/a','search':'other'}"))
                        .contains("'create'");
            } while (anybody.call("history", "{'path':'/a','search':'left'}").contains("'create'"));
        } finally {
            ended.set(true);
        }
        leaving.get();
        assertThat(history(anybody, "/a")).containsExactly("create >1");
    }

    @Test
    void aTicketHoldsOnlyForItsUserPathAndPosition() throws Exception {
        ann("create", "/a", "1");
        awaitSnapshot();
        ann("set", "/a", "2");
        ConsoleCaller ann = user("ann");
        String ticket = (String) piece(ann, "/a", null).get("ticket");

        assertThat(piece(ann, "/a", ticket).get("error")).isNull();
        assertThat(
                        List.of(
                                piece(anybody, "/a", ticket),
                                piece(ann, "/b", ticket),
                                piece(ann, "/a", "1" + ticket),
                                piece(ann, "/a", "9999999999999999999.9999999999.0"),
                                piece(ann, "/a", "")))
                .allMatch(answer -> "SEARCH_ENDED".equals(answer.get("error")));
    }

    @Test
    void showsClientsOnlyToAdministratorsAndHashesToNobody() throws Exception {
        ann("create", "/a", "1", ONLY_ANN + ",world:anyone:rw");
        ConsoleCaller ops = user("ops");
        // The server records its clients in the background.
        while (!ops.call("history", "{'path':'/a'}").contains("as digest:ann")) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
        }
        assertThat(anybody.call("history", "{'path':'/a'}"))
                .contains("'ann:x'")
                .doesNotContain("session", "127.0.0.1", ANN.substring("digest:ann:".length()));
        assertThat(ops.call("history", "{'path':'/zookeeper/access'}")).contains("INVALID");
    }

    @Test
    void accessRulesHoldAndTheirChangeEndsTheHistory() throws Exception {
        ann("create", "/app", "old");
        ann("create", "/closed", "secret");
        ann("delete", "/closed");
        ann("create", "/open", "old");
        access(
                "apply",
                """
                protect /closed
                protect /app
                [all]
                client world:anyone
                subtree /app read write
                """);
        Run.of("access", "confirm", config());
        ann("set", "/app", "new");

        assertThat(piece(anybody, "/closed", null).get("error")).isEqualTo("NOAUTH");
        assertThat(history(anybody, "/app")).containsExactly("set old>new");
        assertThat(history(anybody, "/open")).containsExactly("create >old");
        assertThat(history(user("ops"), "/closed"))
                .containsExactly("delete secret>", "create >secret");
    }

    @Test
    void showsTheDifferenceOfLongValuesAndNoUndoForAnEphemeral() throws Exception {
        String filler = "x".repeat(50_000);
        ann("create", "/long", filler + "old" + filler);
        ann("set", "/long", filler + "new" + filler);
        assertThat(history(anybody, "/long").getFirst())
                .contains("xoldx", "xnewx")
                .hasSizeLessThan(9000);

        ann("create", "-e", "/lock");
        assertThat(anybody.call("history", "{'path':'/lock'}"))
                .contains("'kind':'delete','ephemeral':true")
                .doesNotContain("undo");
    }

    @Test
    void showsTheDifferenceOfLongGzippedValues() throws Exception {
        String filler = "x".repeat(500_000);
        try (ZabraClient client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            client.create("/a", gzip(filler + "old" + filler.repeat(20))).await();
            client.set("/a", gzip(filler + "new" + filler), -1).await();
            client.set("/a", Arrays.copyOf(gzip("cut"), 12), -1).await();
        }
        List<String> changes = history(anybody, "/a");
        assertThat(changes.get(1)).contains("xoldx", "xnewx").hasSizeLessThan(9000);
        assertThat(changes.get(0)).as("damaged gzip stays packed").contains("x>\u001f");
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(UTF_8));
        }
        return packed.toByteArray();
    }

    @Test
    void aDamagedSnapshotProvesNoRight() throws Exception {
        ann("create", "/a", "1");
        awaitSnapshot();
        ann("delete", "/a");
        for (Path snapshot : snapshots()) {
            byte[] bytes = Files.readAllBytes(snapshot);
            bytes[bytes.length - 1] ^= 1;
            Files.write(snapshot, bytes);
        }
        assertThat(anybody.call("history", "{'path':'/a'}"))
                .contains("INCOMPLETE")
                .doesNotContain("snapshot.");
    }
}
