package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.consensus.Alone;
import zabra.consensus.Consensus;
import zabra.consensus.Effects;
import zabra.protocol.quorum.QuorumMessage.Proposal;

final class PendingSyncsTest {
    @Test
    void aBarrierOfAnEarlierRoleReachesNobody() {
        List<Long> tokens = new ArrayList<>();
        Consensus alone =
                new Alone(
                        0,
                        new Effects() {
                            @Override
                            public void append(Proposal proposal) {}

                            @Override
                            public void deliver(long zxid) {}

                            @Override
                            public void reached(long token) {
                                tokens.add(token);
                            }
                        });
        List<String> reached = new ArrayList<>();
        PendingSyncs syncs = new PendingSyncs();
        syncs.add(() -> reached.add("old"), alone);
        syncs.abandon();
        syncs.add(() -> reached.add("new"), alone);
        syncs.reached(tokens.get(0));
        assertThat(reached).isEmpty();
        syncs.reached(tokens.get(1));
        assertThat(reached).containsExactly("new");
    }
}
