package zabra.consensus.zab.handover;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.handover.FakeServer.EPOCH;
import static zabra.consensus.zab.handover.FakeServer.LAST;

import org.junit.jupiter.api.Test;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Prepare;

final class LeaderChangeTest {
    private final FakeServer server = new FakeServer();
    private final LeaderChange change = new LeaderChange(server, 2, EPOCH);

    @Test
    void reservesAnEpochOnlyOnce() {
        assertThat(change.prepare(new Prepare(3, EPOCH + 1))).isTrue();
        assertThat(server.asked()).containsExactly("store 5", "expect 3 in 5");
        server.acceptedEpoch = EPOCH + 1;
        assertThat(change.prepare(new Prepare(4, EPOCH + 1))).isTrue();
        assertThat(server.asked()).containsExactly("expect 4 in 0");
    }

    @Test
    void refusesToPrepareForTheSameLeaderAStrangerOrAnotherEpoch() {
        assertThat(change.prepare(new Prepare(2, EPOCH + 1))).isFalse();
        assertThat(change.prepare(new Prepare(9, EPOCH + 1))).isFalse();
        assertThat(change.prepare(new Prepare(3, EPOCH + 2))).isFalse();
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void refusesAHandoverToAStrangerOrBeforeAllIsDelivered() {
        assertThat(change.handOver(new HandOver(9, LAST, 2))).isFalse();
        server.delivered = LAST - 1;
        assertThat(change.handOver(new HandOver(3, LAST, 2))).isFalse();
        assertThat(change.handOver(new HandOver(3, LAST - 1, 2))).isFalse();
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void onlyTheSuccessorNeedsAllOnItsDisk() {
        server.durable = LAST - 1;
        assertThat(change.handOver(new HandOver(1, LAST, 2))).isFalse();
        assertThat(change.handOver(new HandOver(3, LAST, 2))).isTrue();
        assertThat(server.asked()).containsExactly("change to 3");
    }
}
