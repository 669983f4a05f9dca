package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.server.config.ServerConfig;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.tree.DataTree;

/** Curator moves to the servers that /zookeeper/config names. */
final class StandaloneCopyTest {
    @Test
    void aStandaloneServerOnTheDataOfAnEnsembleNamesNoMembers(@TempDir Path directory)
            throws Exception {
        ServerConfig config = ServerConfig.standalone(directory, ClientPortOptions.ANY_FREE);
        DataTree tree = new DataTree(config.tree().tree());
        tree.describeEnsemble("server.1=production:1:2;2181\nversion=5", 5, 1);
        Disk disk = new FileSystemDisk(config.dirs().snapshotFiles(), true);
        new Snapshots(disk, disk, config.storage().compression(), true).write(tree.image());
        try (ZabraServer server = ZabraServer.start(config);
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.get("/zookeeper/config")).isEmpty();
        }
    }
}
