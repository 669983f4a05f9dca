package zabra.simulator.machine;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import zabra.peer.port.Clock;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;

/**
 * The threads and the clocks of one server process.
 *
 * <p>Work takes time: each reading of the clock is later than the one before. An event happens at
 * one moment of the simulation, so the clock is then a little ahead, and the next steps of the
 * threads wait for that long.
 */
final class Processor implements Clock {
    /** About a year since the machine was started. */
    private static final long UPTIME_MICROS_MAX = 30_000_000_000_000L;

    /** Longer than the turn of a connection, and than a slice of the replica. */
    private static final long SLOW_WORK_MICROS_MAX = 6_000;

    private static final long PREEMPTION_MICROS_MAX = 20_000;

    private final Machine machine;
    private final Incarnation life;
    private final VirtualTime time;
    private final Network network;
    private final Dice dice;
    private final Map<ServerThread, List<SimulatedThread>> threads =
            new EnumMap<>(ServerThread.class);
    private final long originMicros;
    private final long workMicros;

    /** The last reading, in the time of the simulation. */
    private long readMicros;

    private long overloadedUntilMicros;

    /** The readings before the process freezes; negative if it does not. */
    private int readingsLeft = -1;

    private long freezeMicros;

    Processor(Machine machine, Incarnation life, World world, int lanes) {
        this.machine = machine;
        this.life = life;
        this.time = world.time();
        this.network = world.network();
        this.dice = machine.dice().named(life.name() + " processor");
        // The clock of a machine that has just been started is near 0.
        originMicros = dice.oneIn(3) ? -time.nowMicros() : dice.between(0L, UPTIME_MICROS_MAX);
        workMicros = dice.between(1L, 3L);
        for (ServerThread kind : ServerThread.values()) {
            List<SimulatedThread> all = new ArrayList<>();
            while (all.size() < (kind == ServerThread.LANE ? lanes : 1)) {
                all.add(new SimulatedThread(this, life, time));
            }
            threads.put(kind, all);
        }
    }

    SimulatedThread thread(ServerThread kind) {
        return threads.get(kind).getFirst();
    }

    List<SimulatedThread> lanes() {
        return threads.get(ServerThread.LANE);
    }

    // ---- faults

    void stall(ServerThread kind, int steps, long micros) {
        dice.pick(threads.get(kind)).stall(steps, micros);
    }

    void overload(long micros) {
        overloadedUntilMicros = time.nowMicros() + micros;
    }

    void freeze(int readings, long micros) {
        readingsLeft = readings;
        freezeMicros = micros;
    }

    void heal() {
        overloadedUntilMicros = 0;
        readingsLeft = -1;
        threads.values().forEach(all -> all.forEach(SimulatedThread::heal));
    }

    /** Whether some work waits or takes long. */
    boolean isHindered() {
        for (List<SimulatedThread> all : threads.values()) {
            for (SimulatedThread thread : all) {
                if (thread.isStalled()) {
                    return true;
                }
            }
        }
        return life.isPaused() || isOverloaded();
    }

    private boolean isOverloaded() {
        return time.nowMicros() < overloadedUntilMicros;
    }

    /** How long a thread must wait for a core before its next step. */
    long preemptionMicros() {
        return isOverloaded() && dice.oneIn(16) ? dice.between(1L, PREEMPTION_MICROS_MAX) : 0;
    }

    // ---- clocks

    /** How far work has moved the clock ahead of the simulation. */
    long leadMicros() {
        return Math.max(0, readMicros - life.nowMicros());
    }

    private long read() {
        boolean slow = isOverloaded() && leadMicros() < SLOW_WORK_MICROS_MAX && dice.oneIn(32);
        long work = slow ? dice.between(1L, SLOW_WORK_MICROS_MAX) : workMicros;
        readMicros = Math.max(readMicros, life.nowMicros()) + work;
        if (readingsLeft >= 0 && readingsLeft-- == 0) {
            machine.trace("freezes in the middle of a step for " + freezeMicros + " µs");
            network.freeze(life, freezeMicros);
        }
        return readMicros;
    }

    @Override
    public long wallMillis() {
        return machine.wallOriginMillis() + read() / 1000;
    }

    @Override
    public long monotonicMillis() {
        return monotonicMicros() / 1000;
    }

    @Override
    public long monotonicMicros() {
        return originMicros + read();
    }

    long nanos() {
        return monotonicMicros() * 1000;
    }
}
