package zabra.tools.subtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.tools.connect.TestServer;
import zabra.tools.text.TreeOrder;

final class TreeWalkTest {
    @TempDir static Path home;
    private static TestServer server;
    private static ZabraClient client;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start(home);
        client = server.client();
        create(List.of("/t", "/t/b", "/t/a-", "/t/a", "/t/a/y", "/t/a/x", "/t/a/x/deep", "/t/b/z"));
        create(
                List.of(
                        "/shut",
                        "/shut/a",
                        "/shut/a/1",
                        "/shut/b",
                        "/shut/b/1",
                        "/shut/c",
                        "/shut/c/1"));
        client.setAcl("/shut/b", List.of(new Acl(Acl.ADMIN, Id.ANYONE)), -1).await();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void create(List<String> paths) throws InterruptedException {
        client.multi(
                        paths.stream()
                                .<Operation>map(path ->
                                        new Operation.Create(
                                                path, null, CreateMode.PERSISTENT, Acl.OPEN))
                                .toList())
                .await();
    }

    private static List<TreeWalk.Found> walk(String root, int depthMax)
            throws InterruptedException {
        List<TreeWalk.Found> found = new ArrayList<>();
        TreeWalk.walk(client, root, depthMax, found::add);
        return found;
    }

    private static List<String> paths(TreeWalk walk) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        for (TreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            paths.add(found.path());
        }
        return paths;
    }

    @Test
    void eachZnodeComesDirectlyBeforeItsSubtree() throws InterruptedException {
        assertThat(walk("/t", 9))
                .map(found -> found.depth() + found.path() + (found.last() ? " last" : ""))
                .containsExactly(
                        "0/t last",
                        "1/t/a",
                        "2/t/a/x",
                        "3/t/a/x/deep last",
                        "2/t/a/y last",
                        "1/t/a-",
                        "1/t/b last",
                        "2/t/b/z last");
    }

    @Test
    void aListHasAllChildrenBeforeTheirSubtrees() throws InterruptedException {
        assertThat(TreeWalk.list(client, "/t"))
                .containsExactly(
                        "/t", "/t/a", "/t/a-", "/t/b", "/t/a/x", "/t/a/y", "/t/a/x/deep", "/t/b/z");
    }

    @Test
    void theDeepestLevelHasStatsButNoChildren() throws InterruptedException {
        List<TreeWalk.Found> found = walk("/t", 1);
        assertThat(found).map(TreeWalk.Found::path).containsExactly("/t", "/t/a", "/t/a-", "/t/b");
        assertThat(found.get(1).children()).isEmpty();
        assertThat(found.get(1).stat().orElseThrow().numChildren()).isEqualTo(2);
    }

    @Test
    void aMissingRootFailsTheShellAndEndsACopy() throws InterruptedException {
        assertThatThrownBy(() -> walk("/none", 9))
                .isInstanceOfSatisfying(
                        ClientException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.NONODE));
        assertThat(paths(TreeWalk.of(client, "/none", _ -> true))).isEmpty();
    }

    @Test
    void aWalkContinuesAfterAnUnreadableZnodeBelowItsRoot() throws InterruptedException {
        assertThat(walk("/shut", 9))
                .map(found -> found.path() + (found.stat().isEmpty() ? "?" : ""))
                .containsExactly(
                        "/shut", "/shut/a", "/shut/a/1", "/shut/b?", "/shut/c", "/shut/c/1");
        assertThatThrownBy(() -> walk("/shut/b", 9)).isInstanceOf(ClientException.class);
    }

    @Test
    void aListFailsAtAnUnreadableZnodeAndNotBefore() {
        List<String> seen = new ArrayList<>();
        assertThatThrownBy(() -> TreeWalk.visit(client, "/shut", seen::add))
                .hasMessageContaining("/shut/b");
        assertThat(seen).containsExactly("/shut", "/shut/a", "/shut/b", "/shut/c", "/shut/a/1");
        assertThatThrownBy(() -> paths(TreeWalk.of(client, "/shut", _ -> true)))
                .hasMessageContaining("/shut/b");
    }

    @Test
    void aSubtreeThatIsNotEnteredIsNotRead() throws InterruptedException {
        assertThat(paths(TreeWalk.of(client, "/shut", path -> !path.equals("/shut/b"))))
                .containsExactly("/shut", "/shut/a", "/shut/a/1", "/shut/c", "/shut/c/1");
    }

    @Test
    void aZnodeThatIsDeletedDuringTheWalkIsSkipped() throws InterruptedException {
        create(List.of("/gone", "/gone/a", "/gone/b"));
        List<String> seen = new ArrayList<>();
        TreeWalk.walk(
                client,
                "/gone",
                9,
                found -> {
                    seen.add(found.path());
                    if (found.depth() == 0) {
                        client.delete("/gone/a", -1).join();
                    }
                });
        assertThat(seen).containsExactly("/gone", "/gone/b");
    }

    @Test
    void aWalkDoesNotReadFarAhead() throws InterruptedException {
        create(
                Stream.concat(
                                Stream.of("/wide"),
                                IntStream.range(1000, 2200).mapToObj(i -> "/wide/" + i))
                        .toList());
        TreeWalk walk = TreeWalk.of(client, "/wide", _ -> true);
        walk.next();
        assertThat(walk.next().path()).isEqualTo("/wide/1000");
        client.delete("/wide/2199", -1).await();
        assertThat(paths(walk)).hasSize(1198).endsWith("/wide/2198");
    }

    @Test
    void aRandomTreeOfManyRoundsIsWalkedInOrder() throws InterruptedException {
        Random random = new Random(1);
        List<String> paths = new ArrayList<>(List.of("/random"));
        for (int i = 0; i < 2500; i++) {
            String parent = paths.get(random.nextBoolean() ? 0 : random.nextInt(paths.size()));
            paths.add(parent + "/" + Integer.toString(i, 3).replace('2', '-'));
        }
        create(paths);
        paths.sort(TreeOrder::compare);
        assertThat(paths(TreeWalk.of(client, "/random", _ -> true))).isEqualTo(paths);
        assertThat(walk("/random", Integer.MAX_VALUE)).map(TreeWalk.Found::path).isEqualTo(paths);
    }
}
