package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.replica.ReplicaOptions;
import zabra.peer.stats.ReplicaStats;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** Requests that wait longer than {@code throttled_op_wait_time}, and what is measured of waits. */
final class ThrottledRequestsTest {
    private static final int WAIT_MILLIS = 50;

    private final PeerOptions defaults = PeerOptions.defaults(2000);
    private final PeerHarness harness =
            new PeerHarness(
                    new PeerOptions(
                            new ReplicaOptions(
                                    2000,
                                    WAIT_MILLIS,
                                    100_000,
                                    true,
                                    0,
                                    defaults.replica().containers()),
                            defaults.requests(),
                            defaults.admission(),
                            defaults.throttle(),
                            defaults.memory(),
                            defaults.extensions()));
    private final PeerHarness.Client client = harness.connect();
    private final ReplicaStats stats = harness.peer.replica().stats();

    @Test
    void aWriteThatHasWaitedTooLongIsRefusedButNotTheEndOfASession() {
        client.create(1, "/a", "");
        harness.pass(WAIT_MILLIS);
        client.create(2, "/b", "");
        harness.pass(WAIT_MILLIS + 1);
        client.request(3, OpCode.CLOSE_SESSION, _ -> {});
        harness.pass(WAIT_MILLIS + 1);
        assertThat(client.errors())
                .containsExactly(ErrorCode.OK, ErrorCode.THROTTLEDOP, ErrorCode.OK);
        assertThat(stats.throttledCount()).isOne();
    }

    @Test
    void eachStageOfAWriteIsMeasuredInMicroseconds() {
        client.create(1, "/a", "");
        client.getData(2, "/a", false);
        harness.millis += 3;
        harness.run();
        harness.pass(4);
        assertThat(stats.queued().max()).isEqualTo(3_000);
        assertThat(stats.commits().max()).isEqualTo(4_000);
        assertThat(stats.propagation().max()).isEqualTo(4_000);
        assertThat(stats.writes().max()).isEqualTo(7_000);
        assertThat(stats.reads().max()).isEqualTo(7_000);
        assertThat(stats.turns().max()).isEqualTo(2);
    }
}
