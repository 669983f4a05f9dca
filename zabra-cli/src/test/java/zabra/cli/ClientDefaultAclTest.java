package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.client.recipes.EphemeralZnode;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.Lock;
import zabra.client.recipes.ReadWriteLock;
import zabra.client.recipes.Semaphore;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.server.ZabraServer;

/** A znode gets the client's default ACL, unless its request names one. */
final class ClientDefaultAclTest {
    private static final List<Acl> OWN = List.of(new Acl(Acl.ALL, new Id("ip", "127.0.0.1")));
    private static final byte[] DATA = {1};

    @Test
    void eachCreateAndEachRecipeUsesIt(@TempDir Path data) throws Exception {
        try (ZabraServer server =
                        TestServer.start(data, "preAllocSize=0", "keeper.extensions=true");
                ZabraClient client =
                        ZabraClient.to("127.0.0.1:" + server.clientPort())
                                .defaultAcl(OWN)
                                .connect()) {
            client.create("/a", DATA).await();
            client.create("/a/ephemeral", DATA, CreateMode.EPHEMERAL).await();
            client.createWithParents("/a/parent/child", DATA).await();
            client.createOrSet("/a/set/child", DATA).await();
            client.createIfNotExists("/a/new", DATA).await();
            client.multi(
                            List.of(
                                    new Operation.Create("/a/multi", DATA),
                                    new Operation.Create(
                                            "/open", DATA, CreateMode.EPHEMERAL, Acl.OPEN)))
                    .await();
            new Lock(client, "/a/lock").acquire();
            new ReadWriteLock(client, "/a/shared").readLock().acquire();
            new Semaphore(client, "/a/permits", 2).permit().acquire();
            new LeaderElection(client, "/a/leader").campaign("me");
            new Counter(client, "/a/counter").add(1).await();
            EphemeralZnode.start(client, "/a/kept/me", DATA).created().await();
            Group.start(client, "/a/group").join("me", DATA).await();

            assertSubtreeHasOwnAcl(client, "/a");
            assertThat(client.getAcl("/open").await().acl()).isEqualTo(Acl.OPEN);
        }
    }

    private static void assertSubtreeHasOwnAcl(ZabraClient client, String path)
            throws InterruptedException {
        assertThat(client.getAcl(path).await().acl()).as(path).isEqualTo(OWN);
        for (String name : client.children(path).await().names()) {
            assertSubtreeHasOwnAcl(client, Paths.child(path, name));
        }
    }
}
