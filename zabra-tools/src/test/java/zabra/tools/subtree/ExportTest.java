package zabra.tools.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tools.connect.TestServer;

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
                        client, Files.write(home.resolve("import"), export), target, ALL, _ -> {});
        merge.plan(new Plan(0));
        return merge;
    }

    @Test
    void aCopyHasTheSameDataAndAcls() throws Exception {
        planImport(whole, "/copy").apply();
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

    @Test
    void anEditedExportMustStayInOrder() throws IOException {
        String edited =
                new String(whole, UTF_8).replaceFirst("\"crc32c\":\\d+", "\"crc32c\":\"edited\"");
        assertThat(read(edited.replace("binary", "other").getBytes(UTF_8)))
                .map(Node::path)
                .contains("/app/a/other");
        for (String path : List.of("/app/A", "/app/a", "/app/b/c", "/else", "/app/b/")) {
            assertThatIOException()
                    .as(path)
                    .isThrownBy(() -> read(edited.replace("/app/a-", path).getBytes(UTF_8)))
                    .withMessageContaining("line 5");
        }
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
        planImport(whole, "/late").apply();
        Merge merge = planImport(whole, "/late");
        client.create("/late/new", null).await();
        assertThatIOException()
                .isThrownBy(merge::apply)
                .withMessageContaining("/late/new has changed");
        assertThat(client.exists("/late/new").await()).isPresent();
    }

    @Test
    void moreDataThanOneRequestHoldsIsImported() throws Exception {
        client.create("/large", null).await();
        for (int i = 0; i < 6; i++) {
            client.create("/large/" + i, "x".repeat(200_000).getBytes(UTF_8)).await();
        }
        planImport(export("/large", _ -> {}), "/larger").apply();
        assertThat(client.get("/larger/5").await().data().length).isEqualTo(200_000);
    }
}
