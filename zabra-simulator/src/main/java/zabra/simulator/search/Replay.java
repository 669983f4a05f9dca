package zabra.simulator.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import zabra.peer.ensemble.RareBranch;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.Tampering;
import zabra.simulator.machine.WritesGoOn;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.VirtualTime;

/**
 * Runs one schedule: three servers start and elect a leader, the steps happen, and all faults are
 * healed. Then each client must be able to write, and the servers must agree.
 */
public final class Replay {
    /** As in a simulation. */
    private static final long AGREE_WITHIN_MILLIS = 60_000;

    /** The packets that are on their way, and the answers to them, arrive within this time. */
    private static final long QUIET_MILLIS = 10;

    /** A ping is a position only so soon after another packet, because a sync may wait for it. */
    private static final long PING_COUNTS_MICROS = 700;

    /** A wait of a heartbeat or more is a position, because only pings may come during it. */
    private static final long LONG_WAIT_MILLIS = 100;

    /**
     * What came of a schedule.
     *
     * @param violation null if all rules held
     * @param missed the faults whose packets did not come
     * @param instead the last packet of each kind that came while the first of those faults waited
     */
    public record Result(
            Violation violation,
            List<String> missed,
            List<String> instead,
            Set<RareBranch> branches) {
        boolean breaks(String rule) {
            return violation != null && violation.rule().equals(rule);
        }
    }

    /**
     * @param last whether it is healed after all others
     */
    private record Lasting(Fault fault, Runnable healing, long untilMillis, boolean last) {}

    private final List<Step> steps;
    private final Pace pace;
    private final SmallEnsemble ensemble;
    private final VirtualTime time;
    private final Clients clients;
    private final Positions positions;
    private final List<Lasting> lasting = new ArrayList<>();
    private final List<String> missed = new ArrayList<>();
    private final List<String> instead = new ArrayList<>();

    /** The packets since the last line began. */
    private final Map<Packet, Integer> counts = new LinkedHashMap<>();

    /** Positions are noted when this many lines have begun. */
    private final int positionsFrom;

    /** The first line that has not begun. */
    private int next;

    private long busyUntilMicros;

    Replay(Schedule schedule, int positionsFrom, Consumer<String> trace) {
        this.steps = schedule.steps();
        this.positionsFrom = positionsFrom;
        Dice dice = schedule.seed() == 0 ? Dice.fixed() : new Dice(schedule.seed());
        ensemble =
                new SmallEnsemble(
                        dice, Setting.machines(schedule.settings()), Tampering.NONE, trace);
        time = ensemble.world().time();
        if (schedule.namesFourthServer()) {
            Machine _ = ensemble.addLearner();
        }
        pace = Pace.of(schedule.settings());
        clients = new Clients(ensemble, pace);
        WritesGoOn.watch(ensemble.world(), ensemble.checks(), ensemble.machines());
        positions = new Positions(ensemble.machines());
    }

    /**
     * @param trace gets every line of the trace; null for nobody
     */
    public static Result run(Schedule schedule, Consumer<String> trace) {
        return new Replay(schedule, Integer.MAX_VALUE, trace).run();
    }

    Result run() {
        Violation violation = null;
        try {
            live();
        } catch (Violation broken) {
            violation = broken;
            say("BROKEN " + broken.getMessage());
        }
        return new Result(violation, missed, instead, ensemble.checks().branches().keySet());
    }

    /** Where the run could have had one more fault. */
    List<Placement> placements() {
        return positions.placements();
    }

    private void say(String what) {
        ensemble.world().trace().line("schedule", what);
    }

    private void live() {
        ensemble.machines().forEach(Machine::calm);
        ensemble.machines().forEach(Machine::start);
        awaitAgreement();
        ensemble.run(QUIET_MILLIS);
        ensemble.world().network().observe(new Packets());
        while (next < steps.size()) {
            Step step = steps.get(next);
            if (step.interrupts()) {
                if (missed.isEmpty()) {
                    counts.forEach((packet, count) -> instead.add(packet.text(count)));
                }
                missed.add(step.toString());
                next++;
            } else {
                perform(step);
            }
        }
        ensemble.world().network().observe(new Network.Observer() {});
        heal();
        clients.checkServed("healed servers serve", () -> true);
        awaitAgreement();
        ensemble.machines().forEach(each -> ensemble.checks().settled(each.name(), each.tree()));
    }

    private void perform(Step step) {
        boolean idles =
                step instanceof Step.Heal
                        || (step instanceof Step.Wait(int millis) && millis >= LONG_WAIT_MILLIS);
        if (idles && next >= positionsFrom) {
            positions.add(next, null, 1);
        }
        begin(step);
        switch (step) {
            case Step.Connect connect -> clients.connect(connect);
            case Step.Leave(String client) -> clients.get(client).leave();
            case Step.Numbering(String client, var xids) -> clients.get(client).setXids(xids);
            case Step.Send send -> clients.send(send);
            case Step.Wait(int millis) -> ensemble.run(millis);
            case Step.Heal() -> heal();
            case Step.Strike strike -> cause(strike, null);
        }
    }

    private void begin(Step step) {
        say(step.toString());
        counts.clear();
        next++;
    }

    private void cause(Step.Strike strike, Socket socket) {
        List<Machine> all = ensemble.machines();
        Machine server =
                all.stream()
                        .filter(each -> each.name().equals(strike.server()))
                        .findFirst()
                        .orElse(null);
        Runnable healing =
                strike.fault()
                        .cause(
                                new Fault.Target(
                                        all, ensemble.world().network(), server, socket, pace));
        if (healing != null) {
            boolean fromClient =
                    strike.fault().scope() == Fault.Scope.CONNECTION
                            && strike.before().from().startsWith("c");
            lasting.add(
                    new Lasting(
                            strike.fault(),
                            healing,
                            time.nowMillis() + pace.faultMillis(),
                            fromClient));
        }
    }

    /** Heals the oldest fault first, but the late bytes of clients arrive last. */
    private void heal() {
        long earliest = 0;
        do {
            while (!lasting.isEmpty()) {
                Lasting fault =
                        lasting.stream()
                                .filter(each -> !each.last)
                                .findFirst()
                                .orElse(lasting.getFirst());
                long rest = Math.max(earliest, fault.untilMillis) - time.nowMillis();
                if (rest > 0) {
                    // Another fault may come meanwhile.
                    ensemble.run(rest);
                } else {
                    if (fault.fault == Fault.HANG_DATA_DISK && isOnlyFaultOutsideQuorum()) {
                        clients.checkServed(WritesGoOn.RULE, this::isOnlyFaultOutsideQuorum);
                    }
                    say("heals a fault");
                    lasting.remove(fault);
                    fault.healing.run();
                    earliest = time.nowMillis() + pace.gapMillis();
                }
            }
            ensemble.run(QUIET_MILLIS);
            awaitAgreement();
        } while (!lasting.isEmpty());
    }

    private boolean isOnlyFaultOutsideQuorum() {
        return lasting.size() == 1
                && Machine.areQuorum(
                        ensemble.machines().stream().filter(Machine::isHealthy).toList());
    }

    /** Also ends when a new fault comes that must be healed. */
    private void awaitAgreement() {
        if (!ensemble.runUntil(() -> !lasting.isEmpty() || agree(), AGREE_WITHIN_MILLIS)) {
            throw new Violation("healed servers agree", "not all serve the last transaction");
        }
    }

    private boolean agree() {
        for (Machine machine : ensemble.machines()) {
            if (!machine.isServing()
                    || machine.tree().lastZxid() != ensemble.checks().history().last()) {
                return false;
            }
        }
        return true;
    }

    /** Counts the packets, and causes the next fault before its packet. */
    private final class Packets implements Network.Observer {
        @Override
        public void sent(Socket from) {
            if (next >= positionsFrom) {
                positions.sent(from.owner().host());
            }
        }

        @Override
        public void arriving(Socket to, byte[] bytes) {
            Step.Strike due =
                    next < steps.size() && steps.get(next).interrupts()
                            ? (Step.Strike) steps.get(next)
                            : null;
            if (due == null && next < positionsFrom) {
                return;
            }
            Packet packet = Packet.arriving(to, bytes);
            int count = counts.merge(packet, 1, Integer::sum);
            if (!packet.isPing()) {
                busyUntilMicros = time.nowMicros() + PING_COUNTS_MICROS;
            }
            if (due != null && packet.equals(due.before()) && count == due.count()) {
                begin(due);
                cause(due, to);
            } else if (next >= positionsFrom && time.nowMicros() <= busyUntilMicros) {
                positions.add(next, packet, count);
            }
        }
    }
}
