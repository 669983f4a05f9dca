package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.consensus.zab.Autocreate;
import zabra.fixtures.PlantedBug;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Violation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;

/** Plays the counterexamples of {@code LostDataModelTest} on whole servers. */
final class CounterexampleScenariosTest {
    private static final int SEEDS = 4;

    /** Longer than any wait of a voter without data. */
    private static final long LONG_MILLIS = 30_000;

    enum Scenario {
        TWO_OF_FOUR_HELP_A_LAGGING_VOTER(seed -> new Run(seed, 4).helpALaggingVoter()),
        A_VOTER_MISSES_THE_COMMIT_OF_A_CHANGE(
                seed -> new Run(seed, 2).missTheCommit(Autocreate.TRUE)),
        A_VOTER_MISSES_THE_COMMIT_WITH_AGREED(
                seed -> new Run(seed, 2).missTheCommit(Autocreate.AGREED)),
        ONLY_THE_VOTER_THAT_MISSED_THE_COMMIT_HAS_DATA(
                seed -> new Run(seed, 2).keepOnlyTheOpenChange()),
        AN_OPEN_CHANGE_NEEDS_AN_EMPTY_OLD_VOTER(seed -> new Run(seed, 3).needAnOldVoter()),
        AN_OPEN_CHANGE_ADDS_AN_EMPTY_VOTER(
                seed -> new Run(seed, 2).addAVoterWithoutData(Machine::replaceDisk)),
        AN_OPEN_CHANGE_ADDS_A_VOTER_WITHOUT_ITS_LOG(
                seed -> new Run(seed, 2).addAVoterWithoutData(LostDataScenariosTest::loseLog)),
        AN_OPEN_CHANGE_NEEDS_AN_EMPTY_NEW_VOTER(seed -> new Run(seed, 2).needANewVoter()),
        A_PROMISE_OUTLIVES_ITS_DISK(seed -> promiseAndLoseTheDisk(new LateVotes(seed, 5)));

        @SuppressWarnings("ImmutableEnumChecker")
        private final LongConsumer steps;

        Scenario(LongConsumer steps) {
            this.steps = steps;
        }
    }

    @ParameterizedTest
    @EnumSource
    void holds(Scenario scenario) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            scenario.steps.accept(seed);
        }
    }

    /** Runs in the class loader of the planted bug. */
    public record Failure(String scenario) implements Supplier<String> {
        @Override
        public String get() {
            try {
                new CounterexampleScenariosTest().holds(Scenario.valueOf(scenario));
                return "none";
            } catch (AssertionError | Violation broken) {
                return broken.getMessage();
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "a leader ignores the mark of a promise, TWO_OF_FOUR_HELP_A_LAGGING_VOTER, history stays",
        "a promise outlives its link, A_PROMISE_OUTLIVES_ITS_DISK, history stays",
        "the quorums of one membership are enough, A_VOTER_MISSES_THE_COMMIT_OF_A_CHANGE, history"
                + " stays",
        "the quorums of one membership are enough, A_VOTER_MISSES_THE_COMMIT_WITH_AGREED, history"
                + " stays",
        "an empty voter ignores a change that it has only heard of,"
                + " AN_OPEN_CHANGE_ADDS_A_VOTER_WITHOUT_ITS_LOG, all running servers serve",
        "an empty voter relies on a quorum of the old members,"
                + " AN_OPEN_CHANGE_NEEDS_AN_EMPTY_OLD_VOTER, all running servers serve",
        "an empty server takes no part in the change that adds it,"
                + " AN_OPEN_CHANGE_NEEDS_AN_EMPTY_NEW_VOTER, all running servers serve"
    })
    void findsThePlantedBug(String bug, String scenario, String failure, @TempDir Path directory)
            throws Exception {
        assertThat(PlantedBug.named(bug).run(Failure.class, directory, scenario)).contains(failure);
    }

    /** The ordinary scenarios already play these counterexamples. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "a voter without data never waits, AN_EMPTY_VOTER_WAITS_FOR_THE_THIRD",
        "a voter with a copy does not wait, AN_EMPTY_VOTER_WAITS_FOR_THE_THIRD",
        "a copy counts as data, AN_INTACT_LOG_BEATS_THE_EPOCHS_OF_LOST_LOGS",
        "a copy counts for nothing, THE_NEWEST_SNAPSHOT_WINS_ON_A_SLOW_DISK"
    })
    void anOrdinaryScenarioFindsThePlantedBug(String bug, String scenario, @TempDir Path directory)
            throws Exception {
        assertThat(
                        PlantedBug.named(bug)
                                .run(LostDataScenariosTest.Verdict.class, directory, scenario))
                .isEqualTo("broken");
    }

    /**
     * A second leader gathers promises while the first one still serves. One voter promises, loses
     * its disk, and copies from the first leader. Timely votes would let neither leader get the
     * followers for that, so some votes come late.
     */
    private static void promiseAndLoseTheDisk(LateVotes ensemble) {
        Run run = new Run(ensemble);
        ScriptedClient client = run.write("/a");
        Machine first = ensemble.leader();
        Machine lagging = ensemble.follower(0);
        Machine returning = ensemble.follower(1);
        Machine forgetful = ensemble.follower(2);
        Machine second = ensemble.follower(3);

        ensemble.delay(returning, QuorumMessage.LeaderInfo.class);
        int promises = ensemble.sent(QuorumMessage.AckEpoch.class).size();
        for (Machine machine : List.of(returning, forgetful, second)) {
            ensemble.cut(machine, first);
            ensemble.cut(machine, lagging);
            machine.kill();
            ensemble.start(machine);
        }
        ensemble.await(
                "a promise", () -> ensemble.sent(QuorumMessage.AckEpoch.class).size() > promises);
        ensemble.run(100);
        returning.kill();
        forgetful.kill();
        ensemble.run(100);
        forgetful.replaceDisk();
        ensemble.breakDelayedLink(returning);

        ensemble.network().mendAll();
        List.of(first, returning, forgetful).forEach(each -> ensemble.cut(each, second));
        ensemble.network().blockPort(lagging.name(), second.name() + ":" + Ensembles.ELECTION_PORT);
        ensemble.network().blockPort(second.name(), lagging.name() + ":" + Ensembles.ELECTION_PORT);
        ensemble.start(returning, forgetful);
        ensemble.run(1_000);
        ensemble.deliver(returning, first, second);
        ensemble.await("the copy", () -> returning.isServing() && forgetful.isServing());
        List.of(first, returning, forgetful).forEach(each -> ensemble.cut(each, lagging));
        ensemble.complete(client.create("/b"));

        lagging.kill();
        ensemble.start(lagging);
        ensemble.run(1_000);
        ensemble.deliver(lagging, second, second, returning, forgetful);
        ensemble.run(1_000);
        assertThat(lagging.acceptedEpoch()).isGreaterThan(first.currentEpoch());

        ensemble.killAll();
        ensemble.network().mendAll();
        ensemble.machines().forEach(ensemble::start);
        run.assertAllHave("/b");
    }

    private record Run(ScriptedEnsemble ensemble) {
        Run {
            ensemble.machines().forEach(Machine::calm);
        }

        Run(long seed, int voters) {
            this(ScriptedEnsemble.ofVoters(seed, voters));
        }

        /**
         * Nobody reaches the only voter with the write, so that voter withdraws. The helpers have
         * lost only their logs, because empty voters would first try to copy that voter's tree.
         */
        void helpALaggingVoter() {
            ScriptedClient client = write("/a");
            Machine best = ensemble.leader();
            ensemble.delay(ensemble.follower(0), QuorumMessage.Proposal.class);
            ensemble.complete(client.create("/b"));
            ensemble.killAll();
            LostDataScenariosTest.loseLog(ensemble.follower(1));
            LostDataScenariosTest.loseLog(ensemble.follower(2));

            for (Machine machine : ensemble.machines()) {
                ensemble.network().blockPort(machine.name(), Ensembles.quorumPort(best));
                ensemble.start(machine);
            }
            ensemble.run(4 * LONG_MILLIS);
            ensemble.network().mendAll();
            assertAllHave("/b");
        }

        /** The leader and the added voter acknowledge a write, as a quorum of the new members. */
        void missTheCommit(Autocreate autocreate) {
            ScriptedClient client = write("/a");
            Machine leader = ensemble.leader();
            Machine behind = ensemble.follower(0);
            Machine added = addAVoterBehind(client, behind);
            ensemble.complete(client.create("/b"));
            ensemble.killAll();
            ensemble.machines().forEach(each -> each.setAutocreate(autocreate));
            leader.replaceDisk();

            ensemble.start(leader, behind);
            ensemble.run(LONG_MILLIS);
            ensemble.start(added);
            assertAllHave("/b");
        }

        /** No promise can show that the survivor has each write, but all voters run. */
        void keepOnlyTheOpenChange() {
            Machine added = addAVoterBehind(write("/a"), ensemble.follower(0));
            restartAllAfter(Machine::replaceDisk, ensemble.leader(), added);
        }

        private Machine addAVoterBehind(ScriptedClient client, Machine behind) {
            Machine added = ensemble.addLearner();
            added.calm();
            ensemble.delay(behind, QuorumMessage.CommitAndActivate.class);
            ensemble.complete(client.addMember(added.self()));
            return added;
        }

        /** The two voters with data are a quorum of only the old members. */
        void needAnOldVoter() {
            ScriptedClient client = write("/a");
            proposeInVain(client, ensemble.leader(), ensemble.follower(0));
            restartAllAfter(Machine::replaceDisk, ensemble.follower(0));
        }

        /** The old voter without data must see that the added server runs, and has none. */
        void addAVoterWithoutData(Consumer<Machine> loss) {
            Machine added = ensemble.serving().addLearner();
            ScriptedClient client = write("/a");
            proposeInVain(client, ensemble.leader(), ensemble.follower(0), added);
            restartAllAfter(loss, ensemble.follower(0), added);
        }

        /** The added server replaces the follower, so each quorum of the new members needs it. */
        void needANewVoter() {
            ScriptedClient client = write("/a");
            Machine added = ensemble.addLearner();
            proposeInVain(client, ensemble.leader(), added);
            restartAllAfter(Machine::replaceDisk, added);
        }

        /** Only the leader logs this change. */
        private void proposeInVain(ScriptedClient client, Machine... voters) {
            Machine leader = ensemble.leader();
            ensemble.machines().stream()
                    .filter(each -> each != leader)
                    .forEach(each -> ensemble.delay(each, QuorumMessage.Proposal.class));
            var _ = client.reconfigure(ScriptedEnsemble.voters(voters));
            ensemble.run(200);
            assertThat(leader.member().zab().memberships().proposed()).isPresent();
            client.walkAway();
        }

        private void restartAllAfter(Consumer<Machine> loss, Machine... lost) {
            ensemble.killAll();
            List.of(lost).forEach(loss);
            ensemble.machines().forEach(ensemble::start);
            assertAllHave("/a");
        }

        ScriptedClient write(String path) {
            ScriptedClient client = ensemble.serving().connect(ensemble.leader());
            ensemble.complete(client.create(path));
            ensemble.run(100);
            return client;
        }

        void assertAllHave(String path) {
            ensemble.serving().run(5_000);
            for (Machine machine : ensemble.machines()) {
                ensemble.complete(ensemble.connect(machine).get(path, false));
            }
        }
    }
}
