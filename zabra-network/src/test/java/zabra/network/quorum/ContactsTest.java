package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.network.quorum.TestEnsemble.vote;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.consensus.quorum.Member;
import zabra.network.quorum.RecordingInbox.Reachable;
import zabra.network.quorum.RecordingInbox.Vote;
import zabra.network.quorum.TestEnsemble.Server;
import zabra.peer.ensemble.Contact;

/** What operators are told of election connections. */
@Timeout(60)
class ContactsTest {
    private final TestEnsemble ensemble = new TestEnsemble();

    @AfterEach
    void stop() {
        ensemble.names.slowAnswers.complete(null);
        ensemble.close();
    }

    @Test
    void everyOtherMemberHasItsEntryAndItsProblem() {
        ensemble.absent(1);
        ensemble.named(Member.parse(4, "unknown:2888:3888"));
        Server three = ensemble.start(3);
        Server two = ensemble.start(2);
        String one = address(1);
        assertThat(three.network().contacts())
                .containsExactly(
                        new Contact(1, one, false, ""),
                        new Contact(2, address(2), false, ""),
                        new Contact(4, "unknown:3888", false, ""));

        three.network().port().dialVoters();
        for (int i = 0; i < 3; i++) {
            three.inbox().next(Reachable.class);
        }
        assertThat(three.network().contacts())
                .containsExactly(
                        new Contact(1, one, false, "connection refused"),
                        new Contact(
                                2,
                                address(2),
                                false,
                                "it accepts connections, but does not answer: it may be frozen"),
                        new Contact(
                                4, "unknown:3888", false, "host name unknown cannot be resolved"));

        assertThat(two.inbox().next(Reachable.class)).isEqualTo(new Reachable(3, true));
        two.vote(3, vote(7));
        three.inbox().next(Vote.class);
        assertThat(three.network().contacts().get(1))
                .isEqualTo(new Contact(2, address(2), true, ""));
        ensemble.stop(2);
        assertThat(three.inbox().next(Reachable.class)).isEqualTo(new Reachable(2, false));
        assertThat(three.network().contacts().get(1).answers()).isFalse();
        assertThat(three.network().contacts().get(1).problem()).isNotEmpty();
    }

    @Test
    void membersAreLookedUpInAdvanceAndASlowLookUpIsBlamedOnDns() throws Exception {
        ensemble.named(Member.parse(1, "slow:2888:3888"));
        Server two =
                ensemble.start(
                        2, new QuorumOptions(false, 1, 1, 1, TestEnsemble.OPTIONS.connections()));
        ensemble.names.slowAsked.get();

        two.network().port().dialVoters();
        assertThat(two.inbox().next()).isEqualTo(new Reachable(1, false));
        assertThat(two.network().contacts().getFirst().problem())
                .isEqualTo("DNS has not answered for slow");
    }

    private String address(long sid) {
        return ensemble.membership()
                .members()
                .get(sid)
                .endpoints()
                .getFirst()
                .electionAddress()
                .toString();
    }
}
