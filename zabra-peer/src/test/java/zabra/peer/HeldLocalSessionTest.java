package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.ensemble.MemberOptions;

/** A local session needs no lease, so only the end of the hold lets its client move on. */
final class HeldLocalSessionTest {
    @Test
    void aHighSyncLimitHoldsItForTwentyTicks() {
        Members members = new Members(3, new MemberOptions(true, true, false));
        members.zabOptions =
                usual ->
                        new ZabOptions(
                                usual.sid(),
                                usual.membership(),
                                usual.reconfig(),
                                new ZabOptions.Timing(Members.TICK, 100, 100, 200, 500),
                                usual.sync(),
                                usual.lastCounter());
        Members.One leader = members.startAll().leader();
        Members.One follower = members.follower();
        members.connect(follower);

        members.followers().forEach(each -> each.holdsDisk = true);
        leader.sendsSlowly();
        members.pass(19 * Members.TICK);
        assertThat(follower.harness.peer.isHolding()).isTrue();
        members.pass(2 * Members.TICK);

        assertThat(follower.harness.peer.isHolding()).isFalse();
    }
}
