package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.bench.canary.Canary;
import zabra.bench.canary.Event;
import zabra.bench.canary.Gap;
import zabra.bench.canary.Guarantee;
import zabra.bench.canary.History;
import zabra.bench.canary.Result;
import zabra.bench.canary.Summary;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.simulator.application.CanaryProcess;
import zabra.simulator.application.SimulatedDriver;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.storage.DiskFile;
import zabra.storage.DiskFileStreams;
import zabra.storage.SimulatedDisk;

/** What the canary says after losses, outages, and the slips of its operator. */
@Tag("slow")
final class CanaryScenariosTest {
    private static final int SEEDS = Integer.getInteger("canary.seeds", 1);
    private static final List<String> SERVERS = List.of("s1:2181", "s2:2181", "s3:2181");
    private static final List<String> OTHER_NAMES = List.of("s3:2281", "s1:2281", "s2:2281");
    private static final CanaryProcess.Stored NEW =
            new CanaryProcess.Stored(List.of(), History.empty(true));

    enum Slip {
        NONE,
        RESTARTS,
        OTHER_NAMES,
        LOST_FILE,
        OLD_FILE,
        DELETED_ZNODE,
        NO_READS,
        NO_WRITES,
        NO_PERMISSIONS_FOR_A_TIME
    }

    /** Three servers, and a canary with the defaults of the command. */
    private static final class Site {
        final ScriptedEnsemble ensemble;
        final Dice dice;
        final List<Event> events = new ArrayList<>();

        /** The number of requests, every 10 ms. */
        final List<Long> sent = new ArrayList<>();

        List<String> servers = SERVERS;
        String znode = "/canary/place-1";
        int rate = 20;
        CanaryProcess process;
        int processes;

        Site(long seed) {
            ensemble = new ScriptedEnsemble(seed).judgingNothing().serving();
            dice = new Dice(seed).named("operator");
        }

        void start(CanaryProcess.Stored stored) {
            String run = "run" + ++processes;
            var plan =
                    new Canary.Plan(
                            servers, znode, run, rate, stored.lastWrites(), stored.history());
            process =
                    new CanaryProcess(
                            ensemble.world(), plan, Duration.ofSeconds(30), 0, events::add);
        }

        Summary summary() {
            return process.canary().summary();
        }

        /** As the shortest run of the command, if it gets the time for all first checks. */
        void settle() {
            long end = ensemble.world().time().nowMillis() + 30_000;
            do {
                ensemble.run(100);
            } while (summary().run().awaitsCheck() && ensemble.world().time().nowMillis() < end);
        }

        Result end() {
            process.canary().stop();
            ensemble.run(100);
            return summary().result();
        }

        void ask(Function<ZabraClient, Reply<?>> request) {
            String name = "operator" + ++processes;
            ZabraClient client =
                    ClientSession.connect(
                            ZabraClient.to("s1,s2,s3"),
                            new SimulatedDriver(ensemble.world(), name, name));
            Reply<?> reply = request.apply(client);
            ensemble.await("the reply comes", reply::isDone);
        }

        void permit(int permissions) {
            List<Acl> acl = List.of(new Acl(permissions | Acl.ADMIN, Id.ANYONE));
            ask(client -> client.setAcl(znode, acl, ZabraClient.ANY_VERSION));
        }

        /** Lets the canary write, and then puts back the files that the servers had before. */
        void lose(int writes) throws IOException {
            List<SimulatedDisk> old = new ArrayList<>();
            for (Machine machine : ensemble.machines()) {
                old.add(copy(machine.disk(), machine.logDisk()));
            }
            // A write that was under way may be in the copies.
            int version = version() + SERVERS.size() + writes;
            ensemble.await("the canary writes", () -> version() > version);
            ensemble.killAll();
            for (Machine machine : ensemble.machines()) {
                SimulatedDisk disk = old.removeFirst();
                machine.replaceFiles(disk, disk);
            }
        }

        int version() {
            return process.canary().lastWrites().getLast().version();
        }

        void restartServers() {
            ensemble.killAll();
            ensemble.machines().forEach(ensemble::start);
        }

        void slip(Slip slip, CanaryProcess.Stored oldFile) {
            if (slip == Slip.NONE) {
                ensemble.run(45_000);
                return;
            }
            // The running canary may meet the servers again before its end.
            ensemble.run(dice.oneIn(2) ? 0 : dice.between(0, 12_000));
            CanaryProcess.Stored stored = process.kill();
            ensemble.serving();
            switch (slip) {
                case RESTARTS -> stored = killAgainAndAgain(stored);
                case OTHER_NAMES -> servers = OTHER_NAMES;
                case LOST_FILE -> {
                    stored = NEW;
                    znode = "/canary/place-2";
                }
                case OLD_FILE -> stored = oldFile;
                case DELETED_ZNODE -> ask(client -> client.deleteAll("/canary"));
                case NO_READS -> permit(Acl.WRITE | Acl.CREATE | Acl.DELETE);
                case NO_WRITES -> permit(Acl.READ);
                default -> {
                    permit(0);
                    stored = killAgainAndAgain(stored);
                    permit(Acl.ALL);
                }
            }
            start(stored);
            settle();
        }

        /** The first milliseconds of a process have its first requests. */
        CanaryProcess.Stored killAgainAndAgain(CanaryProcess.Stored first) {
            CanaryProcess.Stored stored = first;
            for (int i = 0; i < 20; i++) {
                start(stored);
                ensemble.run(dice.between(0, dice.oneIn(2) ? 10 : 600));
                stored = process.kill();
            }
            return stored;
        }
    }

    private static SimulatedDisk copy(SimulatedDisk... disks) throws IOException {
        SimulatedDisk copy = new SimulatedDisk();
        for (SimulatedDisk disk : disks) {
            for (String name : disk.list()) {
                try (DiskFile from = disk.openForRead(name);
                        DiskFile to = copy.open(name)) {
                    DiskFileStreams.input(from).transferTo(DiskFileStreams.output(to));
                }
            }
        }
        return copy;
    }

    private static Result live(long seed, Slip slip, boolean losesWrites) throws IOException {
        Site site = new Site(seed);
        site.start(NEW);
        site.settle();
        CanaryProcess.Stored oldFile = site.process.kill();
        site.start(oldFile);
        site.ensemble.run(site.dice.between(8_000, 20_000));
        if (losesWrites) {
            site.lose(site.dice.pick(List.of(0, 5, 100)));
        }
        site.restartServers();
        site.slip(slip, oldFile);
        return site.end();
    }

    @ParameterizedTest
    @EnumSource
    void aLossNeverEndsAsHeld(Slip slip) throws IOException {
        boolean keepsProof =
                !List.of(
                                Slip.LOST_FILE,
                                Slip.OLD_FILE,
                                Slip.DELETED_ZNODE,
                                Slip.NO_READS,
                                Slip.NO_WRITES)
                        .contains(slip);
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(live(seed, slip, true))
                    .as("seed " + seed)
                    .isIn(Result.BROKEN, keepsProof ? Result.BROKEN : Result.INCOMPLETE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSlipAloneNeverEndsAsBroken(Slip slip) throws IOException {
        boolean isHarmless =
                List.of(Slip.NONE, Slip.RESTARTS, Slip.OTHER_NAMES, Slip.NO_PERMISSIONS_FOR_A_TIME)
                        .contains(slip);
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(live(seed, slip, false))
                    .as("seed " + seed)
                    .isEqualTo(isHarmless ? Result.HELD : Result.INCOMPLETE);
        }
    }

    @Test
    void aRefusedLookCountsInARunThatEndsBeforeAnyOtherRead() {
        Site site = new Site(1);
        site.start(NEW);
        site.settle();
        CanaryProcess.Stored stored = site.process.kill();
        site.permit(Acl.WRITE);
        site.start(stored);
        int before = site.version();
        site.ensemble.await("the canary writes", () -> site.version() > before);
        assertThat(site.summary().found().gaps())
                .extracting(Event.Notice::gap)
                .contains(Gap.REFUSED);
    }

    @Test
    void aCanaryWithTheSamePathOnAnotherMachineIsNoLostFile() {
        Site site = new Site(1);
        site.start(NEW);
        site.settle();
        site.znode = "/canary/place-2";
        site.start(NEW);
        site.settle();
        assertThat(site.end()).isEqualTo(Result.HELD);
    }

    @Test
    void oneServerUnderThreeNamesIsNoEnsemble() {
        Site site = new Site(1);
        Machine follower = site.ensemble.follower(0);
        site.servers =
                List.of(follower.name() + ":1", follower.name() + ":2", follower.name() + ":3");
        site.start(NEW);
        site.settle();
        assertThat(site.summary().limits())
                .singleElement()
                .matches(gap -> gap.gap() == Gap.ENSEMBLE && gap.message().contains("only 1"));
        assertThat(site.events).hasAtLeastOneElementOfType(Event.Notice.class);
        follower.pause(5_000_000);
        site.ensemble.run(6_000);
        assertThat(site.summary().at().servers().getFirst().outages()).isOne();
        assertThat(site.summary().at().ensemble().outages()).isZero();
        assertThat(site.end()).isEqualTo(Result.HELD);
        Summary summary = site.summary();
        assertThat(summary.found().guarantees())
                .filteredOn(each -> summary.result(each) != Result.HELD)
                .extracting(Summary.Checked::guarantee)
                .containsExactly(Guarantee.SAME_DATA);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 20})
    void aHealthyEnsemblePassesAtAnyMomentOfASlowRun(int rate) {
        for (List<String> servers : List.of(SERVERS, SERVERS.subList(0, 1))) {
            Site site = new Site(rate);
            site.rate = rate;
            site.servers = servers;
            site.start(NEW);
            site.settle();
            for (; !site.summary().gaps().isEmpty(); site.ensemble.run(20_000 / rate)) {
                assertThat(site.summary().hasPassed()).as("%s", site.summary().gaps()).isTrue();
                assertThat(site.summary().result()).isEqualTo(Result.INCOMPLETE);
            }
        }
    }

    @Test
    void aShortRunWithASilentServerDoesNotPass() {
        Site site = new Site(1);
        site.rate = 5;
        site.ensemble.follower(0).pause(60_000_000);
        site.start(NEW);
        site.settle();
        assertThat(site.summary().hasPassed()).isFalse();
    }

    @Test
    void everyOutageOf400MillisIsReportedWithinTheRate() {
        Site site = new Site(1);
        site.start(NEW);
        site.settle();
        assertThat(site.summary().span().resolutionMillis()).isEqualTo(400);
        long before = site.summary().at().ensemble().outages();
        for (int i = 1; i <= 20 * SEEDS; i++) {
            runWithinTheRate(site, site.dice.between(300, 1_500));
            site.ensemble.machines().forEach(machine -> machine.pause(400_000));
            runWithinTheRate(site, 600);
            assertThat(site.summary().at().ensemble().outages()).isEqualTo(before + i);
        }
    }

    private static void runWithinTheRate(Site site, long millis) {
        for (long left = millis; left > 0; left -= 10) {
            site.ensemble.run(Math.min(left, 10));
            site.sent.add(site.summary().requests().sent());
            long secondAgo = site.sent.get(Math.max(0, site.sent.size() - 101));
            assertThat(site.sent.getLast() - secondAgo).isLessThanOrEqualTo(20);
        }
    }

    @Test
    void oneSilentFollowerIsNoOutageOfTheEnsemble() {
        Site site = new Site(1);
        site.start(NEW);
        site.settle();
        for (int i = 0; i < 20 * SEEDS; i++) {
            site.ensemble.follower(i % 2).pause(450_000);
            site.ensemble.run(site.dice.between(1_000, 2_000));
        }
        assertThat(site.summary().at().ensemble().outages()).isZero();
    }
}
