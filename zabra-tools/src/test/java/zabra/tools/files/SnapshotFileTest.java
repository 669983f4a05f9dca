package zabra.tools.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.tools.history.PastTree;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

final class SnapshotFileTest {
    @TempDir Path home;
    private final DataTree tree = new DataTree(PastTree.OPTIONS);
    private final StringWriter text = new StringWriter();
    private final PrintWriter out = new PrintWriter(text);
    private long zxid;

    private void apply(Txn txn) {
        tree.apply(new LoggedTxn(7, 0, ++zxid, 0, txn), TreeListener.NONE);
    }

    private void create(String path, byte[] data, boolean ephemeral) {
        apply(
                new Txn.Create(
                        OpCode.CREATE,
                        path,
                        data == null ? null : Slice.of(data),
                        Acl.OPEN,
                        ephemeral,
                        -1));
    }

    private void create(String path, int bytes) {
        create(path, new byte[bytes], false);
    }

    private SnapshotFile snapshot() throws IOException {
        FileSystemDisk disk = new FileSystemDisk(home, false);
        Snapshots files = new Snapshots(disk, disk, Snapshots.Compression.NONE);
        files.write(tree.image());
        return new SnapshotFile(home.resolve(files.fileName(zxid)));
    }

    private String line(String path) {
        return text.toString()
                .lines()
                .filter(line -> line.contains("\"" + path + "\""))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theSizesOfARandomTreeAreItsSums() throws IOException {
        Random random = new Random(1);
        Map<String, Integer> bytes = new TreeMap<>();
        List<String> parents = new ArrayList<>(List.of(""));
        for (int i = 0; i < 300; i++) {
            String path = parents.get(random.nextInt(parents.size())) + "/" + i;
            parents.add(path);
            bytes.put(path, random.nextInt(5));
            create(path, bytes.get(path) == 0 ? null : new byte[bytes.get(path)], false);
        }
        var levels = snapshot().sizes().levels();
        for (String path : bytes.keySet()) {
            List<String> all =
                    bytes.keySet().stream()
                            .filter(each -> (each + "/").startsWith(path + "/"))
                            .toList();
            assertThat(levels.get(path.split("/", -1).length - 1))
                    .containsEntry(
                            path,
                            new SizeTree.Size(
                                    all.stream().mapToLong(bytes::get).sum(), all.size() - 1));
        }
    }

    @Test
    void aSummaryShowsParentsDownToItsDepth() throws IOException {
        for (String path : List.of("/a", "/a/leaf", "/a/b", "/a/b/c", "/a/b/c/d")) {
            create(path, 2);
        }
        SizeTree sizes = snapshot().sizes();
        sizes.writeSummary("/a", 2, out);
        assertThat(text.toString().lines())
                .containsExactly(
                        " /a",
                        "   children: 4",
                        "   data: 10",
                        "-- /a/b",
                        "--   children: 2",
                        "--   data: 6",
                        "");
        assertThatIOException()
                .isThrownBy(() -> sizes.writeSummary("/none", 1, out))
                .withMessageContaining("no znode /none");
    }

    @Test
    void aComparisonShowsOnlyWhatExceedsALimit() throws IOException {
        create("/shrinks", 20);
        create("/goes", 11);
        create("/grows", 0);
        var before = snapshot().sizes().levels();
        apply(new Txn.SetData(OpCode.SET_DATA, "/shrinks", null, 1));
        apply(new Txn.Delete(OpCode.DELETE, "/goes"));
        create("/grows/a", 0);
        create("/grows/b", 0);
        create("/small", 10);
        new SizeDifference(10, 1, out).print(before, snapshot().sizes().levels());
        assertThat(text.toString().lines().filter(line -> line.startsWith("Node /")))
                .containsExactly(
                        "Node /goes found only in left tree. Descendant size: 11. Descendant count:"
                                + " 0",
                        "Node /grows found in both trees. Delta: 0 bytes, 2 descendants",
                        "Node /shrinks found in both trees. Delta: -20 bytes, 0 descendants");
    }

    @Test
    void jsonTellsKindsOfDataAndZnodesApart() throws IOException {
        apply(new Txn.CreateSession(4000));
        create("/null", null, false);
        create("/empty", 0);
        create("/binary", new byte[] {-1}, true);
        apply(new Txn.CreateContainer("/container", null, Acl.READABLE, -1));
        apply(new Txn.CreateTtl("/ttl", null, Acl.OPEN, -1, 500));
        snapshot().printJson(out);
        assertThat(text.toString()).startsWith("{\"session\":\"0x7\",\"timeout\":4000}");
        assertThat(line("/null")).doesNotContain("data", "base64", "ephemeral");
        assertThat(line("/empty")).contains("\"data\":\"\"");
        assertThat(line("/binary")).contains("\"base64\":\"/w==\"", "\"ephemeral\":\"0x7\"");
        assertThat(line("/container")).contains("\"container\":true", "[\"world:anyone:r\"]");
        assertThat(line("/ttl")).contains("\"ttl\":500");
    }
}
