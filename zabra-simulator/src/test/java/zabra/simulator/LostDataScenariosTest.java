package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Autocreate;
import zabra.fixtures.PlantedBug;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Violation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;

/** Voters without data, under the default settings: each row of the rule, and its planted bug. */
final class LostDataScenariosTest {
    private static final int SEEDS = 4;

    /** Longer than any wait of the rule. */
    private static final long LONG_MILLIS = 30_000;

    enum Scenario {
        AN_EMPTY_VOTER_WAITS_FOR_THE_THIRD(3, it -> it.waitsForTheThird(Machine::replaceDisk)),
        A_VOTER_WITHOUT_ITS_LOG_WAITS_FOR_THE_THIRD(
                3, it -> it.waitsForTheThird(LostDataScenariosTest::loseLog)),
        ONE_OF_TWO_GETS_AN_EMPTY_DISK(2, it -> it.heals(Machine::replaceDisk)),
        ONE_OF_TWO_IS_DAMAGED(2, it -> it.heals(Run::damage)),
        ONE_OF_TWO_LOSES_ITS_LOG(2, it -> it.heals(LostDataScenariosTest::loseLog)),
        THE_LEADER_OF_TWO_LOSES_ITS_DISK_IN_SILENCE(2, Run::replaceASilentLeader),
        ONE_OF_FOUR_IS_EMPTY_AND_ONE_IS_DOWN(4, Run::healsBesideAnAbsentVoter),
        TWO_EMPTY_VOTERS_COPY_THE_THIRD(3, Run::copyTheSurvivor),
        THREE_EMPTY_VOTERS_COPY_TWO(5, Run::copyTwoSurvivors),
        TWO_EMPTY_VOTERS_WAIT_FOR_A_VOTER_THAT_THEY_HAVE_HEARD(3, Run::waitForTheSurvivor),
        TWO_EMPTY_VOTERS_WAIT_FOR_A_SINGLE_SERVER(3, Run::waitForASingleServer),
        NOBODY_GIVES_UP_A_DAMAGED_VOTER(3, it -> it.waitBesideADamagedVoter(Machine::replaceDisk)),
        NOR_DOES_A_VOTER_WITHOUT_ITS_LOG(
                3, it -> it.waitBesideADamagedVoter(LostDataScenariosTest::loseLog)),
        THE_SURVIVOR_HAS_VOTED_FOR_A_LOST_DISK(5, Run::forgetALostCandidate),
        AN_INTACT_LOG_BEATS_THE_EPOCHS_OF_LOST_LOGS(3, Run::preferTheIntactLog),
        THE_NEWEST_SNAPSHOT_WINS_ON_A_SLOW_DISK(3, Run::awaitTheNewestSnapshot),
        ALL_VOTERS_LOSE_THEIR_LOGS(3, Run::goOnFromSnapshots),
        TWO_OF_THREE_BEGIN(3, Run::beginWithoutTheThird),
        A_VOTER_COPIES_AN_EMPTY_TREE_TWICE(2, Run::interruptTheCopyOfAnEmptyTree),
        WITH_AGREED_TWO_OF_THREE_WAIT(3, Run::waitWithAgreed),
        A_SURVIVOR_STAYS_OUT_OF_A_NEW_ENSEMBLE(3, Run::keepTheOldData),
        A_NEW_ENSEMBLE_WITHOUT_ZNODES_TAKES_THE_SURVIVORS_TREE(3, Run::giveWayToTheOldData),
        A_COPY_OF_A_FOREIGN_DISK_GIVES_WAY(3, Run::copyAForeignDisk),
        A_CRASH_WHILE_A_TREE_GIVES_WAY(3, Run::crashWhileGivingWay),
        A_PROMOTED_OBSERVER_DOES_NOT_VOTE_WITH_ITS_COPY(3, Run::loseAPromotedObserver),

        A_LATE_EPOCH_WITHOUT_ZNODES_OR_ID_GIVES_WAY(3, Run::joinWithALateEpoch),
        A_ROLLING_UPDATE_WITHOUT_VOLUMES(3, Run::replaceEachDiskInTurn),
        A_COPY_OUTLIVES_A_RESTART_AND_IS_PASSED_ON(3, Run::passACopyOn),
        A_COPY_HAS_THE_END_OF_THE_LOG(3, Run::copyAnUndeliveredWrite),
        AN_OPERATOR_GIVES_UP_THE_THIRD(3, it -> it.giveUpTheThird(Autocreate.TRUE)),
        AN_OPERATOR_GIVES_UP_THE_THIRD_WITH_AGREED(3, it -> it.giveUpTheThird(Autocreate.AGREED));

        private final int voters;

        @SuppressWarnings("ImmutableEnumChecker")
        private final Consumer<Run> steps;

        Scenario(int voters, Consumer<Run> steps) {
            this.voters = voters;
            this.steps = steps;
        }

        void run() {
            for (long seed = 1; seed <= SEEDS; seed++) {
                steps.accept(new Run(ScriptedEnsemble.ofVoters(seed, voters)));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void holds(Scenario scenario) {
        scenario.run();
    }

    /** Runs in the class loader of the planted bug. */
    public record Verdict(String scenario) implements Supplier<String> {
        @Override
        public String get() {
            try {
                Scenario.valueOf(scenario).run();
                return "holds";
            } catch (AssertionError | Violation broken) {
                return "broken";
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "an empty voter helps any quorum, AN_EMPTY_VOTER_WAITS_FOR_THE_THIRD",
        "a voter without its log does not wait, A_VOTER_WITHOUT_ITS_LOG_WAITS_FOR_THE_THIRD",
        "a voter without data helps nobody, ONE_OF_TWO_IS_DAMAGED",
        "empty voters wait although all run, TWO_EMPTY_VOTERS_COPY_THE_THIRD",
        "empty voters forget what they heard,"
                + " TWO_EMPTY_VOTERS_WAIT_FOR_A_VOTER_THAT_THEY_HAVE_HEARD",
        "an empty voter gives up a damaged one, NOBODY_GIVES_UP_A_DAMAGED_VOTER",
        "a follower does not believe its empty leader, THE_LEADER_OF_TWO_LOSES_ITS_DISK_IN_SILENCE",
        "a waiting voter copies nothing, A_ROLLING_UPDATE_WITHOUT_VOLUMES",
        "a start drops the copy, A_COPY_OUTLIVES_A_RESTART_AND_IS_PASSED_ON",
        "a copy has only the delivered transactions, A_COPY_HAS_THE_END_OF_THE_LOG",
        "no epochs are skipped for a voter that was given up, AN_OPERATOR_GIVES_UP_THE_THIRD",
        "a first start needs all voters, TWO_OF_THREE_BEGIN",
        "no server knows its ensemble, A_SURVIVOR_STAYS_OUT_OF_A_NEW_ENSEMBLE"
    })
    void findsThePlantedBug(String bug, String scenario, @TempDir Path directory) throws Exception {
        assertThat(PlantedBug.named(bug).run(Verdict.class, directory, scenario))
                .isEqualTo("broken");
    }

    static void loseLog(Machine machine) {
        try {
            for (String name : machine.logDisk().list()) {
                if (name.startsWith("log.")) {
                    machine.logDisk().delete(name);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        machine.corruption().filesLost();
    }

    /** One ensemble, whose servers have not read their disks yet. */
    private static final class Run {
        private final ScriptedEnsemble ensemble;
        private final List<Machine> all;

        Run(ScriptedEnsemble ensemble) {
            this.ensemble = ensemble;
            all = ensemble.machines();
            all.forEach(Machine::calm);
        }

        static void damage(Machine machine) {
            machine.corruption().damage("snapshot.");
            assertThat(machine.corruption().awaitsRepair()).isTrue();
        }

        void waitsForTheThird(Consumer<Machine> loss) {
            ScriptedClient client = write("/a");
            Machine leader = ensemble.leader();
            Machine lost = ensemble.follower(0);
            Machine lagging = ensemble.follower(1);
            ensemble.delay(lagging, QuorumMessage.Proposal.class);
            ensemble.complete(client.create("/b"));
            ensemble.killAll();
            loss.accept(lost);

            ensemble.start(lost, lagging);
            assertNobodyServes();
            ensemble.start(leader);
            assertAllHave("/b");
        }

        void heals(Consumer<Machine> loss) {
            write("/a");
            for (Machine machine : all) {
                machine.kill();
                loss.accept(machine);
                ensemble.start(machine);
                assertAllHave("/a");
                write("/b" + machine.sid());
            }
        }

        /** The follower does not wait for syncLimit, although its link stays open. */
        void replaceASilentLeader() {
            write("/a");
            Machine leader = ensemble.leader();
            for (int pick = 0; pick < 100; pick++) {
                ensemble.network().swallowOne();
            }
            leader.replaceDisk();
            ensemble.start(leader);
            ensemble.run(5_000);
            assertThat(all).allMatch(Machine::isServing);
            assertAllHave("/a");
        }

        void healsBesideAnAbsentVoter() {
            write("/a");
            ensemble.killAll();
            all.get(3).replaceDisk();

            ensemble.start(all.get(1), all.get(2), all.get(3));
            assertAllHave("/a");
            assertThat(ensemble.sent(QuorumMessage.AckEpoch.class))
                    .anyMatch(ack ->
                            ack.currentEpoch() == QuorumMessage.AckEpoch.WITHOUT_HISTORY
                                    && ack.lastZxid() > 0);
            assertThat(ensemble.sent(QuorumMessage.NewLeader.class).getLast().epoch())
                    .as("the supporter has kept its link")
                    .isEqualTo(2);
            // The voter has copied the tree before the election.
            assertThat(ensemble.sent(QuorumMessage.CopyRequest.class)).hasSize(1);
        }

        void copyTheSurvivor() {
            loseAllDisksBut(1);
            all.forEach(ensemble::start);
            assertAllHave("/a");
        }

        void copyTwoSurvivors() {
            loseAllDisksBut(2);
            all.subList(0, 4).forEach(ensemble::start);
            assertNobodyServes();
            ensemble.start(all.get(4));
            assertAllHave("/a");
        }

        /** The survivor gives no copy, as if it ran ZooKeeper. */
        void waitForTheSurvivor() {
            loseAllDisksBut(1);
            ensemble.rewrite(
                    message -> message instanceof QuorumMessage.CopyRequest ? null : message);
            ensemble.start(all.get(0), all.get(1));
            assertNobodyServes();
            all.get(0).kill();
            ensemble.start(all.get(2));
            assertNobodyServes();
            ensemble.start(all.get(0));
            assertAllHave("/a");
        }

        void waitForASingleServer() {
            all.get(0).kill();
            ensemble.run(1_000);
            all.subList(1, 3).forEach(each -> each.member().singleServers(Set.of(1L)));
            assertNobodyServes();
            ensemble.start(all.get(0));
            ensemble.serving();
        }

        void waitBesideADamagedVoter(Consumer<Machine> loss) {
            write("/a");
            ensemble.judgingNothing().killAll();
            damage(all.get(2));
            loss.accept(all.get(1));
            all.forEach(ensemble::start);
            assertNobodyServes();
        }

        void forgetALostCandidate() {
            write("/a");
            ensemble.judgingNothing().killAll();
            ensemble.start(all.getFirst(), all.getLast());
            ensemble.run(5_000);
            all.subList(1, all.size()).forEach(Machine::replaceDisk);
            all.forEach(ensemble::start);
            assertAllHave("/a");
        }

        void preferTheIntactLog() {
            write("/a");
            for (int start = 0; start < 2; start++) {
                ensemble.killAll();
                ensemble.start(all.get(1), all.get(2));
                ensemble.serving();
            }
            ensemble.judgingNothing().killAll();
            all.subList(1, 3).forEach(LostDataScenariosTest::loseLog);
            all.forEach(ensemble::start);
            assertAllHave("/a");
        }

        /** Only the first voter has a snapshot with the znode, which it has copied. */
        void awaitTheNewestSnapshot() {
            write("/a");
            Machine best = all.getFirst();
            best.replaceDisk();
            ensemble.start(best);
            write("/b");
            ensemble.judgingNothing().killAll();
            all.forEach(LostDataScenariosTest::loseLog);
            ensemble.start(best, all.get(1));
            ensemble.run(5_000);
            best.hangDataDisk(1_500_000);
            ensemble.start(all.get(2));
            assertAllHave("/a");
        }

        void goOnFromSnapshots() {
            write("/a");
            ensemble.judgingNothing().killAll();
            all.forEach(LostDataScenariosTest::loseLog);
            ensemble.start(all.get(0), all.get(1));
            assertNobodyServes();
            ensemble.start(all.get(2));
            write("/b");
            assertThat(all).anyMatch(each -> each.disk().exists("lostLog"));
        }

        void beginWithoutTheThird() {
            all.get(2).kill();
            write("/a");
            ensemble.start(all.get(2));
            assertAllHave("/a");
        }

        /** The first voter has an epoch and no transaction, and fails after it has sent that. */
        void interruptTheCopyOfAnEmptyTree() {
            Machine first = all.getFirst();
            Machine empty = all.getLast();
            ensemble.judgingNothing().delay(first, QuorumMessage.UpToDate.class);
            ensemble.await(
                    "an epoch", () -> !ensemble.sent(QuorumMessage.UpToDate.class).isEmpty());
            ensemble.killAll();
            ensemble.release();
            empty.replaceDisk();

            ensemble.delay(empty, QuorumMessage.NewLeader.class);
            ensemble.start(first, empty);
            ensemble.await(
                    "a request for the state",
                    () -> ensemble.sent(QuorumMessage.AckEpoch.class).getLast().lastZxid() < 0);
            ensemble.run(500);
            first.kill();
            ensemble.breakDelayedLink(empty);
            ensemble.start(first);
            write("/a");
        }

        void waitWithAgreed() {
            all.forEach(each -> each.setAutocreate(Autocreate.AGREED));
            all.get(2).kill();
            assertNobodyServes();
            ensemble.start(all.get(2));
            ensemble.serving();
        }

        /** The new ensemble has the higher epoch, and no znode that contradicts the old one. */
        void keepTheOldData() {
            beginBesideASurvivor();
            write("/new");
            int joins = ensemble.sent(QuorumMessage.FollowerInfo.class).size();
            ensemble.start(all.get(0));
            ensemble.run(LONG_MILLIS);
            assertThat(all.get(0).isServing()).isFalse();
            assertThat(ensemble.sent(QuorumMessage.FollowerInfo.class)).hasSize(joins);

            all.get(1).kill();
            ensemble.run(5_000);
            ensemble.start(all.get(1));
            ensemble.run(LONG_MILLIS);
            assertThat(all).map(Machine::isServing).containsExactly(false, true, true);
        }

        void giveWayToTheOldData() {
            beginBesideASurvivor();
            ensemble.start(all.get(0));
            all.get(1).kill();
            ensemble.run(5_000);
            ensemble.start(all.get(1));
            assertAllHave("/a");
        }

        /**
         * The third voter has the foreign disk, and gets an empty one when the mistake is noticed.
         */
        void copyAForeignDisk() {
            beginBesideASurvivor();
            write("/foreign");
            ensemble.killAll();
            all.get(1).replaceDisk();
            ensemble.start(all.get(1), all.get(2));
            assertNobodyServes();
            all.get(2).replaceDisk();
            ensemble.start(all.get(2));
            assertNobodyServes();
            ensemble.start(all.get(0));
            assertAllHave("/a");
            assertThat(all.get(1).disk().list()).anyMatch(name -> name.startsWith("replaced-"));
        }

        /** The second voter has later epochs than the survivor will ever have. */
        void crashWhileGivingWay() {
            beginBesideASurvivor();
            ensemble.killAll();
            all.get(2).replaceDisk();
            ensemble.start(all.get(0));
            for (int operations = 0; operations < 30; operations++) {
                ensemble.start(all.get(1));
                all.get(1).crashAtDisk(operations, true);
                ensemble.run(1_000);
                all.get(1).kill();
            }
            ensemble.start(all.get(1), all.get(2));
            assertAllHave("/a");
        }

        /** The file of the third server still calls it an observer. */
        void loseAPromotedObserver() {
            Machine[] servers = all.toArray(Machine[]::new);
            ensemble.judgingNothing().killAll();
            var file =
                    Membership.majority(
                            0,
                            List.of(
                                    Ensembles.candidate(1),
                                    Ensembles.candidate(2),
                                    Ensembles.observer(3)));
            all.forEach(each -> each.configure(file, true));
            ensemble.start(servers);
            ensemble.complete(write("/a").reconfigure(ScriptedEnsemble.voters(servers)));
            ensemble.run(5_000);
            servers[0].kill();
            ensemble.run(5_000);
            write("/b");
            ensemble.killAll();
            servers[2].replaceDisk();
            for (int start = 0; start < 2; start++) {
                ensemble.start(servers[0], servers[2]);
                assertNobodyServes();
                ensemble.killAll();
            }
            ensemble.start(servers);
            assertAllHave("/b");
        }

        /** The third machine has started alone several times, and no id shows that. */
        void joinWithALateEpoch() {
            Machine alone = all.get(2);
            alone.kill();
            write("/a");
            ensemble.judgingNothing();
            alone.replaceDisk();
            alone.writeNoId();
            alone.configure(Membership.majority(0, List.of(Ensembles.candidate(3))), false);
            for (int start = 0; start < 5; start++) {
                ensemble.start(alone);
                ensemble.await("it serves alone", alone::isServing);
                ensemble.connect(alone).walkAway();
                alone.kill();
            }
            alone.configure(
                    Membership.majority(
                            0, Stream.of(1L, 2L, 3L).map(Ensembles::candidate).toList()),
                    false);
            ensemble.start(alone);
            assertAllHave("/a");
        }

        private void beginBesideASurvivor() {
            loseAllDisksBut(1);
            for (int start = 0; start < 3; start++) {
                ensemble.killAll();
                ensemble.start(all.get(1), all.get(2));
                ensemble.serving().run(1_000);
            }
        }

        /**
         * The next server stops as soon as a process runs, which is before that process has joined.
         */
        void replaceEachDiskInTurn() {
            write("/a");
            ensemble.judgingNothing().run(1_000);
            for (Machine machine : all.reversed()) {
                machine.kill();
                machine.replaceDisk();
                ensemble.run(1_000);
                ensemble.start(machine);
            }
            assertAllHave("/a");
        }

        /** No two voters run beside the third, so nobody may serve before the end. */
        void passACopyOn() {
            loseAllDisksBut(1);
            for (int holder = 0; holder < 2; holder++) {
                ensemble.start(all.get(holder), all.get(holder + 1));
                assertNobodyServes();
                ensemble.killAll();
                all.get(holder).replaceDisk();
            }
            all.forEach(ensemble::start);
            assertAllHave("/a");
        }

        /** The client has its reply, and the only other voter with the write has no commit. */
        void copyAnUndeliveredWrite() {
            ScriptedClient client = write("/a");
            Machine leader = ensemble.leader();
            Machine source = ensemble.follower(0);
            Machine empty = ensemble.follower(1);
            ensemble.move(client, leader, 40_000);
            ensemble.run(100);
            ensemble.judgingNothing().delay(source, QuorumMessage.Commit.class);
            empty.replaceDisk();
            ensemble.complete(client.create("/b"));
            leader.replaceDisk();
            ensemble.breakDelayedLink(source);
            ensemble.start(empty);
            assertNobodyServes();
            source.replaceDisk();
            ensemble.start(leader, source);
            assertAllHave("/b");
        }

        /** The third voter has seen more elections than the survivor. */
        void giveUpTheThird(Autocreate autocreate) {
            write("/a");
            for (int start = 0; start < 5; start++) {
                ensemble.killAll();
                ensemble.start(all.get(1), all.get(2));
                write("/lost" + start);
            }
            ensemble.judgingNothing().killAll();
            all.forEach(each -> each.setAutocreate(autocreate));
            Machine empty = all.get(1);
            empty.replaceDisk();
            ensemble.start(all.get(0), empty);
            ensemble.run(1_000);
            empty.member().giveUp(Set.of(1L));
            assertNobodyServes();
            long lastEpoch = ensemble.sent(QuorumMessage.NewLeader.class).getLast().epoch();
            empty.member().giveUp(Set.of(3L));
            assertAllHave("/a");
            assertThat(ensemble.sent(QuorumMessage.NewLeader.class).getLast().epoch())
                    .isGreaterThan(lastEpoch);
            write("/new");
            ensemble.killAll();
            all.forEach(ensemble::start);
            ensemble.run(LONG_MILLIS);
            all.get(2).kill();
            assertAllHave("/new");
        }

        /** The first machines keep the znode {@code /a}. */
        private void loseAllDisksBut(int survivors) {
            write("/a");
            ensemble.run(1_000);
            ensemble.judgingNothing().killAll();
            all.subList(survivors, all.size()).forEach(Machine::replaceDisk);
        }

        private ScriptedClient write(String path) {
            ScriptedClient client = ensemble.serving().connect(running().findFirst().orElseThrow());
            ensemble.complete(client.create(path));
            ensemble.run(100);
            return client;
        }

        private Stream<Machine> running() {
            return all.stream().filter(Machine::isUp);
        }

        private void assertNobodyServes() {
            ensemble.run(LONG_MILLIS);
            assertThat(all).noneMatch(Machine::isServing);
        }

        private void assertAllHave(String path) {
            ensemble.serving().run(5_000);
            running().forEach(each -> ensemble.complete(ensemble.connect(each).get(path, false)));
        }
    }
}
