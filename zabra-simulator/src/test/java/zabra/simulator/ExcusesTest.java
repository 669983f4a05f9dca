package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.consensus.zab.Role;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.machine.Machine;
import zabra.storage.EpochFiles;

/** The checks that excuse a wait or a serving survivor still refuse the neighbouring case. */
final class ExcusesTest {
    private final ScriptedEnsemble ensemble = new ScriptedEnsemble(1).judgingNothing().serving();
    private final List<Machine> machines = ensemble.machines();
    private int steps;

    private static boolean is(Machine machine, Role role) {
        return machine.tree() != null && machine.member().zab().role() == role;
    }

    private void isolate(Machine machine) {
        machines.stream()
                .filter(other -> other != machine)
                .forEach(other -> ensemble.cut(machine, other));
    }

    @Test
    void anElectionIsNotSplitWhileTheElectedServerHasAQuorum() {
        ensemble.killAll();
        isolate(machines.get(0));
        ensemble.rewrite(message -> message instanceof QuorumMessage.NewLeader ? null : message);
        machines.forEach(ensemble::start);
        Machine follower = machines.get(1);
        ensemble.await(
                "server 3 is elected without server 1",
                () ->
                        is(machines.get(0), Role.LOOKING)
                                && is(follower, Role.FOLLOWING)
                                && is(machines.get(2), Role.LEADING));
        assertThat(RecoveryTimes.isElectionSplit(machines)).isFalse();

        follower.kill();
        assertThat(RecoveryTimes.isElectionSplit(machines)).isTrue();
    }

    /** The follower returns with this promise, and reaches nobody. */
    private Machine returnCutOff(long promisedMore) throws IOException {
        Machine machine = ensemble.follower(0);
        machine.kill();
        long epoch = machine.currentEpoch();
        EpochFiles.create(machine.disk(), new EpochFiles.Epochs(epoch + promisedMore, epoch));
        isolate(machine);
        ensemble.start(machine);
        return machine;
    }

    private void assertLateAfter(long millis) {
        assertThatThrownBy(() -> DiskLoss.awaitServing(machines, ensemble::run))
                .hasMessageContaining("not all serve after " + millis + " ms");
    }

    @Test
    void aVoterThatHasPromisedTheLeadersEpochGetsNoMoreTime() throws IOException {
        returnCutOff(0);
        assertLateAfter(20_100);
    }

    @Test
    void aVoterThatHasPromisedMoreGetsOneInitLimit() throws IOException {
        Machine voter = returnCutOff(1);
        int initLimit = voter.options().tuning().timers().initLimit();
        assertLateAfter(20_100 + (long) initLimit * ScriptedEnsemble.TICK_MILLIS);
    }

    @Test
    void aHigherPromiseExcusesOnlyTheTimeThatItLasts() throws IOException {
        Machine voter = returnCutOff(1);
        ensemble.await("the voter runs", voter::isUp);
        assertThatThrownBy(() ->
                        DiskLoss.awaitServing(
                                machines,
                                millis -> {
                                    ensemble.run(millis);
                                    if (++steps > 10) {
                                        voter.kill();
                                    }
                                }))
                .hasMessageContaining("not all serve after 21100 ms");
    }

    @Test
    void aSurvivorWithAnIdMayServeOnlyItsOwnHistory() {
        ensemble.complete(ensemble.connect(ensemble.leader()).create("/kept"));
        ensemble.run(1_000);
        ensemble.killAll();
        SurvivorsKeepTheirId rule = new SurvivorsKeepTheirId();
        rule.remember(List.of(machines.getFirst()));
        machines.forEach(ensemble::start);
        ensemble.await("all serve", () -> machines.stream().allMatch(Machine::isServing));
        assertThatCode(() -> rule.check(new RuleCounts())).doesNotThrowAnyException();

        machines.forEach(Machine::loseDisk);
        machines.forEach(ensemble::start);
        ensemble.await("all serve", () -> machines.stream().allMatch(Machine::isServing));
        ensemble.run(1_000);
        assertThatThrownBy(() -> rule.check(new RuleCounts()))
                .hasMessageStartingWith(SurvivorsKeepTheirId.RULE);
    }
}
