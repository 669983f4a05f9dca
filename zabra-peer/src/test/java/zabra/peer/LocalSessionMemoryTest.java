package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.limits.MemoryKind;

final class LocalSessionMemoryTest {
    @Test
    void theBudgetKnowsLocalSessions() {
        Members members = Members.three(new MemberOptions(true, true, false));
        Members.One follower = members.follower();
        members.connect(follower);
        members.pass(10);
        assertThat(follower.harness.used(MemoryKind.SESSIONS)).isPositive();
    }
}
