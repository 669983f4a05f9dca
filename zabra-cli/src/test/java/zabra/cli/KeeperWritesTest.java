package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.server.ZabraServer;

/** The client and the shell, on servers with and without ClickHouse Keeper's requests. */
final class KeeperWritesTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deleteallUsesThemWhereTheyAreOffered(boolean offered, @TempDir Path data)
            throws Exception {
        try (ZabraServer server =
                        TestServer.start(
                                data,
                                "admin.enableServer=false",
                                "4lw.commands.whitelist=*",
                                "keeper.extensions=" + offered);
                ZabraClient client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            assertThat(client.offersKeeperWrites().await()).isEqualTo(offered);
            client.create("/a", null).await();
            (offered
                            ? client.createIfNotExists("/a/b", null, Acl.OPEN)
                            : client.create("/a/b", null))
                    .await();
            String address = "--server=127.0.0.1:" + server.clientPort();

            assertThat(Run.of("shell", address, "deleteall", "/a").code()).isZero();
            assertThat(client.getAll(List.of("/a", "/a/b")).await()).containsExactly(null, null);
            assertThat(Run.of("ask", address, "mntr").out().contains("remove_recursive"))
                    .isEqualTo(offered);
            assertThat(Run.of("shell", address, "deleteall", "/a").code()).isOne();
        }
    }
}
