package zabra.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Proposal;

final class AloneTest implements Effects {
    private final List<String> asked = new ArrayList<>();
    private final Alone alone = new Alone(7, this);

    @Test
    void aTransactionIsDeliveredOnceWhenItIsDurable() {
        assertThat(alone.isPrimary()).isTrue();
        alone.propose(new Proposal(alone.nextZxid(), new byte[0]));
        alone.barrier(3, 0);
        alone.durable(7);
        alone.durable(8);
        alone.durable(8);
        assertThat(asked).containsExactly("append 8", "reached 3", "deliver 8");
    }

    @Test
    void aGapOrAReportOutsideTheProposalsIsABug() {
        assertThatIllegalStateException()
                .isThrownBy(() -> alone.propose(new Proposal(9, new byte[0])));
        assertThatIllegalStateException().isThrownBy(() -> alone.durable(8));
        assertThatIllegalStateException().isThrownBy(() -> alone.durable(6));
    }

    @Test
    void theNextEpochFollowsTheLastCounter() {
        alone.restart(Zxid.of(4, 0xffff_ffffL));
        assertThat(alone.nextZxid()).isEqualTo(Zxid.of(5, 1));
    }

    @Override
    public void append(Proposal proposal) {
        asked.add("append " + proposal.zxid());
    }

    @Override
    public void deliver(long zxid) {
        asked.add("deliver " + zxid);
    }

    @Override
    public void reached(long token) {
        asked.add("reached " + token);
    }
}
