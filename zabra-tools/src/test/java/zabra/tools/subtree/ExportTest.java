package zabra.tools.subtree;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.export.Node;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tools.connect.TestServer;
import zabra.tools.history.Scratch;

/** Exports of a running server, and what import makes of them. */
final class ExportTest {
    private static final byte[] BINARY = {0, -1, '\n', -128};
    private static final MergeRules ALL = new MergeRules(true, true, true);

    @TempDir static Path data;
    @TempDir Path home;
    private static TestServer server;
    private static ZabraClient client;
    private static byte[] whole;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start(data);
        client = server.client();
        client.create("/app", "é\n\"\u2028".getBytes(UTF_8)).await();
        client.create("/app/a", null).await();
        client.create("/app/a/binary", BINARY).await();
        client.create(
                        "/app/a-",
                        new byte[0],
                        CreateMode.PERSISTENT,
                        List.of(
                                new Acl(Acl.ALL, Id.ANYONE),
                                new Acl(0, new Id("digest", "ann:hash="))))
                .await();
        whole = export("/app", _ -> {});
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static byte[] export(String root, Consumer<String> progress) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Export.ofEnsemble(client, "here", root, progress).write(out);
        return out.toByteArray();
    }

    private List<Node> read(byte[] export) throws IOException {
        List<Node> nodes = new ArrayList<>();
        try (ExportReader reader = new ExportReader(Files.write(home.resolve("read"), export))) {
            for (Node node = reader.next(); node != null; node = reader.next()) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    private Merge planImport(byte[] export, String target) throws Exception {
        Merge merge =
                new Import(
                        client,
                        List.of(),
                        Files.write(home.resolve("import"), export),
                        target,
                        ALL,
                        _ -> {});
        merge.plan(new Plan(0));
        return merge;
    }

    @Test
    void aCopyHasTheSameDataAndAcls() throws Exception {
        planImport(whole, "/copy").apply(_ -> {});
        for (String path : List.of("", "/a", "/a/binary", "/a-")) {
            assertThat(client.get("/copy" + path).await().data())
                    .isEqualTo(client.get("/app" + path).await().data());
            assertThat(client.getAcl("/copy" + path).await().acl())
                    .isEqualTo(client.getAcl("/app" + path).await().acl());
        }
    }

    @Test
    void theServersOwnZnodesAreNeitherReadNorWritten() throws Exception {
        client.create("/zookeeper2", null).await();
        assertThat(read(export("/", _ -> {})))
                .map(Node::path)
                .contains("/", "/zookeeper2")
                .doesNotContain("/zookeeper", "/zookeeper/quota");
        assertThatIOException()
                .isThrownBy(() -> planImport(whole, "/zookeeper/app"))
                .withMessageContaining("belongs to the servers");
    }

    @Test
    void aCutExportIsRefused() {
        // Only the last line break may be missing.
        for (int length = 0; length < whole.length - 1; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatIOException().as("%d bytes", length).isThrownBy(() -> read(cut));
        }
    }

    @Test
    void aFlippedBitBeforeTheLastLineIsFound() {
        int lastLine = whole.length - 1;
        while (whole[lastLine - 1] != '\n') {
            lastLine--;
        }
        for (int at = 0; at < lastLine; at++) {
            byte[] bad = whole.clone();
            bad[at] ^= (byte) (1 << (at % 8));
            assertThatIOException().as("byte %d", at).isThrownBy(() -> read(bad));
        }
    }

    private static String edited() {
        return new String(whole, UTF_8).replaceFirst("\"crc32c\":\\d+", "\"crc32c\":\"edited\"");
    }

    private List<String> sortedPaths(String export, long heapBytes) throws Exception {
        Path file = Files.writeString(home.resolve("edited"), export);
        List<String> paths = new ArrayList<>();
        CheckedExport.of(file, "edited", new Scratch(home, heapBytes))
                .read(nodes -> {
                    for (Node node = nodes.next(); node != null; node = nodes.next()) {
                        paths.add(node.path());
                    }
                });
        return paths;
    }

    @Test
    void linesInAnyOrderAreSortedWithAndWithoutRoomInTheHeap() throws Exception {
        List<String> lines = new ArrayList<>(edited().lines().toList());
        for (int seed = 0; seed < 20; seed++) {
            Collections.shuffle(lines.subList(1, lines.size() - 1), new Random(seed));
            assertThat(sortedPaths(String.join("\n", lines), seed * 100L))
                    .as("seed %d", seed)
                    .containsExactly("/app", "/app/a", "/app/a/binary", "/app/a-");
        }
    }

    @Test
    void aRenamedSubtreeAndAShortNewLineAreImported() throws Exception {
        String added =
                "{\"path\":\"/app/A\",\"data\":\"new\",\"acl\":[\"world:anyone:r\"],\"kind\":\"persistent\"}\n";
        String text =
                edited().replaceAll("/app/a\\b(?!-)", "/app/z")
                        .replace("{\"end\"", added + "{\"end\"")
                        .replace("\"znodes\":4", "\"znodes\":5");
        planImport(text.getBytes(UTF_8), "/edited").apply(_ -> {});
        assertThat(client.children("/edited").await().names())
                .containsExactlyInAnyOrder("A", "a-", "z");
        assertThat(client.get("/edited/A").await().data()).asString(UTF_8).isEqualTo("new");
        assertThat(client.get("/edited/z/binary").await().data()).isEqualTo(BINARY);
    }

    @ParameterizedTest
    @CsvSource({
        "/app/a, line 5: /app/a is also in line 3",
        "/app/b/c, line 5: /app/b/c needs a line for its parent /app/b",
        "/else, 'line 5: the path is invalid, or outside /app'",
        "/app/b/, 'line 5: the path is invalid, or outside /app'"
    })
    void aPathThatHasNoPlaceIsRefusedInItsLine(String path, String message) {
        assertThatIOException()
                .isThrownBy(() ->
                        planImport(edited().replace("/app/a-", path).getBytes(UTF_8), "/none"))
                .withMessageEndingWith(message);
    }

    @Test
    void aChildOfAnEphemeralIsRefusedInThePlan() {
        String text = edited().replaceFirst("(\"/app/a\",.*)persistent", "$1ephemeral");
        assertThatIOException()
                .isThrownBy(() -> planImport(text.getBytes(UTF_8), "/none"))
                .withMessageEndingWith(
                        "/app/a is ephemeral, so it cannot have the child /app/a/binary");
    }

    @Test
    void whatAnEditorHasSavedReadsLikeTheExport() throws IOException {
        List<Node> expected = read(whole);
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed * 7919L);
            String end = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "\ufeff" : "");
            for (String line : new String(whole, UTF_8).lines().toList()) {
                text.append((" ".repeat(random.nextInt(2)) + end).repeat(random.nextInt(3)))
                        .append("\t".repeat(random.nextInt(2)))
                        .append(line)
                        .append(" ".repeat(random.nextInt(2)))
                        .append(end);
            }
            String saved = text.toString().stripTrailing() + end.repeat(random.nextInt(3));
            Charset charset =
                    List.of(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE).get(random.nextInt(5));
            assertThat(read(saved.getBytes(charset))).as("seed %d", seed).isEqualTo(expected);
            long line = saved.substring(0, saved.indexOf("/app/a-")).lines().count();
            assertThatIOException()
                    .as("seed %d", seed)
                    .isThrownBy(() -> read(saved.replace("/app/a-", "/else").getBytes(charset)))
                    .withMessageContaining(": line " + line + ": ");
        }
    }

    @Test
    void anotherEncodingIsRefusedInItsLine() {
        assertThatIOException()
                .isThrownBy(() -> read(new String(whole, UTF_8).getBytes(ISO_8859_1)))
                .withMessageEndingWith("line 2: the text is not UTF-8. Save the file as UTF-8");
    }

    @Test
    void theAdviceForADeletedLineWorks() throws IOException {
        String less = new String(whole, UTF_8).replaceFirst(".*/app/a/binary.*\n", "");
        assertThatIOException()
                .isThrownBy(() -> read(less.getBytes(UTF_8)))
                .withMessageEndingWith("write \"znodes\":3 and \"crc32c\":\"edited\"");
        String mended =
                less.replace("\"znodes\":4", "\"znodes\":3")
                        .replaceFirst("\"crc32c\":\\d+", "\"crc32c\":\"edited\"");
        assertThat(read(mended.getBytes(UTF_8))).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "persistent" | "lasting" | kind must be persistent, ephemeral, container or ttl
                    "persistent" | "ttl","ttl":0 | ttl must be a whole number from 1 to 1099511627775
                    "base64":" | "base64":"? | base64 must be Base64 in quotes
                    "mzxid":" | "mzxid":"z | mzxid must be a zxid such as "0x2a"
                    "data":null | "data":7 | data must be text in quotes
                    "data":null | "data":"\\ud800" | data must be text in quotes
                    "version":0 | "version":0.5 | version must be a whole number from -2147483648 to 2147483647
                    :cdrwa | :all | acl must be a list such as ["world:anyone:cdrwa"]
                    "aversion":0} | "aversion":0 | invalid JSON: the text ends early
                    {"path" | {path | invalid JSON: unexpected text near character 2
                    """)
    void aWrongEditIsExplained(String right, String wrong, String message) {
        assertThatIOException()
                .isThrownBy(
                        () -> read(new String(whole, UTF_8).replace(right, wrong).getBytes(UTF_8)))
                .withMessageEndingWith(message);
    }

    @Test
    void aPartialFileThatAnEditorHasSavedIsNotContinued() throws IOException {
        Path file = home.resolve("export");
        String saved = new String(whole, UTF_8).replace("\n", "\r\n");
        Path partial = Files.writeString(Export.partial(file), saved);
        assertThatIOException()
                .isThrownBy(
                        () -> Export.ofEnsemble(client, "here", "/app", _ -> {}).write(file, true))
                .withMessageContaining("was changed");
        assertThat(partial).hasBinaryContent(saved.getBytes(UTF_8));
    }

    @Test
    void anExportResumesAfterAnyLineAndInsideOne() throws Exception {
        for (int at = 0; at < whole.length; at++) {
            if (whole[at] == '\n') {
                for (int length : List.of(at, at + 1, Math.min(at + 30, whole.length))) {
                    Path file = Files.createTempDirectory(home, "").resolve("export");
                    Files.write(Path.of(file + ".partial"), Arrays.copyOf(whole, length));
                    Export.ofEnsemble(client, "here", "/app", _ -> {}).write(file, true);
                    assertThat(file).as("%d bytes", length).hasBinaryContent(whole);
                }
            }
        }
    }

    @Test
    void aChangeBetweenThePassesIsReported() throws Exception {
        client.create("/busy", null).await();
        assertThat(new String(export("/busy", _ -> {}), UTF_8)).contains("\"instant\":true");
        for (Consumer<String> change :
                List.<Consumer<String>>of(
                        _ -> client.set("/busy", null, -1).join(),
                        _ -> client.setAcl("/busy", Acl.OPEN, -1).join(),
                        _ ->
                                client.delete(client.create("/busy/brief", null).join().path(), -1)
                                        .join())) {
            assertThat(new String(export("/busy", change), UTF_8)).contains("\"instant\":false");
        }
    }

    @Test
    void newDataNeverGetsTheAclThatTheWalkHasReadAhead() throws Exception {
        client.create("/ahead", null).await();
        // These fill the window of data, so the last two znodes have only their ACLs read.
        for (int i = 0; i < 6; i++) {
            client.create("/ahead/" + i, new byte[1_000_000]).await();
        }
        client.create("/ahead/closed", null).await();
        client.create("/ahead/replaced", null).await();
        LiveNodes nodes = new LiveNodes(client, "/ahead", "");
        nodes.next();

        List<Acl> other = List.of(new Acl(Acl.ALL & ~Acl.CREATE, Id.ANYONE));
        client.setAcl("/ahead/closed", other, -1).await();
        client.set("/ahead/closed", BINARY, -1).await();
        client.delete("/ahead/replaced", -1).await();
        client.create("/ahead/replaced", BINARY, CreateMode.PERSISTENT, other).await();
        List<Node> rest = new ArrayList<>();
        for (Node node = nodes.next(); node != null; node = nodes.next()) {
            rest.add(node);
        }
        client.deleteAll("/ahead").await();
        assertThat(rest.subList(6, 8)).map(Node::bytes).containsExactly(BINARY, BINARY);
        assertThat(rest.subList(6, 8)).map(Node::acl).containsExactly(other, other);
    }

    @Test
    void aFailedExportLeavesNoFileAndReplacesNone() throws IOException {
        Path file = home.resolve("export");
        assertThatIOException()
                .isThrownBy(() ->
                        Export.ofEnsemble(client, "here", "/none", _ -> {}).write(file, false))
                .withMessage("/none does not exist");
        assertThat(home).isEmptyDirectory();
        Files.writeString(file, "mine");
        assertThatIOException()
                .isThrownBy(
                        () -> Export.ofEnsemble(client, "here", "/app", _ -> {}).write(file, true));
        assertThat(file).hasContent("mine");
    }

    @Test
    void aZnodeThatAppearsAfterThePlanIsNotDeleted() throws Exception {
        planImport(whole, "/late").apply(_ -> {});
        Merge merge = planImport(whole, "/late");
        client.create("/late/new", null).await();
        assertThatIOException()
                .isThrownBy(() -> merge.apply(_ -> {}))
                .withMessageContaining("/late/new has changed");
        assertThat(client.exists("/late/new").await()).isPresent();
    }

    @Test
    void moreDataThanOneRequestHoldsIsImported() throws Exception {
        client.create("/large", null).await();
        for (int i = 0; i < 6; i++) {
            client.create("/large/" + i, "x".repeat(200_000).getBytes(UTF_8)).await();
        }
        planImport(export("/large", _ -> {}), "/larger").apply(_ -> {});
        assertThat(client.get("/larger/5").await().data().length).isEqualTo(200_000);
    }
}
