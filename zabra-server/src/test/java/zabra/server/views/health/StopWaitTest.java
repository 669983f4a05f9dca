package zabra.server.views.health;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.server.views.health.Readiness.AWAY;
import static zabra.server.views.health.Readiness.IDLE;
import static zabra.server.views.health.Readiness.LEAVING;
import static zabra.server.views.health.Readiness.READY;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.consensus.quorum.Membership;

/** When a voter of three that was told to stop does so. */
final class StopWaitTest {
    private static final int TIMEOUT = 20;

    private final HealthPages pages = new HealthPages(() -> false, Optional.empty());
    private final Deque<Map<Long, Readiness>> answers = new ArrayDeque<>();
    private int pauses;
    private boolean answersLate;
    private MemberStatus.Obstacle third = MemberStatus.Obstacle.NONE;

    /**
     * How often server 2 waits before it stops; the others answer this, the last answer for ever.
     */
    @SafeVarargs
    private int pauses(Map<Long, Readiness>... others) {
        return pauses(List.of(1L, 2L, 3L), others);
    }

    @SafeVarargs
    private int pauses(List<Long> voters, Map<Long, Readiness>... others) {
        pages.running(new Liveness(Map.of(), () -> 0, 1000, 1000), Optional::empty, () -> "");
        answers.clear();
        for (Map<Long, Readiness> answer : others) {
            answers.add(answer);
        }
        pauses = 0;
        Membership members =
                Membership.parse(
                        voters.stream()
                                .map(sid -> "server." + sid + "=h" + sid + ":1:2\n")
                                .collect(Collectors.joining()));
        new StopWait(
                        2,
                        members,
                        this::answer,
                        () -> voters.stream().map(this::status).toList(),
                        pages)
                .await(() -> {
                    assertThat(ready()).isEqualTo(HealthPages.LEAVING);
                    return ++pauses < TIMEOUT;
                });
        assertThat(ready()).isEqualTo(HealthPages.STOPPING);
        return pauses;
    }

    private MemberStatus status(long sid) {
        if (sid == 2 && answersLate) {
            return MemberStatus.late(sid, "");
        }
        return MemberStatus.of(sid, "", sid == 2 ? Mode.LEADING : Mode.FOLLOWING, "")
                .with(sid == 3 ? third : MemberStatus.Obstacle.NONE);
    }

    @Test
    void waitsBrieflyForLateFacts() {
        third = MemberStatus.Obstacle.LATE;
        assertThat(pauses(others(READY, READY))).isEqualTo(StopWait.UNKNOWN_ROUNDS);
    }

    @Test
    void lateFactsOfItsOwnDoNotEndTheWaitForAMissingVoter() {
        answersLate = true;
        assertThat(pauses(others(AWAY, READY))).isEqualTo(TIMEOUT);
    }

    private Map<Long, Readiness> answer() {
        return answers.size() > 1 ? answers.remove() : answers.element();
    }

    private String ready() {
        return pages.pages().get("/readyz").answer(TestCalls.get("/readyz")).text();
    }

    private static Map<Long, Readiness> others(Readiness first, Readiness third) {
        return Map.of(1L, first, 3L, third);
    }

    @Test
    void stopsAtOnceWhereTheOthersAreAQuorum() {
        assertThat(pauses(others(READY, READY))).isZero();
    }

    @Test
    void waitsUntilTheOneThatIsDownIsBack() {
        assertThat(
                        pauses(
                                others(AWAY, READY),
                                others(AWAY, READY),
                                others(IDLE, READY),
                                others(READY, READY)))
                .isEqualTo(3);
    }

    @Test
    void doesNotWaitForEver() {
        assertThat(pauses(others(AWAY, READY))).isEqualTo(TIMEOUT);
    }

    @Test
    void stopsAtOnceWhereAllStop() {
        assertThat(pauses(others(LEAVING, LEAVING))).isZero();
        assertThat(pauses(others(AWAY, LEAVING))).isZero();
        assertThat(pauses(others(AWAY, AWAY))).isZero();
    }

    @Test
    void doesNotWaitWhereTheOthersCanNeverBeAQuorum() {
        assertThat(pauses(List.of(1L, 2L), Map.of(1L, READY))).isZero();
        assertThat(pauses(List.of(2L), Map.of())).isZero();
    }

    @Test
    void ofTwoThatWereToldTheHigherNumberStopsFirst() {
        assertThat(pauses(others(LEAVING, READY))).isZero();
        assertThat(pauses(others(READY, LEAVING))).isEqualTo(TIMEOUT);
    }

    @Test
    void asksAgainWhenItHasSaidThatItStops() {
        assertThat(pauses(others(READY, READY), others(READY, LEAVING), others(READY, READY)))
                .isEqualTo(1);
    }

    @Test
    void anElectionIsWaitedForAndAnEnsembleThatIsDownIsNot() {
        assertThat(pauses(others(AWAY, IDLE), others(AWAY, IDLE), others(AWAY, READY)))
                .isEqualTo(TIMEOUT);
        assertThat(pauses(others(AWAY, IDLE))).isEqualTo(StopWait.ELECTION_ROUNDS);
    }
}
