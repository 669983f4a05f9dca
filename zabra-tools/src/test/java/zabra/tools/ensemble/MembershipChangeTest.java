package zabra.tools.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.tools.ensemble.ChangeRequest.Action;

/** What a wish comes to with the members that there are. */
class MembershipChangeTest {
    private static final Membership MEMBERS = FakeEnsemble.members(3, 7);

    private static Optional<MembershipChange> change(
            Membership present, Action action, String... words) throws IOException {
        return MembershipChange.of(ChangeRequest.parse(action, List.of(words)), present);
    }

    private static MembershipChange change(Action action, String... words) throws IOException {
        return change(MEMBERS, action, words).orElseThrow();
    }

    private static void refuse(String why, Action action, String... words) {
        assertThatThrownBy(() -> change(MEMBERS, action, words))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
    }

    @Test
    void aServerIsAdded() throws IOException {
        MembershipChange change = change(Action.ADD, "4=zk4:2888:3888;2181");
        assertThat(change.next().voters()).containsExactly(1L, 2L, 3L, 4L);
        assertThat(change.request().members())
                .contains("server.4=zk4:2888:3888:participant;0.0.0.0:2181");

        assertThat(change.newcomer()).isPresent();
        assertThat(change.isIn(MEMBERS)).isFalse();
        assertThat(change.isIn(change.next())).isTrue();
    }

    @Test
    void theServerInThePlaceOfAnotherHasItsRole() throws IOException {
        MembershipChange change = change(Action.REPLACE, "7", "8=zk8:2888:3888;2181");
        assertThat(change.next().members().keySet()).containsExactly(1L, 2L, 3L, 8L);
        assertThat(change.next().voters()).containsExactly(1L, 2L, 3L);
        assertThat(change(Action.REPLACE, "7", "8=zk8:2888:3888:participant;2181").next().voters())
                .containsExactly(1L, 2L, 3L, 8L);
    }

    @Test
    void rolesChange() throws IOException {
        MembershipChange promoted = change(Action.PROMOTE, "7");
        assertThat(promoted.next().voters()).containsExactly(1L, 2L, 3L, 7L);
        assertThat(promoted.newcomer()).isEmpty();
        assertThat(promoted.isIn(MEMBERS)).isFalse();
        assertThat(change(Action.DEMOTE, "3").next().voters()).containsExactly(1L, 2L);
    }

    /** Curator would use only this server if it got one. */
    @Test
    void aMemberWithoutAClientPortKeepsItsLine() throws IOException {
        Membership old =
                Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2:observer");
        assertThat(change(old, Action.PROMOTE, "3").orElseThrow().request().members())
                .endsWith("server.3=c:1:2:participant");
    }

    @Test
    void whatIsSoAlreadyIsNoChange() throws IOException {
        assertThat(change(MEMBERS, Action.ADD, "3=zk3:2888:3888;2181")).isEmpty();
        assertThat(change(MEMBERS, Action.REMOVE, "9")).isEmpty();
        assertThat(change(MEMBERS, Action.REPLACE, "9", "3=zk3:2888:3888;2181")).isEmpty();
        assertThat(change(MEMBERS, Action.PROMOTE, "1")).isEmpty();
        assertThat(change(MEMBERS, Action.DEMOTE, "7")).isEmpty();
    }

    @Test
    void whatCannotBeMeantIsRefused() {
        refuse("Server 3 is a member already, as zk3", Action.ADD, "3=other:2888:3888;2181");
        refuse("servers 1 and 4 both use zk1:2888", Action.ADD, "4=zk1:2888:3889;2182");
        refuse("The members are 1, 2, 3 and 7", Action.PROMOTE, "9");
        refuse("zabra ensemble remove 1", Action.REPLACE, "1", "3=zk3:2888:3888;2181");
        Membership groups =
                Membership.parse("server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2\nversion=5");
        assertThatThrownBy(() -> change(groups, Action.REMOVE, "1"))
                .hasMessageContaining("all at once: zabra shell reconfig -file FILE");
    }
}
