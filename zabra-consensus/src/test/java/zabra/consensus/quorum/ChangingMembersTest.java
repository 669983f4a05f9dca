package zabra.consensus.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangingMembersTest {
    private static final Membership PRESENT =
            Membership.parse(
                    "server.1=a:1:2;3\nserver.2=b:1:2;3\nserver.3=c:1:2:observer;3\nversion=5");
    private static final Membership NEXT =
            Membership.parse(
                    "server.1=a:1:2:observer;3\nserver.3=moved:1:2;3\nserver.4=d:1:2;3\nversion=8");

    private final List<Memberships> stored = new ArrayList<>();
    private final Roster roster = new Roster(1, Memberships.of(PRESENT), true, stored::add);

    @Test
    void aVersionThatIsKnownChangesNothing() {
        roster.logging(PRESENT);
        roster.learn(PRESENT);
        roster.hear(PRESENT);
        roster.replaced(Optional.of(PRESENT));
        assertThat(roster.adopt(PRESENT)).isFalse();
        assertThat(stored).isEmpty();
    }

    @Test
    void aProposalStaysUnlessTheAdoptedMembersIncludeIt() {
        roster.logging(NEXT);
        assertThat(roster.isMember(4)).isTrue();
        assertThat(roster.proposedWithin(7, 8)).isEqualTo(8);
        assertThat(roster.proposedWithin(8, 9)).isZero();
        roster.adopt(PRESENT.withVersion(6));
        assertThat(roster.now().proposed()).contains(NEXT);
        roster.adopt(NEXT);
        assertThat(roster.now()).isEqualTo(Memberships.of(NEXT));
    }

    @Test
    void everybodyHasTheAddressesInForceAndVotesIfItDoesInOneMembership() {
        Member self = Member.parse(9, "self:1:2");
        for (Memberships both :
                List.of(
                        new Memberships(PRESENT, Optional.of(NEXT)),
                        new Memberships(PRESENT, Optional.empty(), Optional.of(NEXT)))) {
            Membership all = both.everybody(self);
            assertThat(all.members()).containsOnlyKeys(1L, 2L, 3L, 4L, 9L);
            assertThat(all.voters()).containsExactly(1L, 2L, 3L, 4L);
            assertThat(all.text()).doesNotContain("moved");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:1:9;9", "a:9:2;9", "d:8:9;a:1", "d:8:9;9;a:1"})
    void twoServersCannotUseOnePort(String addresses) {
        MembershipRequest request = new MembershipRequest("server.4=" + addresses, null, null);
        assertThatThrownBy(() -> request.apply(PRESENT, 9))
                .hasMessageContaining("servers 1 and 4 both use");
    }

    @Test
    void wildcardsGetTheKnownHostsExceptTheOwn() {
        Membership wild =
                Membership.parse(
                        "server.1=0.0.0.0:1:2\nserver.2=0.0.0.0:1:2\nserver.7=g:1:2\nversion=5");
        assertThat(wild.withHostsOf(PRESENT, 1).text())
                .contains("server.1=0.0.0.0:1:2", "server.2=b:1:2", "server.7=g:1:2");
    }

    @Test
    void whatIsOnlyHeardIsPassedOnSoThatItsServersAreDialed() {
        roster.hear(NEXT);
        assertThat(stored)
                .singleElement()
                .extracting(Memberships::heard)
                .isEqualTo(Optional.of(NEXT));
    }

    @Test
    void otherWeightsAreOtherMembersAndZeroIsANumber() {
        String servers = "server.0=a:1:2\nserver.1=b:1:2\ngroup.1=0:1\nversion=1\nweight.0=";
        assertThat(Membership.parse(servers + 1).hasSameMembers(Membership.parse(servers + 2)))
                .isFalse();
    }

    @Test
    void aGroupWithoutWeightDoesNotCount() {
        Membership two =
                Membership.parse(
                        """
                        server.1=a:1:2
                        server.2=b:1:2
                        group.1=1
                        group.2=2
                        weight.2=0
                        version=1\
                        """);
        assertThat(two.quorums().containsQuorum(Set.of(1L))).isTrue();
    }

    @Test
    void anObserverOfBothMembershipsDoesNotVote() {
        Memberships both = new Memberships(PRESENT, Optional.of(PRESENT.withVersion(6)));
        assertThat(both.everybody(PRESENT.members().get(3L)).voters()).containsExactly(1L, 2L);
    }

    @Test
    void aServerIsOnlyListedUnderItsOwnNumber() {
        TreeMap<Long, Member> members = new TreeMap<>(PRESENT.members());
        members.put(7L, members.remove(3L));
        assertThatThrownBy(() -> new Membership(5, members, PRESENT.quorums()))
                .hasMessage("server 3 under 7");
    }

    @Test
    void aListOfAddressesCannotBeginWithAnEmptyOne() {
        assertThatThrownBy(() -> Member.parse(1, "|a:1:2"))
                .hasMessageContaining("not host:quorumPort:electionPort");
    }

    @Test
    void anotherClientPortLeavesTheOtherAddresses() {
        assertThat(Member.parse(1, "a:1:2;a:3;4").withClientPort(5))
                .isEqualTo(Member.parse(1, "a:1:2;5;4"));
    }
}
