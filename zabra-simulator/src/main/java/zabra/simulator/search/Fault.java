package zabra.simulator.search;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.ServerThread;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;

/** The faults of the search. A new one needs one more constant here. */
public enum Fault {
    /** The process ends, and stays down until the healing. */
    KILL(Scope.SERVER, Needs.OUTPUT, at -> server(at, Machine::kill)),
    /** The machine loses power, and starts again at once. */
    RESET(Scope.SERVER, Needs.OUTPUT, at -> reset(List.of(at.server()))),
    RESET_ALL(Scope.ENSEMBLE, Needs.OUTPUT, at -> reset(at.all())),
    /** The process is asked to end, so a leader hands over. */
    STOP(Scope.SERVER, Needs.NOTHING, at -> server(at, Machine::stop)),
    PAUSE(Scope.SERVER, Needs.NOTHING, at -> server(at, each -> each.pause(Fault.UNTIL_HEALED))),
    /** No packet passes between it and the other servers. Its clients reach it. */
    CUT_OFF(Scope.SERVER, Needs.NOTHING, at -> cut(at, true)),
    /** It hears the other servers, but they do not hear it. */
    MUTE(Scope.SERVER, Needs.NOTHING, at -> cut(at, false)),
    /** No sync of the log ends for {@link Pace#faultMillis}. */
    HANG_DISK(Scope.SERVER, Needs.SYNC, at -> hang(at, List.of(at.server()))),
    HANG_ALL_DISKS(Scope.ENSEMBLE, Needs.SYNC, at -> hang(at, at.all())),
    /** No snapshot or epoch is written, until each client has written. The log still works. */
    HANG_DATA_DISK(
            Scope.SERVER,
            Needs.SYNC,
            at -> server(at, each -> each.hangDataDisk(Fault.UNTIL_HEALED))),
    FILL_DATA_DISK(Scope.SERVER, Needs.SYNC, at -> server(at, Machine::fillDataDisk)),
    /** One thread does nothing until the healing, but the others run. */
    STALL_REPLICA(
            Scope.SERVER,
            Needs.OUTPUT,
            at -> server(at, each -> each.occupyReplica(Fault.UNTIL_HEALED))),
    STALL_LANE(Scope.SERVER, Needs.OUTPUT, at -> stall(at, ServerThread.LANE)),
    STALL_QUORUM_LOOP(Scope.SERVER, Needs.OUTPUT, at -> stall(at, ServerThread.QUORUM)),
    /** As {@link #RESET}, and a bit flips near the end of the log. Only on one machine. */
    FLIP_BIT(Scope.SERVER, Needs.OUTPUT, Fault::flipBit),
    /**
     * As {@link #RESET}, and the machine gets empty disks. Its server votes again when it has
     * copied the data. Only while the files of the other machines are intact.
     */
    LOSE_DISK(Scope.SERVER, Needs.OUTPUT, Fault::loseDisk),
    /** This packet and all behind it arrive at the healing, even if their sender has closed. */
    HOLD(Scope.CONNECTION, Needs.NOTHING, at -> delay(at.socket(), Fault.UNTIL_HEALED)),
    /** This packet and all behind it take 50 ms longer. */
    SLOW(Scope.CONNECTION, Needs.NOTHING, at -> delay(at.socket(), 50_000)),
    /** The packet is lost with its connection, and both sides are told. */
    BREAK(Scope.CONNECTION, Needs.NOTHING, at -> breakOff(at.socket()));

    private static final long UNTIL_HEALED = 3_600_000_000L;

    /** In the last record of a log, or in the one before. */
    private static final int FLIP_BYTES_BACK = 100;

    /** What a fault hits. */
    enum Scope {
        /** The server that the packet goes to. */
        SERVER,
        ENSEMBLE,
        /** The connection of the packet, in its direction. */
        CONNECTION
    }

    /** Unless its servers do this before the next position, the fault is the same there. */
    enum Needs {
        NOTHING,
        /** They send something, or begin a sync. */
        OUTPUT,
        /** They begin a sync. */
        SYNC
    }

    /**
     * @param server null unless the scope is one server
     * @param socket where the packet arrives; null between two steps
     */
    record Target(List<Machine> all, Network network, Machine server, Socket socket, Pace pace) {}

    private final Scope scope;
    private final Needs needs;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<Target, Runnable> cause;

    Fault(Scope scope, Needs needs, Function<Target, Runnable> cause) {
        this.scope = scope;
        this.needs = needs;
        this.cause = cause;
    }

    Scope scope() {
        return scope;
    }

    Needs needs() {
        return needs;
    }

    boolean damagesFiles() {
        return this == FLIP_BIT || this == LOSE_DISK;
    }

    /** Returns what heals the fault, or null if it needs no healing. */
    Runnable cause(Target target) {
        return cause.apply(target);
    }

    private static Runnable server(Target at, Consumer<Machine> harm) {
        harm.accept(at.server());
        return () -> {
            at.server().heal();
            at.server().start();
        };
    }

    private static Runnable stall(Target at, ServerThread thread) {
        return server(at, each -> each.stall(thread, 0, UNTIL_HEALED));
    }

    private static Runnable flipBit(Target at) {
        at.server().crash();
        if (areOthersIntact(at)) {
            at.server().corruption().flipBit("log.", 0, FLIP_BYTES_BACK);
        }
        at.server().start();
        return null;
    }

    private static Runnable loseDisk(Target at) {
        at.server().crash();
        if (areOthersIntact(at) && at.server().mayLoseData(at.all())) {
            at.server().replaceDisk();
        }
        at.server().start();
        return null;
    }

    /** Two damaged servers may wait for each other, or lose a committed transaction. */
    private static boolean areOthersIntact(Target at) {
        return at.all().stream()
                .filter(each -> each != at.server())
                .map(Machine::corruption)
                .noneMatch(files -> files.hasDecayed() || files.awaitsRepair());
    }

    private static Runnable reset(List<Machine> machines) {
        List<Machine> running = machines.stream().filter(Machine::isUp).toList();
        running.forEach(Machine::crash);
        running.forEach(Machine::start);
        return null;
    }

    private static Runnable cut(Target at, boolean bothWays) {
        String name = at.server().name();
        List<String> others =
                at.all().stream().map(Machine::name).filter(each -> !each.equals(name)).toList();
        for (String other : others) {
            at.network().cut(name, other);
            if (bothWays) {
                at.network().cut(other, name);
            }
        }
        return () -> {
            for (String other : others) {
                at.network().mend(name, other);
                at.network().mend(other, name);
            }
        };
    }

    private static Runnable hang(Target at, List<Machine> machines) {
        machines.forEach(each -> each.hangDisk(at.pace().faultMillis() * 1_000));
        return () -> {};
    }

    private static Runnable delay(Socket socket, long micros) {
        socket.delayBy(micros);
        return () -> socket.delayBy(0);
    }

    private static Runnable breakOff(Socket socket) {
        socket.breakBeforeArrival();
        return null;
    }
}
