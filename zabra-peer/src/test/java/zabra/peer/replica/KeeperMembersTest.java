package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.peer.exchange.Extensions;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

final class KeeperMembersTest {
    private static final Membership TWO =
            Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nversion=0");
    private static final Membership THREE =
            Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nversion=1");
    private static final Notification VOTE = Notification.of(PeerState.LOOKING, 1, 0, 1, 0, "");

    private final Extensions extensions =
            new Extensions(new Extensions.Options(true, List.of()), false);
    private final KeeperMembers keeper = new KeeperMembers(extensions, 1, TWO);

    @Test
    void theWritesAreAnnouncedWhileAllVotersHaveSaidYes() {
        assertThat(extensions.hasKeeperOnAllVoters()).isFalse();
        keeper.voted(2, keeper.announce(VOTE));
        assertThat(extensions.hasKeeperOnAllVoters()).isTrue();
        keeper.changed(THREE);
        assertThat(extensions.hasKeeperOnAllVoters()).isFalse();
        assertThat(keeper.unheard()).containsExactly(3L);
    }

    @Test
    void onlyAServerThatHasSaidNoIsRefused() {
        keeper.voted(7, VOTE);
        assertThat(keeper.isSharedWith(7)).isFalse();
        assertThat(keeper.isSharedWith(2)).isTrue();
    }

    @Test
    void strangersDoNotKeepAVoterOut() {
        for (long stranger = 100; stranger < 2_000; stranger++) {
            keeper.voted(stranger, VOTE);
        }
        keeper.voted(2, VOTE);
        assertThat(keeper.isSharedWith(2)).isFalse();
        assertThat(keeper.isSharedWith(1_999)).as("it is not remembered").isTrue();
    }

    @Test
    void aServerWithoutTheExtensionsSharesAndAsksNothing() {
        KeeperMembers plain =
                new KeeperMembers(new Extensions(Extensions.Options.NONE, false), 1, TWO);
        assertThat(plain.announce(VOTE).keeper()).isFalse();
        assertThat(plain.isSharedWith(2)).isFalse();
        assertThat(plain.unheard()).isEmpty();
    }
}
