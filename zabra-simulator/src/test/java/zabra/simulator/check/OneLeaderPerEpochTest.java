package zabra.simulator.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import zabra.protocol.quorum.QuorumMessage;

/** When a server with a new disk may forget its promises. */
final class OneLeaderPerEpochTest {
    private final OneLeaderPerEpoch rule = new OneLeaderPerEpoch(new RuleCounts());

    private void claim(String server) {
        rule.sent(new Ledger(server), "s3", "link", new QuorumMessage.NewLeader(1, ""));
    }

    @Test
    void aNewEnsembleForgetsOnlyTheAttemptsBeforeIt() {
        claim("s2");
        rule.beginsEmpty();
        claim("s1");
        assertThatThrownBy(() -> claim("s2")).hasMessageContaining("led by s1 and by s2");
    }

    @Test
    void nothingIsForgottenAfterAnEpochHasServed() {
        rule.serving(new Ledger("s2"), true, 1);
        rule.beginsEmpty();
        assertThatThrownBy(() -> claim("s1")).hasMessageContaining("led by s2 and by s1");
    }
}
