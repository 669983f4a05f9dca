package zabra.simulator;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.quorum.LeaderPreference;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;
import zabra.storage.SimulatedDisk;

/** Does harm to machines and network, as its dice say, until it is told to stop. */
final class Nemesis {
    private final VirtualTime time;
    private final Dice dice;
    private final Dice leaderDice;
    private final Dice portDice;
    private final Network network;
    private final List<Machine> machines;
    private final List<String> clients;

    /** The usual most between two faults. */
    private final long restMicrosMax;

    private final MachineFaults parts;
    private final Reloads reloads;
    private boolean stopped;

    Nemesis(World world, Dice dice, List<Machine> machines, List<String> clients) {
        this.time = world.time();
        this.dice = dice.named("nemesis");
        this.leaderDice = dice.named("leader");
        this.portDice = dice.named("ports");
        this.network = world.network();
        this.machines = machines;
        this.clients = clients;
        this.restMicrosMax = this.dice.between(200_000L, 5_000_000L);
        this.parts = new MachineFaults(time, dice.named("parts"), machines);
        this.reloads = new Reloads(time, dice.named("reloads"), machines);
    }

    void start() {
        parts.start();
        reloads.start();
        time.after(dice.between(0L, 2 * restMicrosMax), this::strike);
        if (leaderDice.oneIn(3)) {
            machines.forEach(each ->
                    each.setPreference(leaderDice.pick(List.of(LeaderPreference.values()))));
        }
        if (leaderDice.oneIn(3)) {
            moveLeader(leaderDice.between(50_000L, 5_000_000L));
        }
        if (machines.size() > 1 && portDice.oneIn(3)) {
            time.after(portDice.between(0L, 10_000_000L), this::blockPort);
        }
    }

    /**
     * A firewall stands between one server and one port of another, until the network is mended.
     */
    private void blockPort() {
        if (stopped) {
            return;
        }
        Machine to =
                portDice.oneIn(3)
                        ? leaderOr(machines.getFirst(), machines)
                        : portDice.pick(machines);
        Machine from = portDice.pick(machines.stream().filter(each -> each != to).toList());
        if (portDice.oneIn(5)) {
            network.callFromSecondAddress(from.name(), to.name());
        } else if (portDice.oneIn(2)) {
            network.blockPort(from.name(), Ensembles.anyPort(to, portDice));
        } else {
            network.blockNewConnections(from.name(), Ensembles.anyPort(to, portDice));
        }
        time.after(portDice.between(0L, 10_000_000L), this::blockPort);
    }

    /** Asks any server, again and again, for any leader. The wanted one often fails meanwhile. */
    private void moveLeader(long restMicrosMax) {
        if (stopped) {
            return;
        }
        Machine wanted = leaderDice.pick(machines);
        var _ = leaderDice.pick(machines).moveLeader(wanted.sid());
        if (leaderDice.oneIn(8)) {
            later(
                    30_000L,
                    () -> {
                        wanted.kill();
                        later(1_000_000L, wanted::start);
                    });
        }
        time.after(leaderDice.between(0L, restMicrosMax), () -> moveLeader(restMicrosMax));
    }

    /** No harm from now on; all that was done is undone, and every machine runs. */
    void stop() {
        stopped = true;
        parts.stop();
        reloads.stop();
        network.mendAll();
        machines.forEach(machine -> {
            machine.heal();
            machine.start();
        });
    }

    private void later(long mostMicros, Runnable action) {
        time.after(
                dice.between(0L, mostMicros),
                () -> {
                    if (!stopped) {
                        action.run();
                    }
                });
    }

    private void strike() {
        if (stopped) {
            return;
        }
        later(restMicrosMax, this::strike);
        Machine machine = dice.pick(machines);
        switch (dice.between(0, 23)) {
            case 0, 1 -> machine.crash();
            case 2, 3, 4 -> machine.crashAtDisk(dice.between(0, 40), dice.nextBoolean());
            case 5 -> machine.kill();
            case 6 -> machines.forEach(Machine::crash);
            case 7 -> machine.pause(dice.between(1_000L, dice.oneIn(4) ? 10_000_000L : 500_000L));
            case 8 -> machine.slowDisk(dice.between(100_000L, 10_000_000L));
            case 9 -> failingDisk(machine);
            case 10 -> network.breakOne();
            case 11 -> isolate(machine);
            case 12 -> oneWay(machine);
            case 13, 14 -> cutOff(machine);
            case 15 -> network.swallowOne();
            case 16 -> machine.stop();
            case 17 -> roll(0, dice.between(100_000L, 5_000_000L));
            case 18 -> machine.hangDisk(dice.between(1_000_000L, 8_000_000L));
            case 19 -> leaderOr(machine, machines).pause(dice.between(300_000L, 5_000_000L));
            case 20 -> cutOff(leaderOr(machine, machines));
            case 21, 22 -> throttle(dice.oneIn(2) ? leaderOr(machine, machines) : machine);
            default -> split();
        }
        for (Machine down : machines) {
            if (!down.isUp()) {
                later(dice.oneIn(4) ? 10_000_000L : 1_000_000L, down::start);
            }
        }
    }

    /**
     * A rolling restart from this machine on: each is stopped politely, and back before the next.
     */
    private void roll(int index, long pauseMicrosMax) {
        Machine machine = machines.get(index);
        machine.stop();
        later(
                pauseMicrosMax,
                () -> {
                    machine.start();
                    if (index + 1 < machines.size()) {
                        later(pauseMicrosMax, () -> roll(index + 1, pauseMicrosMax));
                    }
                });
    }

    static Machine leaderOr(Machine other, List<Machine> machines) {
        return machines.stream().filter(Machine::isLeading).findFirst().orElse(other);
    }

    private void failingDisk(Machine machine) {
        SimulatedDisk disk = dice.oneIn(2) ? machine.logDisk() : machine.disk();
        if (dice.oneIn(2)) {
            disk.failOnceAfter(dice.between(0, 40));
        } else {
            disk.setCapacity(dice.between(0L, 100_000L));
            later(5_000_000L, disk::heal);
        }
    }

    private List<String> others(Machine machine) {
        List<String> hosts = new ArrayList<>(clients);
        machines.forEach(each -> hosts.add(each.name()));
        hosts.remove(machine.name());
        return hosts;
    }

    private void isolate(Machine machine) {
        for (String host : others(machine)) {
            network.cut(machine.name(), host);
            network.cut(host, machine.name());
        }
        later(6_000_000L, network::mendAll);
    }

    /** The other servers do not hear it, or it does not hear them, or both; clients are heard. */
    private void cutOff(Machine machine) {
        int direction = dice.between(0, 2);
        for (Machine other : machines) {
            if (other != machine && direction != 0) {
                network.cut(machine.name(), other.name());
            }
            if (other != machine && direction != 1) {
                network.cut(other.name(), machine.name());
            }
        }
        later(6_000_000L, network::mendAll);
    }

    /** Its links to the other servers have little bandwidth, in one direction or in both. */
    private void throttle(Machine machine) {
        int direction = dice.between(0, 2);
        long bytesPerSecond = dice.between(500L, dice.oneIn(2) ? 3_000L : 30_000L);
        for (Machine other : machines) {
            if (other != machine && direction != 0) {
                network.throttle(machine.name(), other.name(), bytesPerSecond);
            }
            if (other != machine && direction != 1) {
                network.throttle(other.name(), machine.name(), bytesPerSecond);
            }
        }
        later(20_000_000L, network::mendAll);
    }

    private void oneWay(Machine machine) {
        List<String> hosts = others(machine);
        String other = dice.pick(hosts);
        int flaps = dice.oneIn(3) ? dice.between(2, 10) : 1;
        boolean out = dice.nextBoolean();
        String from = out ? machine.name() : other;
        String to = out ? other : machine.name();
        flap(from, to, flaps);
    }

    private void flap(String from, String to, int times) {
        network.cut(from, to);
        later(
                3_000_000L,
                () -> {
                    network.mend(from, to);
                    if (times > 1) {
                        later(1_000_000L, () -> flap(from, to, times - 1));
                    }
                });
    }

    /** Every host, clients too, falls into one of two groups that do not hear each other. */
    private void split() {
        List<String> left = new ArrayList<>();
        List<String> right = new ArrayList<>();
        for (Machine machine : machines) {
            (dice.nextBoolean() ? left : right).add(machine.name());
        }
        for (String client : clients) {
            (dice.nextBoolean() ? left : right).add(client);
        }
        for (String a : left) {
            for (String b : right) {
                network.cut(a, b);
                network.cut(b, a);
            }
        }
        later(8_000_000L, network::mendAll);
    }
}
