package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import zabra.consensus.zab.Ensemble.Server;
import zabra.protocol.quorum.QuorumMessage;

/** Members that come and go while the ensemble serves. */
final class MembershipChangeTest {
    private final Ensemble ensemble = Ensemble.changing(3, 0);

    private static String server(long sid) {
        return "server." + sid + "=" + Ensemble.member(sid, "participant");
    }

    private void startThree() {
        for (long sid = 1; sid <= 3; sid++) {
            ensemble.start(sid, 0, 0);
        }
        ensemble.run(500);
        assertThat(ensemble.serving()).containsExactly(1L, 2L, 3L);
    }

    private void assertAllHave(String voters, long... sids) {
        for (long sid : sids) {
            Server server = ensemble.servers.get(sid);
            assertThat(server.serving).as("server %d serves", sid).isTrue();
            assertThat(server.memberships.current().voters()).hasToString(voters);
            assertThat(server.memberships.proposed()).isEmpty();
            assertThat(server.memberships).isEqualTo(server.zab.memberships());
        }
    }

    /** All stop at once, lose what is not on their disks, and start again. */
    private void crashAll() {
        List<Server> all = new ArrayList<>();
        for (long sid : List.copyOf(ensemble.servers.keySet())) {
            all.add(ensemble.stop(sid));
        }
        for (Server server : all) {
            server.holdsDisk = false;
            ensemble.restart(server);
        }
    }

    @Test
    void theFirstLeaderGivesTheMembershipItsFirstVersion() {
        startThree();
        assertAllHave("[1, 2, 3]", 1, 2, 3);
        assertThat(ensemble.leader().memberships.current().version())
                .isEqualTo(ensemble.leader().zab.currentEpoch() << 32);
    }

    @Test
    void aNewServerFollowsFirstAndThenVotes() throws Exception {
        startThree();
        Server joiner = ensemble.startJoiner(4);
        ensemble.run(1_000);
        assertThat(joiner.serving).isTrue();
        assertThat(joiner.zab.role()).isEqualTo(Role.FOLLOWING);
        assertThat(joiner.memberships.current().voters()).containsExactly(1L, 2L, 3L);

        Server leader = ensemble.leader();
        leader.propose();
        long change = leader.change(server(4), null);
        leader.propose();
        ensemble.run(200);
        assertAllHave("[1, 2, 3, 4]", 1, 2, 3, 4);
        assertThat(joiner.memberships.current().version()).isEqualTo(change);
        assertThat(joiner.delivered).isEqualTo(change + 1);

        // Three of four are a quorum now, two are not.
        long gone = leader.sid == 1 ? 2 : 1;
        ensemble.stop(gone);
        ensemble.run(200);
        assertThat(leader.zab.isPrimary()).isTrue();
        ensemble.stop(leader.sid == 3 ? 2 : 3);
        ensemble.run(200);
        assertThat(leader.zab.isPrimary()).isFalse();
    }

    @Test
    void aLeaderThatIsRemovedHandsOverAndFollows() throws Exception {
        startThree();
        Server old = ensemble.leader();
        ensemble.startJoiner(4);
        ensemble.run(1_000);
        old.change(server(4), Long.toString(old.sid));
        ensemble.run(500);
        Server next = ensemble.leader();
        assertThat(next.sid).isNotEqualTo(old.sid);
        assertThat(old.zab.role()).isEqualTo(Role.FOLLOWING);
        assertThat(old.holds).as("its clients were kept").isTrue();
        next.propose();
        ensemble.run(100);
        TreeSet<Long> voters = new TreeSet<>(List.of(1L, 2L, 3L, 4L));
        voters.remove(old.sid);
        assertAllHave(voters.toString(), 1, 2, 3, 4);
        assertThat(old.delivered).isEqualTo(next.delivered);

        // It does not vote any more.
        ensemble.stop(next.sid);
        ensemble.run(1_000);
        assertThat(ensemble.leader().sid).isIn(voters);
        assertThat(old.serving).isTrue();
    }

    @Test
    void allServersCanBeReplacedOneByOne() throws Exception {
        startThree();
        for (long sid = 4; sid <= 6; sid++) {
            ensemble.startJoiner(sid);
            ensemble.run(1_000);
            ensemble.leader().change(server(sid), Long.toString(sid - 3));
            ensemble.run(1_000);
        }
        for (long sid = 1; sid <= 3; sid++) {
            ensemble.stop(sid);
        }
        ensemble.run(1_000);
        assertAllHave("[4, 5, 6]", 4, 5, 6);
    }

    /** Its configuration is old, but a server that it knows tells it the new one. */
    @Test
    void aServerThatWasAwayLearnsWhoBelongsNow() throws Exception {
        startThree();
        for (long sid = 4; sid <= 5; sid++) {
            ensemble.startJoiner(sid);
        }
        ensemble.run(1_000);
        Server away = ensemble.stop(ensemble.leader().sid == 1 ? 2 : 1);
        ensemble.run(500);
        ensemble.leader().change(server(4) + "," + server(5), null);
        ensemble.run(500);
        ensemble.restart(away);
        ensemble.run(1_000);
        assertAllHave("[1, 2, 3, 4, 5]", 1, 2, 3, 4, 5);
    }

    /** It knows nobody of those who are left. */
    @Test
    void aServerThatWasAwayWhileAllOthersWereReplacedIsFound() throws Exception {
        startThree();
        for (long sid = 4; sid <= 5; sid++) {
            ensemble.startJoiner(sid);
        }
        ensemble.run(1_000);
        Server away = ensemble.stop(3);
        ensemble.run(1_000);
        ensemble.leader().change(server(4) + "," + server(5), null);
        ensemble.run(500);
        ensemble.leader().change(null, "1,2");
        ensemble.run(1_000);
        ensemble.stop(1);
        ensemble.stop(2);
        ensemble.run(1_000);
        ensemble.restart(away);
        ensemble.run(3_000);
        assertAllHave("[3, 4, 5]", 3, 4, 5);
    }

    /** Until it is committed, a change needs a quorum of the old and of the new members. */
    @Test
    void aChangeThatOnlyTheOldMembersHaveIsNotInForce() throws Exception {
        startThree();
        for (long sid = 4; sid <= 5; sid++) {
            ensemble.startJoiner(sid);
        }
        ensemble.run(1_000);
        Server leader = ensemble.leader();
        ensemble.servers.get(4L).holdsDisk = true;
        ensemble.servers.get(5L).holdsDisk = true;
        // The new members would be 4, 5 and the leader.
        String others = "1,2,3".replace(leader.sid + ",", "").replace("," + leader.sid, "");
        long change = leader.change(server(4) + "," + server(5), others);
        ensemble.run(100);
        assertThat(leader.delivered).isLessThan(change);
        assertThat(leader.memberships.proposed()).isPresent();
        ensemble.servers.get(4L).holdsDisk = false;
        ensemble.run(100);
        assertThat(leader.delivered).isEqualTo(change);
        assertThat(leader.memberships.proposed()).isEmpty();
    }

    /** The new members have not logged the change when all servers crash. */
    @Test
    void aChangeThatOnlyTheOldMembersHaveIsFinishedAfterACrash() throws Exception {
        startThree();
        for (long sid = 4; sid <= 6; sid++) {
            ensemble.startJoiner(sid);
        }
        ensemble.run(1_000);
        for (long sid = 4; sid <= 6; sid++) {
            ensemble.servers.get(sid).holdsDisk = true;
        }
        Server leader = ensemble.leader();
        long change = leader.change(server(4) + "," + server(5) + "," + server(6), "1,2,3");
        ensemble.run(100);
        assertThat(leader.delivered).isLessThan(change);
        crashAll();
        ensemble.run(3_000);
        assertAllHave("[4, 5, 6]", 1, 2, 3, 4, 5, 6);
        assertThat(ensemble.leader().sid).isBetween(4L, 6L);
    }

    /** Only a new member can lead, and most of the old members have not heard of it. */
    @Test
    void aChangeThatHardlyAnyOldMemberHasIsFinishedAfterACrash() throws Exception {
        startThree();
        for (long sid = 4; sid <= 6; sid++) {
            ensemble.startJoiner(sid);
        }
        ensemble.run(1_000);
        Server leader = ensemble.leader();
        for (long sid = 1; sid <= 3; sid++) {
            ensemble.servers.get(sid).holdsDisk = sid != leader.sid;
        }
        leader.change(server(4) + "," + server(5) + "," + server(6), "1,2,3");
        ensemble.run(100);
        leader.holdsDisk = true;
        long last = leader.propose();
        ensemble.run(100);
        crashAll();
        ensemble.run(5_000);
        assertAllHave("[4, 5, 6]", 1, 2, 3, 4, 5, 6);
        assertThat(ensemble.leader().lastLogged()).isEqualTo(last);
    }

    @Test
    void anObserverBecomesAVoterAndAVoterAnObserver() throws Exception {
        Ensemble four = Ensemble.changing(3, 1);
        for (long sid = 1; sid <= 4; sid++) {
            four.start(sid, 0, 0);
        }
        four.run(500);
        Server leader = four.leader();
        long other = leader.sid == 1 ? 2 : 1;
        leader.change(
                server(4) + ",server." + other + "=" + Ensemble.member(other, "observer"), null);
        four.run(500);
        assertThat(four.servers.get(4L).zab.role()).isEqualTo(Role.FOLLOWING);
        assertThat(four.servers.get(other).zab.role()).isEqualTo(Role.OBSERVING);
        assertThat(four.serving()).containsExactly(1L, 2L, 3L, 4L);
        assertThat(four.leader().memberships.current().voters()).doesNotContain(other).hasSize(3);
    }

    /** After a crash it would be an observer, and the others would wait for its vote for ever. */
    @Test
    void aLeaderThatBecameAnObserverDoesNotCountForTheNextChange() throws Exception {
        startThree();
        Server leader = ensemble.leader();
        String other = leader.sid == 1 ? "2" : "1";
        leader.holdsDisk = true;
        leader.change("server." + leader.sid + "=" + Ensemble.member(leader.sid, "observer"), null);
        ensemble.settle();
        assertThat(leader.zab.memberships().current().voters()).doesNotContain(leader.sid);
        assertThatThrownBy(() -> leader.change(server(leader.sid), other))
                .isInstanceOf(MembershipRefusedException.class)
                .hasMessageContaining("too few of its voters");
    }

    /** Somebody connects to the leader's quorum port, and has not said who it is yet. */
    private static Link connectSilently(Server leader) {
        Link link =
                new Link() {
                    @Override
                    public void send(QuorumMessage message) {}

                    @Override
                    public void sendHistory(long after, long upTo) {}

                    @Override
                    public void close() {}
                };
        leader.zab.onAccepted(link);
        return link;
    }

    @Test
    void aSilentConnectionDoesNotDisturbAChange() {
        startThree();
        connectSilently(ensemble.leader());
        assertRefused(
                MembershipRefusedException.Reason.NO_QUORUM,
                server(4) + "," + server(5) + "," + server(6),
                null);
    }

    @Test
    void aSilentConnectionThatClosesDoesNotDisturbAHandover() {
        startThree();
        Server leader = ensemble.leader();
        Link silent = connectSilently(leader);
        leader.zab.resign();
        leader.zab.onClosed(silent);
        ensemble.run(500);
        assertThat(ensemble.leader()).isNotSameAs(leader);
    }

    @Test
    void refusesWhatCannotWork() throws Exception {
        startThree();
        Server leader = ensemble.leader();
        assertRefused(
                MembershipRefusedException.Reason.NO_QUORUM,
                server(4) + "," + server(5) + "," + server(6),
                null);
        assertRefused(MembershipRefusedException.Reason.INVALID, null, "1,2,3");
        assertRefused(MembershipRefusedException.Reason.INVALID, null, "1,2");
        assertRefused(MembershipRefusedException.Reason.INVALID, "server.4=host1:1:7;2181", null);
        assertRefused(
                MembershipRefusedException.Reason.INVALID,
                "server.1=host1:1:2|other:1:2:participant;2181",
                null);
        leader.change(server(4), null);
        assertRefused(MembershipRefusedException.Reason.IN_PROGRESS, server(5), null);
    }

    private void assertRefused(
            MembershipRefusedException.Reason reason, String joining, String leaving) {
        assertThatThrownBy(() -> ensemble.leader().change(joining, leaving))
                .isInstanceOfSatisfying(
                        MembershipRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(reason));
    }
}
