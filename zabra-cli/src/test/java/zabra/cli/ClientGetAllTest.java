package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.ZabraServer;

/** {@link ZabraClient#getAll} against a real server. */
class ClientGetAllTest {
    @Test
    void returnsZnodesInOrderAndNullForMissingOnes(@TempDir Path directory) throws Exception {
        try (ZabraServer server = TestServer.start(directory, "preAllocSize=0");
                ZabraClient client =
                        ZabraClient.to("127.0.0.1:" + server.clientPort() + "/app").connect()) {
            client.create("/", new byte[] {1}).await();
            client.create("/a", new byte[] {2}).await();
            assertThat(client.getAll(List.of("/a", "/missing", "/")).await())
                    .extracting(znode -> znode == null ? null : znode.data())
                    .containsExactly(new byte[] {2}, null, new byte[] {1});

            client.setAcl("/a", List.of(new Acl(Acl.WRITE, Id.ANYONE)), 0).await();
            assertThatThrownBy(client.getAll(List.of("/", "/a"))::await).hasMessage("not allowed");
        }
    }
}
