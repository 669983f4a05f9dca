package zabra.server.serving.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.server.config.StatefulSetConfig;

class ScalingStepTest {
    private static final Member OBSERVER =
            Member.parse(101, "zk-observer-0.zk:2888:3888:observer;2181");

    private static final StatefulSetConfig SET = set(List.of());

    private static StatefulSetConfig set(List<Member> observers) {
        return new StatefulSetConfig("zk", 1, Member.parse(1, "zk-0.zk:2888:3888;2181"), observers);
    }

    private static Membership members(long... sids) {
        List<Member> members = new ArrayList<>();
        for (long sid : sids) {
            members.add(sid == OBSERVER.sid() ? OBSERVER : SET.member(sid));
        }
        return Membership.majority(7, members);
    }

    private static String next(int replicas, Membership present, Long... following) {
        return next(SET, replicas, present, following);
    }

    private static String next(
            StatefulSetConfig set, int replicas, Membership present, Long... following) {
        return ScalingStep.next(set, replicas, present, Set.of(following))
                .map(ScalingStep::toString)
                .orElse("");
    }

    @Test
    void aServerIsAddedWhenItFollows() {
        assertThat(next(5, members(1, 2, 3), 2L, 3L)).isEmpty();
        assertThat(next(5, members(1, 2, 3), 2L, 3L, 5L)).isEqualTo("add server 5");
        assertThat(next(5, members(1, 2, 3), 2L, 3L, 4L, 5L)).isEqualTo("add server 4");
        assertThat(next(3, members(1, 2, 3), 2L, 3L, 4L)).isEmpty();
    }

    @Test
    void theLastServersAreRemovedFirst() {
        assertThat(next(3, members(1, 2, 3, 4, 5))).isEqualTo("remove server 5");
        assertThat(next(3, members(1, 2, 3, 4))).isEqualTo("remove server 4");
        assertThat(next(1, members(1, 2))).isEqualTo("remove server 2");
    }

    /** To restore a backup, all pods are stopped and started again. */
    @Test
    void withoutReplicasTheMembersStay() {
        assertThat(next(0, members(1, 2, 3))).isEmpty();
    }

    @Test
    void observersAreThoseOfTheConfiguration() {
        StatefulSetConfig observed = set(List.of(OBSERVER));
        assertThat(next(observed, 3, members(1, 2, 3))).isEmpty();
        assertThat(next(observed, 3, members(1, 2, 3), 101L)).isEqualTo("add server 101");
        assertThat(next(observed, 3, members(1, 2, 3, 101))).isEmpty();
        // A leader with an older configuration does not remove what another one added.
        assertThat(next(3, members(1, 2, 3, 101), 101L)).isEmpty();
        assertThat(next(3, members(1, 2, 3, 101))).isEqualTo("remove server 101");
    }

    /** From any membership to any number of replicas, by changes that the ensemble accepts. */
    @Test
    void eachStepIsARequestAndTheLastOneReachesTheNumber() {
        for (int from = 1; from <= 7; from++) {
            for (int to = 1; to <= 7; to++) {
                Membership present = members(LongStream.rangeClosed(1, from).toArray());
                Set<Long> running = new TreeSet<>(Set.of(1L, 2L, 3L, 4L, 5L, 6L, 7L));
                int steps = 0;
                Optional<ScalingStep> step = ScalingStep.next(SET, to, present, running);
                while (step.isPresent()) {
                    ScalingStep next = step.get();
                    present =
                            new MembershipRequest(next.joiningText(), next.leavingText(), null)
                                    .apply(present, present.version() + 1);
                    steps++;
                    step = ScalingStep.next(SET, to, present, running);
                }
                assertThat(present.voters()).hasSize(to);
                assertThat(steps).isEqualTo(Math.abs(to - from));
            }
        }
    }
}
