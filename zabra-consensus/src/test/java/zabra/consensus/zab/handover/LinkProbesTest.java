package zabra.consensus.zab.handover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.quorum.QuorumMessage.Probe;
import zabra.protocol.quorum.QuorumMessage.Probed;

/** Only the leader and server 2 are Zabra. */
final class LinkProbesTest {

    private final FakeServer server = new FakeServer();
    private final LinkProbes probes = new LinkProbes(server, server);
    private final List<Probe> sent = server.follower(2).unanswered;

    LinkProbesTest() {
        server.learners().forEach(follower -> follower.zabra = follower.sid() == 2);
    }

    private List<String> results() {
        return probes.refresh(40_000, 10_000).stream()
                .flatMap(state -> state.result().stream())
                .map(LinkProbes.Result::problem)
                .toList();
    }

    private void answer(long member, Probe probe, String problem) {
        probes.answered(member, new Probed(probe.round(), probe.target(), problem));
    }

    @Test
    void zooKeeperMembersAreNeitherAskedNorProbed() {
        assertThat(results()).isEmpty();
        server.now = 1_000;
        assertThat(results()).isEmpty();
        server.now = 2_000;
        assertThat(results()).isEmpty();
        assertThat(sent).map(Probe::target).containsExactly(Probe.electionPort(1), 1L);
        assertThat(server.ownProbes).containsOnlyKeys(Probe.electionPort(2), 2L);
        assertThat(server.follower(3).unanswered).isEmpty();
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void aFailureIsProbedAgainSoonerThanASuccess() {
        assertThat(results()).isEmpty();
        answer(2, sent.removeFirst(), "refused");
        answer(2, sent.removeFirst(), "");
        server.now = 10_000;
        assertThat(results()).containsExactly("refused", "");
        assertThat(sent).map(Probe::target).containsExactly(Probe.electionPort(1));
    }

    @Test
    void lateAnswersAndThoseOfOtherMembersDoNotCount() {
        assertThat(results()).isEmpty();
        answer(3, sent.getFirst(), "");
        server.now = 20_000;
        assertThat(results()).isEmpty();
        answer(2, sent.getFirst(), "");
        assertThat(results()).isEmpty();
        answer(2, sent.getLast(), "");
        assertThat(results()).hasSize(1);
        server.follower(2).connected = false;
        assertThat(results()).isEmpty();
    }

    @Test
    void aMemberMakesOneProbeAfterTheOther() {
        assertThat(results()).isEmpty();
        assertThat(results()).isEmpty();
        assertThat(sent).hasSize(1);
        answer(2, sent.getFirst(), "");
        assertThat(sent).hasSize(2);
    }
}
