package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.PeerHarness.Client;
import zabra.peer.durable.StepResult;
import zabra.protocol.OpCode;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/** Many empty containers, without {@code znode.container.maxPerMinute}. */
final class ContainerBacklogTest {
    private static final int CONTAINER = 4;
    private static final int COUNT = 3_000;

    private final PeerHarness server = new PeerHarness();

    /** Returns a client, a millisecond before the first check. */
    private Client leaveContainers() {
        Client client = server.connect();
        for (int i = 0; i < COUNT; i++) {
            leaveContainer(client, "/c" + i);
        }
        server.pass(59_999);
        assertThat(containers()).isEqualTo(COUNT);
        return server.connect();
    }

    private void leaveContainer(Client client, String path) {
        client.request(1, OpCode.CREATE_CONTAINER, PeerHarness.createBody(path, "", CONTAINER));
        client.create(2, path + "/lock", "");
        client.request(3, OpCode.DELETE, out -> out.writeString(path + "/lock").writeInt(-1));
        server.sync();
    }

    private int containers() {
        return server.peer.tree().containersAfter("", COUNT).size();
    }

    @Test
    void theyGoAsFastAsTheDiskAllows() {
        leaveContainers();
        for (int commits = 0; commits < 20; commits++) {
            server.pass(1);
        }
        assertThat(containers()).isZero();
    }

    @Test
    void theyGoFasterThanAFloodOfWritesCouldLeaveThem() {
        Client client = leaveContainers();
        for (int commits = 0; commits < 6; commits++) {
            for (int turns = 0; turns < 3; turns++) {
                server.millis++;
                server.run();
            }
            for (int i = 0; i < COUNT / 6; i++) {
                client.setData(1, "/", "");
            }
            server.sync();
        }
        assertThat(containers()).isZero();
    }

    @Test
    void theyAlsoGoAfterTheRestoreOfAnOlderSnapshot() {
        leaveContainers();
        for (int commits = 0; commits < 20; commits++) {
            server.pass(1);
        }
        var _ = server.peer.replica().restoration().begin(new DataTree(TreeOptions.DEFAULT));
        server.sync();
        server.journal.flushed.clear();
        server.peer.replica().performed(server.journal.steps.getLast(), new StepResult(true, null));
        server.run();

        for (int checks = 0; checks < 2; checks++) {
            Client client = server.connect();
            for (int i = 0; i < COUNT / 10; i++) {
                leaveContainer(client, "/c" + i);
            }
            server.pass(60_000);
            for (int commits = 0; commits < 20; commits++) {
                server.pass(1);
            }
            assertThat(containers()).isZero();
        }
    }

    @Test
    void aWriteWaitsBehindFewDeletesWhileTheDiskIsSlow() {
        Client client = leaveContainers();
        for (int millis = 0; millis < 100; millis++) {
            server.millis++;
            server.run();
        }
        client.create(1, "/other", "");
        server.sync();
        assertThat(client.xids()).containsExactly(1);
        assertThat(containers()).isEqualTo(COUNT - 256);
    }
}
