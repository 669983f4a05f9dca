package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Member;

final class NewMemberTest {
    /** The regular look-up comes only after ten seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    @Test
    void itsNameIsLookedUpBeforeItConnects() {
        try (TestEnsemble ensemble = new TestEnsemble()) {
            QuorumNetwork network = ensemble.start(1).network();
            // The loop has looked up the first members when it answers.
            assertThat(network.hasSeenAddressOf(2).join()).isFalse();
            ensemble.named(Member.parse(2, "slow:1:2"));
            ensemble.names.slowAnswers.complete(null);

            network.lookUpMembers();

            assertThat(ensemble.names.slowAsked).succeedsWithin(PATIENCE);
        }
    }
}
