package zabra.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import zabra.protocol.txn.LoggedTxn;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.client.SimulatedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.world.Dice;

/**
 * A run in which servers lose their disks: any number of them, but not all. The emptied servers
 * often start first, and begin another history. Then the usual faults go on, or the disks return.
 */
final class DiskLoss {
    private static final long ALONE_MILLIS_MAX = 15_000;

    /** Empty voters wait three seconds for the others before they begin. */
    private static final long FIRST_START_MILLIS = 3_500;

    private static final long HEALED_MILLIS = 5_000;

    private static final String DISKS_RETURN = "servers serve soon after their disks return";
    private static final long REFUSING_MILLIS_MAX = 100_000;

    /** Enough for one election that fails. */
    private static final long SERVES_WITHIN_MILLIS = 20_000;

    private final Dice dice;
    private final Checks checks;
    private final List<Machine> machines;
    private final List<SimulatedClient> clients;
    private final Nemesis nemesis;
    private final SurvivorsKeepTheirId ids = new SurvivorsKeepTheirId();

    DiskLoss(
            Dice dice,
            Checks checks,
            List<Machine> machines,
            List<SimulatedClient> clients,
            Nemesis nemesis) {
        this.dice = dice;
        this.checks = checks;
        this.machines = machines;
        this.clients = clients;
        this.nemesis = nemesis;
    }

    /**
     * @param before does the harm until the disks are lost
     * @param pass lets that many milliseconds pass
     */
    void run(Nemesis before, long faultyMillis, LongConsumer pass) {
        // After a short life, the second history often reaches the zxids of the first.
        long life = dice.between(0L, dice.oneIn(2) ? faultyMillis / 5 : faultyMillis);
        pass.accept(life);
        before.stop();
        List<Machine> survivors = new ArrayList<>(machines);
        List<Machine> emptied = new ArrayList<>();
        int lost = dice.oneIn(2) ? machines.size() - 1 : dice.between(1, machines.size() - 1);
        while (emptied.size() < lost) {
            emptied.add(survivors.remove(dice.between(0, survivors.size() - 1)));
        }
        Map<Machine, LoggedTxn> committed = new LinkedHashMap<>();
        for (Machine survivor : survivors) {
            checks.lastCommitted(survivor.name()).ifPresent(txn -> committed.put(survivor, txn));
        }
        checks.disksLost(emptied.stream().map(Machine::name).toList());
        emptied.forEach(Machine::loseDisk);
        List<Long> epochs = survivors.stream().map(Machine::currentEpoch).toList();
        startFirst(emptied, survivors, pass);
        if (dice.oneIn(2) && Machine.areFirstQuorum(emptied) && !changesMembers()) {
            pass.accept(dice.between(0L, REFUSING_MILLIS_MAX));
            ids.check(checks.counts());
            // A survivor that has joined the other history lacks what the disks bring back.
            // The epochs can be equal in both histories, so a serving survivor also has joined.
            if (epochs.equals(survivors.stream().map(Machine::currentEpoch).toList())
                    && survivors.stream().noneMatch(Machine::isServing)) {
                returnDisks(emptied, pass);
            }
        }
        nemesis.start();
        pass.accept((faultyMillis - life) / 2);
        nemesis.stop();
        pass.accept(HEALED_MILLIS);
        committed.forEach((survivor, txn) ->
                checks.lastCopy().check(survivor.name(), txn, survivor.readableDigests()));
    }

    private boolean changesMembers() {
        return machines.getFirst().mayChangeMembers();
    }

    private void returnDisks(List<Machine> emptied, LongConsumer pass) {
        checks.counts().checked(DISKS_RETURN);
        emptied.forEach(Machine::regainDisk);
        checks.disksLost(emptied.stream().map(Machine::name).toList());
        machines.forEach(Machine::calm);
        machines.forEach(Machine::start);
        awaitServing(machines, pass);
    }

    /**
     * A leader with a quorum waits for initLimit before it begins a higher epoch. So the time in
     * which a voter has promised more than the leader does not count, up to that limit.
     */
    static void awaitServing(List<Machine> machines, LongConsumer pass) {
        MachineOptions options = machines.getFirst().options();
        long initMillis = (long) options.tickMillis() * options.tuning().timers().initLimit();
        long excused = 0;
        for (long waited = 0; !machines.stream().allMatch(Machine::isServing); waited += 100) {
            if (waited > SERVES_WITHIN_MILLIS + Math.min(excused, initMillis)) {
                throw new Violation(DISKS_RETURN, "not all serve after " + waited + " ms");
            }
            pass.accept(100);
            excused += hasVoterPromisedMoreThanLeader(machines) ? 100 : 0;
        }
    }

    private static boolean hasVoterPromisedMoreThanLeader(List<Machine> machines) {
        long promised =
                machines.stream()
                        .filter(each -> each.isUp() && !each.isServing())
                        .mapToLong(Machine::acceptedEpoch)
                        .max()
                        .orElse(0);
        return machines.stream()
                .anyMatch(each -> each.isLeading() && each.currentEpoch() < promised);
    }

    private void startFirst(List<Machine> emptied, List<Machine> survivors, LongConsumer pass) {
        long alone = dice.between(0L, ALONE_MILLIS_MAX);
        for (Machine survivor : survivors) {
            if (dice.oneIn(3)) {
                survivor.pause(alone * 1000);
            } else {
                survivor.crash();
            }
        }
        ids.remember(survivors);
        if (!dice.oneIn(4)) {
            clients.forEach(SimulatedClient::restart);
        }
        // Each restart raises the epoch.
        int starts = dice.between(1, 4);
        for (int i = 0; i < starts; i++) {
            emptied.forEach(Machine::kill);
            emptied.forEach(Machine::start);
            pass.accept(alone / starts + (i == 0 ? FIRST_START_MILLIS : 0));
        }
        survivors.forEach(Machine::start);
    }
}
