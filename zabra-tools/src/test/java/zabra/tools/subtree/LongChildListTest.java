package zabra.tools.subtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ClientException;
import zabra.client.Created;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tools.connect.TestServer;

final class LongChildListTest {
    private static final String ADMINISTRATOR = "load.administrators=ip:127.0.0.1";

    @TempDir private Path home;

    @Test
    void readsAListThatIsTooLongForTheServersMemory() throws Exception {
        listsInPages(16, 3500);
    }

    @Test
    @Tag("soak")
    void readsAListThatIsTooLongForTheClient() throws Exception {
        listsInPages(256, 34_000);
    }

    private void listsInPages(int budgetMib, int count) throws Exception {
        try (TestServer server =
                TestServer.start(home, ADMINISTRATOR, "memory.budgetBytes=" + (budgetMib << 20))) {
            ZabraClient client = server.client();
            client.create("/queue", null).await();
            for (int from = 0; from < count; from += 100) {
                for (Reply<Created> reply :
                        IntStream.range(from, from + 100)
                                .mapToObj(
                                        i -> client.create("/queue/" + i + "n".repeat(2000), null))
                                .toList()) {
                    reply.await();
                }
            }
            assertThatThrownBy(() -> client.children("/queue").await())
                    .isInstanceOf(ClientException.class);

            assertThat(
                            TreeWalk.of(client, "/queue", _ -> true).next().children().stream()
                                    .distinct()
                                    .count())
                    .isEqualTo(count);
        }
    }

    @Test
    void anAdministratorGetsNoPageWithoutReadPermission() throws Exception {
        try (TestServer server = TestServer.start(home, ADMINISTRATOR)) {
            ZabraClient client = server.client();
            client.create("/shut", null).await();
            assertThat(client.get("/zookeeper/zabra/children/0/shut").await().data()).isNotEmpty();
            client.setAcl("/shut", List.of(new Acl(Acl.ADMIN, Id.ANYONE)), -1).await();

            assertThatThrownBy(() -> client.get("/zookeeper/zabra/children/0/shut").await())
                    .hasMessageContaining("not allowed");
        }
    }
}
