package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.client.ClientPortOptions;
import zabra.peer.durable.RecoveredState;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigReader;
import zabra.storage.FileSystemDisk;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/**
 * Data directories that old servers of ZooKeeper wrote are opened as they are. Each server was
 * killed while a session with an ephemeral was open, in most cases after a first life that ended
 * likewise. Below {@code /one}, and {@code /two} of the second life, is what a client of the same
 * version made: znodes, numbered ones, changes, deletions, ACLs, a multi, and, where the version
 * knows it, a container.
 */
class OldZooKeeperDataTest {
    @TempDir Path data;

    private Path copy(String version) throws IOException, URISyntaxException {
        Path written = Path.of(getClass().getResource("written-by-zookeeper/" + version).toURI());
        Path files = Files.createDirectory(data.resolve("version-2"));
        try (Stream<Path> all = Files.list(written.resolve("version-2"))) {
            for (Path file : all.toList()) {
                Files.copy(file, files.resolve(file.getFileName().toString()));
            }
        }
        return files;
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.10, 22, 1d, 2",
        "3.4.10-alone-first-log, 11, -1, 1",
        "3.4.10-follower-first-log, 100000011, -1, 1",
        "3.5.5, 26, 13, 2",
        "3.8.6, 26, 13, 2"
    })
    void opensWithoutAnySpecialKey(String version, String last, String snapshot, int lives)
            throws Exception {
        Path files = copy(version);
        FileSystemDisk disk = new FileSystemDisk(files, false);
        DataTree tree = new DataTree(new TreeOptions(true, false, true));
        RecoveredState state = new RecoveredState(tree, true);
        Recovery.Recovered recovered =
                new Recovery(disk, disk, RecoveryOptions.DEFAULT).recover(state);
        assertThat(Long.toHexString(recovered.lastZxid())).isEqualTo(last);
        assertThat(recovered.snapshotZxid())
                .isEqualTo(snapshot.equals("-1") ? -1 : Long.parseLong(snapshot, 16));
        assertThat(state.finish()).isZero();
        assertThat(tree.sessions()).hasSize(lives);
        assertThat(tree.ephemeralCount()).isEqualTo(lives);
        serves(lives, !version.startsWith("3.4"));
    }

    private void serves(int lives, boolean hasContainers) throws Exception {
        var config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(null, List.of("dataDir=" + data, "preAllocSize=64"))
                        .config()
                        .withClientPort(
                                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
        try (ZabraServer server = ZabraServer.start(config);
                WireClient client = WireClient.open(server.clientPort())) {
            for (String root : List.of("/one", "/two").subList(0, lives)) {
                for (String child : List.of("child", "empty", "multi", "ephemeral")) {
                    assertThat(client.exists(root + "/" + child)).as(root + child).isZero();
                }
                for (String child : List.of("gone", "never")) {
                    assertThat(client.exists(root + "/" + child))
                            .isEqualTo(ErrorCode.NONODE.code());
                }
                assertThat(client.exists(root + "/container/member"))
                        .isEqualTo(hasContainers ? 0 : ErrorCode.NONODE.code());
                assertThat(
                                client.call(
                                        OpCode.GET_DATA,
                                        out ->
                                                out.writeString(root + "/private")
                                                        .writeBoolean(false)))
                        .isEqualTo(ErrorCode.NOAUTH.code());
            }
        }
    }
}
