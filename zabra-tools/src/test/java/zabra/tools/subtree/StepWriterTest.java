package zabra.tools.subtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.export.Node;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.tools.connect.TestServer;
import zabra.tools.subtree.Step.Action;

/** The writer sends many ACLs at once, but keeps each order that matters. */
final class StepWriterTest {
    private static final List<Acl> OTHER = List.of(new Acl(Acl.ALL & ~Acl.DELETE, Id.ANYONE));
    private static final byte[] NEW = {1};

    @TempDir Path home;
    private TestServer server;
    private ZabraClient client;
    private StepWriter writer;

    /** The writer reports its progress after each round trip. */
    private final List<String> roundTrips = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        server = TestServer.start(home);
        client = server.client();
        writer = new StepWriter(client, roundTrips::add, _ -> {});
        client.create("/p", null).await();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Step step(Action action, String path) throws InterruptedException {
        Node live = Node.of(path, null, Acl.OPEN, client.get(path).await().stat(), 0);
        return new Step(action, live.with(Slice.of(NEW), OTHER, 0), live, 0);
    }

    private void write(Step... steps) throws Exception {
        for (Step step : steps) {
            writer.visit(step);
        }
        writer.finish();
    }

    /** Returns a step that must fail, because another client has changed the ACL. */
    private Step outdated(String path) throws InterruptedException {
        Step step = step(Action.SET_ACL, path);
        client.setAcl(path, Acl.OPEN, ZabraClient.ANY_VERSION).await();
        return step;
    }

    @Test
    void theDataAndTheAclsOfManyZnodesTakeTwoRoundTrips() throws Exception {
        for (int i = 0; i < 300; i++) {
            client.create("/p/" + i, null).await();
            writer.visit(step(Action.SET_DATA, "/p/" + i));
            writer.visit(step(Action.SET_ACL, "/p/" + i));
        }
        writer.finish();
        assertThat(roundTrips).containsExactly("Made 300 writes", "Made 600 writes");
        assertThat(client.getAcl("/p/299").await().acl()).isEqualTo(OTHER);
    }

    @Test
    void manyNarrowedAclsTakeOneRoundTripBeforeTheData() throws Exception {
        for (int i = 0; i < 300; i++) {
            client.create("/p/" + i, null).await();
            writer.visit(step(Action.NARROW_ACL, "/p/" + i));
            writer.visit(step(Action.SET_DATA, "/p/" + i));
        }
        writer.finish();
        assertThat(roundTrips).containsExactly("Made 300 writes", "Made 600 writes");
    }

    @Test
    void noDataIsWrittenAfterTheNarrowingHasFailed() throws Exception {
        Step narrow = step(Action.NARROW_ACL, "/p");
        Step data = step(Action.SET_DATA, "/p");
        client.setAcl("/p", Acl.OPEN, ZabraClient.ANY_VERSION).await();
        assertThatIOException().isThrownBy(() -> write(narrow, data));
        assertThat(client.get("/p").await().data()).isNull();
    }

    @Test
    void noChildIsWrittenAfterTheAclOfItsParentHasFailed() throws Exception {
        client.create("/p/child", null).await();
        Step child = step(Action.SET_DATA, "/p/child");
        assertThatIOException()
                .isThrownBy(() -> write(outdated("/p"), child))
                .withMessageStartingWith("stopped at /p after 0 writes");
        assertThat(client.get("/p/child").await().data()).isNull();
    }

    @Test
    void aParentStaysOpenAfterTheAclOfItsChildHasFailed() throws Exception {
        client.create("/p/a", null).await();
        client.create("/p/b", null).await();
        Step sibling = step(Action.SET_ACL, "/p/b");
        Step parent = step(Action.CLOSE_ACL, "/p");
        assertThatIOException()
                .isThrownBy(() -> write(outdated("/p/a"), sibling, parent))
                .withMessageStartingWith("stopped at /p/a after 1 writes");
        assertThat(client.getAcl("/p").await().acl()).isEqualTo(Acl.OPEN);
    }
}
