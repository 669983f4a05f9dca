package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.limits.MemoryLimits;

/** A server that has no room for two trees unloads its own before it gets the leader's. */
final class UnloadedTreeTest {
    private static final int SERVERS = 5;

    private final Members members = new Members(SERVERS, MemberOptions.DEFAULT);
    private int readsOfUnloadedTree;

    @Test
    void aHeldClientIsDisconnectedBeforeItsLaneCanReadTheUnloadedTree() {
        members.peerOptions = members.peerOptions.with(MemoryLimits.ofHeap(32L << 20));
        for (long sid = 1; sid <= SERVERS; sid++) {
            members.start(sid);
        }
        members.pass(1_000);
        Members.One leader = members.leader();
        Members.One late = members.followers().get(1);
        PeerHarness.Client writer = members.connect(leader);
        PeerHarness.Client reader = members.connect(late);
        writer.create(1, "/a", "");
        for (int i = 0; i < 40; i++) {
            writer.create(2 + i, "/large" + i, "x".repeat(100_000));
            members.pass(10);
        }

        leader.harness.peer.resign();
        while (!leader.harness.peer.isHolding()) {
            members.step();
        }
        late.sendsSlowly();
        writer.setData(100, "/a", "missed");
        members.settle();
        assertThat(late.harness.peer.isHolding()).isTrue();
        readAfterEachMessage(late, reader);
        late.arrives();
        members.settle();

        assertThat(readsOfUnloadedTree).isPositive();
        assertThat(reader.errors()).isEmpty();
        assertThat(reader.transport.aborted).isTrue();
    }

    /** A lane has its own thread, so it can read in the middle of the replica's turn. */
    private void readAfterEachMessage(Members.One server, PeerHarness.Client reader) {
        Peer peer = server.harness.peer;
        server.runner =
                action -> {
                    action.run();
                    peer.replica()
                            .execute(() -> {
                                if (peer.tree().isUnloaded()) {
                                    reader.getData(++readsOfUnloadedTree, "/a", false);
                                }
                            });
                };
    }
}
