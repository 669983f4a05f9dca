package zabra.tools.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Counters;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.consensus.quorum.Membership;
import zabra.protocol.ErrorCode;
import zabra.tools.ensemble.ChangeRequest.Action;

/** One change from the wish to the ensemble that serves with its new members. */
class ChangeRunnerTest {
    private static final Membership THREE = FakeEnsemble.members(3, 7);
    private static final EnsembleStatus BEFORE = FakeEnsemble.healthy(THREE);

    private final FakeEnsemble servers = new FakeEnsemble();
    private final List<String> steps = new ArrayList<>();
    private Duration timeout = Duration.ofMinutes(1);
    private ChangeRunner runner;
    private boolean observerFirst;

    private static MembershipChange change(Action action, String... words) throws IOException {
        return MembershipChange.of(ChangeRequest.parse(action, List.of(words)), THREE)
                .orElseThrow();
    }

    private static MembershipChange addition() throws IOException {
        return change(Action.ADD, "4=zk4:2888:3888;2181");
    }

    private EnsembleStatus run(MembershipChange change, EnsembleStatus before) throws Exception {
        runner = new ChangeRunner(servers, steps::add, _ -> {}, timeout, Duration.ZERO);
        return runner.run(change, before, observerFirst);
    }

    private static EnsembleStatus after(MembershipChange change) {
        Membership next = change.next();
        return FakeEnsemble.healthy(next.withVersion(next.version() + 1));
    }

    private static EnsembleStatus fourth(Mode mode, long behind) {
        return FakeEnsemble.with(BEFORE, FakeEnsemble.server(4, mode, behind));
    }

    @Test
    void aServerIsAddedOnceItHasCaughtUp() throws Exception {
        MembershipChange change = addition();
        servers.sees(fourth(Mode.SILENT, 0))
                .sees(fourth(Mode.SEARCHING, 0))
                .seesNobody()
                .sees(fourth(Mode.ELSEWHERE, 0))
                .sees(fourth(Mode.FOLLOWING, 7))
                .sees(fourth(Mode.FOLLOWING, 0))
                .seesNobody()
                .sees(after(change));
        assertThat(run(change, BEFORE).isMember(4)).isTrue();
        assertThat(servers.changes).containsExactly(change);
        assertThat(steps)
                .containsSubsequence(
                        "Add server 4 at zk4, which will vote.",
                        "Server 4 does not answer: connection refused.",
                        "  reconfigEnabled=true",
                        "  server.1=zk1:2888:3888:participant;0.0.0.0:2181",
                        "  server.4=zk4:2888:3888:participant;0.0.0.0:2181",
                        "Server 4 follows the leader and has all data.",
                        "The change is made. Waiting until all have their new roles.");
        assertThat(runner.state()).startsWith("The change is made");
    }

    @Test
    void aServerThatNeverFollowsChangesNothing() throws Exception {
        timeout = Duration.ZERO;
        servers.sees(fourth(Mode.FOLLOWING, 12));
        assertThatThrownBy(() -> run(addition(), BEFORE))
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "Server 4 has not caught up: it follows, 12 transactions behind. Nothing"
                                + " was changed");
        assertThat(servers.changes).isEmpty();
        assertThat(runner.state()).isEqualTo("Nothing was changed.");
    }

    /** The others would elect nobody if the change were made now. */
    @Test
    void aChangeThatLeavesNoQuorumIsNotSent() throws Exception {
        EnsembleStatus two = FakeEnsemble.with(BEFORE, FakeEnsemble.server(3, Mode.SILENT, 0));
        servers.sees(two);
        assertThatThrownBy(() -> run(change(Action.REMOVE, "2"), two))
                .hasMessageContaining("This would leave no working quorum: of the 2 voters")
                .hasMessageEndingWith("Bring back server 3 first");
        assertThat(servers.changes).isEmpty();
        MembershipChange removal = change(Action.REMOVE, "3");
        servers.sees(after(removal));
        assertThat(run(removal, two).hasQuorum()).isTrue();
    }

    @Test
    void whoMayNotIsToldBeforeAnythingElse() throws IOException {
        servers.notAllowed = new RefusedException(ErrorCode.NOAUTH, "");
        assertThatThrownBy(() -> run(addition(), BEFORE)).hasMessageContaining("--auth-file");
        Membership fixed = THREE.withVersion(0);
        MembershipChange change =
                MembershipChange.of(ChangeRequest.parse(Action.REMOVE, List.of("7")), fixed)
                        .orElseThrow();
        assertThatThrownBy(() -> run(change, FakeEnsemble.healthy(fixed)))
                .hasMessageContaining("reconfigEnabled=true");
        assertThat(steps).isEmpty();
    }

    @Test
    void aRefusalIsExplained() throws Exception {
        MembershipChange change = change(Action.REMOVE, "7");
        servers.sees(after(change)).refuses(ErrorCode.BADVERSION);
        assertThatThrownBy(() -> run(change, BEFORE))
                .hasMessageStartingWith("Somebody else has just changed the members");
        assertThat(runner.state()).isEqualTo("Nothing was changed.");
    }

    /** The leader that is removed may close the connection before the answer is there. */
    @Test
    void aLostConnectionDoesNotRepeatWhatWasDone() throws Exception {
        MembershipChange change = change(Action.REMOVE, "1");
        servers.refuses(ErrorCode.CONNECTIONLOSS).seesNobody().sees(after(change));
        assertThat(run(change, BEFORE).isMember(1)).isFalse();
        assertThat(servers.changes).hasSize(1);
    }

    @Test
    void aLostConnectionIsTriedAgainWhereNothingWasDone() throws Exception {
        MembershipChange change = change(Action.DEMOTE, "3");
        servers.refuses(ErrorCode.CONNECTIONLOSS).sees(BEFORE).sees(after(change));
        assertThat(run(change, BEFORE).membership().voters()).containsExactly(1L, 2L);
        assertThat(servers.changes).hasSize(2);
    }

    /** An observer that is to vote still observes for a moment. */
    @Test
    void theNewRoleIsAwaited() throws Exception {
        MembershipChange change = change(Action.PROMOTE, "7");
        EnsembleStatus settled = after(change);
        servers.sees(FakeEnsemble.with(settled, FakeEnsemble.server(7, Mode.OBSERVING, 0)))
                .sees(FakeEnsemble.with(settled, FakeEnsemble.server(7, Mode.SEARCHING, 0)))
                .sees(settled);
        assertThat(run(change, BEFORE)).isSameAs(settled);
    }

    @Test
    void aServerThatTheLeaderCannotConnectToIsNotAdded() {
        servers.sees(fourth(Mode.FOLLOWING, 0)).reachable = false;
        assertThatThrownBy(() -> run(addition(), BEFORE))
                .hasMessageContaining("cannot connect to server 4")
                .hasMessageEndingWith("Nothing was changed");
        assertThat(servers.changes).isEmpty();
    }

    @Test
    void membersWithoutAClientPortGetTheirsWhenAServerIsAdded() throws Exception {
        Membership plain = Membership.parse("server.1=zk1:1:2\nserver.2=zk2:1:2\nversion=5");
        MembershipChange change =
                MembershipChange.of(
                                ChangeRequest.parse(Action.ADD, List.of("3=zk3:1:2;2181")), plain)
                        .orElseThrow();
        servers.sees(after(change));
        run(change, FakeEnsemble.healthy(plain));
        assertThat(servers.changes.getFirst().request().members().lines())
                .hasSize(3)
                .allMatch(line -> line.endsWith(";0.0.0.0:2181"));
    }

    @Test
    void observerFirstAddsTheServerBeforeItFollows() throws Exception {
        observerFirst = true;
        MembershipChange change = change(Action.REPLACE, "3", "4=zk4:2888:3888;2181");
        EnsembleStatus observing = after(change.observerFirst());
        servers.sees(FakeEnsemble.with(observing, FakeEnsemble.server(4, Mode.SEARCHING, 0)))
                .sees(observing)
                .sees(after(change));
        run(change, BEFORE);
        assertThat(servers.changes)
                .map(each -> each.next().voters().toString())
                .containsExactly("[1, 2, 3]", "[1, 2, 4]");
        assertThat(servers.changes.getLast().present()).isEqualTo(observing.membership());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlaceholderObservesIfTheChangeNeedsTheNewVote(boolean wasInterrupted) throws Exception {
        observerFirst = true;
        ChangeRequest request = ChangeRequest.parse(Action.ADD, List.of("2=zk2:2888:3888;2181"));
        Membership one = FakeEnsemble.members(1);
        Membership observed =
                Membership.parse(one.lines() + "\nserver.250=zk2:1:2:observer\nversion=100000001");
        EnsembleStatus joined =
                FakeEnsemble.with(
                        FakeEnsemble.healthy(observed), FakeEnsemble.server(2, Mode.FOLLOWING, 0));

        servers.sees(joined).sees(joined).sees(FakeEnsemble.healthy(FakeEnsemble.members(2)));
        Membership present = wasInterrupted ? observed : one;

        run(MembershipChange.of(request, present).orElseThrow(), FakeEnsemble.healthy(present));

        assertThat(servers.changes).hasSize(wasInterrupted ? 1 : 2);
        assertThat(servers.changes.getLast().present()).isEqualTo(observed);
        assertThat(servers.changes.getLast().next().members()).containsOnlyKeys(1L, 2L);
        if (!wasInterrupted) {
            assertThat(servers.changes.getFirst().next().members()).isEqualTo(observed.members());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeftPlaceholderGoesAlsoIfItIsNoLongerNeeded(boolean withOption) throws Exception {
        observerFirst = withOption;
        servers.tls = true;
        Membership left =
                Membership.parse(THREE.lines() + "\nserver.250=zk4:1:2:observer\nversion=7");
        ChangeRequest request =
                ChangeRequest.parse(Action.ADD, List.of("4=zk4:2888:3888;2181;2281"));
        MembershipChange change = MembershipChange.of(request, left).orElseThrow();
        EnsembleStatus before = FakeEnsemble.healthy(left);
        servers.sees(FakeEnsemble.with(before, FakeEnsemble.server(4, Mode.FOLLOWING, 0)))
                .sees(FakeEnsemble.healthy(FakeEnsemble.members(4)));

        run(change, before);

        assertThat(servers.changes).hasSize(1);
        assertThat(servers.changes.getFirst().next().members())
                .containsOnlyKeys(1L, 2L, 3L, 4L, 7L);
        assertThat(steps).noneMatch(step -> step.contains("client port"));
    }

    @Test
    void aWrongCertificateEndsTheWait() throws Exception {
        EnsembleStatus wrong =
                FakeEnsemble.with(
                        BEFORE,
                        new MemberStatus(
                                4,
                                "zk4:2181",
                                Mode.SILENT,
                                "",
                                -1,
                                Counters.UNKNOWN,
                                "",
                                "no name matches",
                                Obstacle.WRONG_CERTIFICATE,
                                Optional.empty()));
        servers.sees(wrong);
        for (EnsembleStatus first : List.of(BEFORE, wrong)) {
            assertThatThrownBy(() -> run(addition(), first))
                    .hasMessageContaining("its certificate is not accepted: no name matches");
        }
        assertThat(steps).noneMatch(step -> step.startsWith("Start server"));
        assertThat(servers.changes).isEmpty();
    }
}
