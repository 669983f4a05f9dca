package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.Reach;
import zabra.protocol.Zxid;
import zabra.tree.prepare.PrepareOptions;

/** Changes of the members that a leader makes by itself, as for a StatefulSet. */
final class MemberChangesTest {
    private static final String FOURTH = "server.4=host4:1:2:participant;2181";

    private final Members members = new Members(3, MemberOptions.DEFAULT);
    private Members.One leader;

    @BeforeEach
    void start() {
        members.zabOptions = ZabOptions::withReconfiguration;
        members.prepareOptions =
                new PrepareOptions(
                        false, false, true, true, true, PrepareOptions.TXN_BYTES_MAX_DEFAULT);
        leader = members.startAll().leader();
    }

    private void change(Members.One at, String joining, String leaving, long version) {
        at.harness.peer.replica().changeMembers(joining, leaving, version);
        members.settle();
    }

    private static Membership inTree(Members.One one) {
        return Membership.parse(one.harness.peer.tree().ensemble());
    }

    @Test
    void everyTreeShowsTheMembersInForce() {
        assertThat(inTree(members.follower()).version()).isEqualTo(Zxid.of(1, 0));
        change(leader, FOURTH, null, -1);
        for (long sid = 1; sid <= 3; sid++) {
            assertThat(inTree(members.member(sid)).voters()).containsExactly(1L, 2L, 3L, 4L);
            assertThat(members.member(sid).stored).isEqualTo(Memberships.of(inTree(leader)));
            assertThat(members.member(sid).harness.mismatches).isEmpty();
        }
    }

    @Test
    void aFollowerChangesNothingAndARefusalSaysWhy() {
        change(members.follower(), FOURTH, null, -1);
        change(leader, FOURTH, null, 7);
        assertThat(inTree(leader).voters()).hasSize(3);
        assertThat(leader.harness.warnings)
                .containsExactly("members refused: the version in force is 100000000, not 7");
    }

    @Test
    void aProbeChangesNothingAndNamesANewVoterThatCannotBeReached() {
        change(leader, FOURTH, null, MembershipRequest.PROBE_VERSION);
        leader.reach = Reach.PENDING;
        change(leader, FOURTH, null, MembershipRequest.PROBE_VERSION);
        change(leader, "server.4", null, MembershipRequest.PROBE_VERSION);
        leader.reach = Reach.failed("host4: refused");
        change(leader, FOURTH, null, MembershipRequest.PROBE_VERSION);
        assertThat(inTree(leader).voters()).hasSize(3);
        assertThat(leader.harness.warnings)
                .containsExactly(
                        "members refused: this leader cannot connect to server 4 at host4:"
                                + " refused");
    }
}
