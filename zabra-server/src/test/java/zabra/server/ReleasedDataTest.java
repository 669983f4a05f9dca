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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
 * A data directory that Zabra 0.1 (commit c3034e4) wrote is read by every later version. It holds
 * znodes of all kinds, ACLs, a quota, two open sessions with three ephemerals, snapshots packed in
 * every way, and a last log whose server was killed.
 */
class ReleasedDataTest {
    private static final int LAST_ZXID = 0x2e;

    @TempDir Path data;

    @BeforeEach
    void aCopy() throws IOException, URISyntaxException {
        Path written = Path.of(getClass().getResource("written-by-0.1/version-2").toURI());
        Path version = Files.createDirectory(data.resolve("version-2"));
        try (Stream<Path> files = Files.list(written)) {
            for (Path file : files.toList()) {
                Files.copy(file, version.resolve(file.getFileName().toString()));
            }
        }
    }

    /** The digests in snapshots and log say whether anything differs. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "7",
                "d",
                "10.gz",
                "14.gz",
                "1a.gz",
                "1b.snappy",
                "21.snappy",
                "24",
                "29"
            })
    void eachSnapshotAndTheLogAfterItLeadToTheSameState(String snapshot) throws IOException {
        FileSystemDisk disk = new FileSystemDisk(data.resolve("version-2"), false);
        long zxid = zxid("snapshot." + snapshot);
        for (String name : disk.list()) {
            if (name.startsWith("snapshot.") && zxid(name) > zxid) {
                disk.delete(name);
            }
        }
        DataTree tree = new DataTree(new TreeOptions(true, false, true));
        RecoveredState state = new RecoveredState(tree, true);
        Recovery.Recovered recovered =
                new Recovery(disk, disk, RecoveryOptions.DEFAULT).recover(state);
        assertThat(recovered).isEqualTo(new Recovery.Recovered(LAST_ZXID, zxid, LAST_ZXID - zxid));
        assertThat(state.finish()).isZero();
        assertThat(state.damagedSnapshots()).isZero();
        assertThat(tree.znodeCount()).isEqualTo(24);
        assertThat(tree.ephemeralCount()).isEqualTo(3);
        assertThat(tree.sessions()).hasSize(2);
    }

    private static long zxid(String snapshot) {
        return Long.parseLong(snapshot.split("\\.", -1)[1], 16);
    }

    @Test
    void aServerServesIt() throws Exception {
        var config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(null, List.of("dataDir=" + data, "extendedTypesEnabled=true"))
                        .config()
                        .withClientPort(
                                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
        try (ZabraServer server = ZabraServer.start(config);
                WireClient client = WireClient.open(server.clientPort())) {
            for (String path :
                    List.of(
                            "/plain/child",
                            "/pläin-名前",
                            "/sequence-0000000002",
                            "/container/member",
                            "/ttl",
                            "/multi",
                            "/ephemeral-0",
                            "/zookeeper/quota/plain/zookeeper_limits")) {
                assertThat(client.exists(path)).as(path).isZero();
            }
            assertThat(client.exists("/gone")).isEqualTo(ErrorCode.NONODE.code());
            assertThat(client.exists("/never")).isEqualTo(ErrorCode.NONODE.code());
            assertThat(
                            client.call(
                                    OpCode.GET_DATA,
                                    out -> out.writeString("/owned").writeBoolean(false)))
                    .isEqualTo(ErrorCode.NOAUTH.code());
            assertThat(client.create("/read-only/x", 0)).isEqualTo(ErrorCode.NOAUTH.code());
        }
    }
}
