package zabra.peer.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;

final class LiveMembershipTest {
    @Test
    void aWildcardOfAnotherServerIsReplacedByItsConfiguredHost() {
        Membership file = Membership.parse("server.1=0.0.0.0:1:2\nserver.2=zk2:1:2");
        Membership agreed = Membership.parse("server.1=zk1:1:2\nserver.2=0.0.0.0:3:4\nversion=5");
        LiveMembership live =
                new LiveMembership(file.members().get(1L), file, Memberships.of(agreed));
        assertThat(live.everybody().members().get(2L)).hasToString("zk2:3:4:participant");
        assertThat(live.current()).isEqualTo(agreed);
    }
}
