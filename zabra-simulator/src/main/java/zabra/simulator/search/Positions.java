package zabra.simulator.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.simulator.machine.Machine;

/**
 * Notes where a run could have one more fault: before each packet, and before each long wait.
 *
 * <p>A fault is placed only where it matters first. So the fault of a server is placed before a
 * packet to that server, and not before the packets between others that precede it. The fault of a
 * connection is placed before a packet on it. {@link Fault.Needs} leaves out more.
 */
final class Positions {
    /** What servers have done so far. */
    private record Work(long sent, long syncs) {}

    /**
     * @param server null for the position of all servers, or of a connection
     * @param before null between two steps
     * @param work of those servers
     */
    private record Position(int index, Machine server, Packet before, int count, Work work) {}

    private final List<Machine> machines;
    private final Map<String, Long> sent = new TreeMap<>();
    private final List<Position> positions = new ArrayList<>();

    Positions(List<Machine> machines) {
        this.machines = machines;
    }

    void sent(String host) {
        sent.merge(host, 1L, Long::sum);
    }

    /**
     * @param before null between two steps
     */
    void add(int index, Packet before, int count) {
        positions.add(new Position(index, null, before, count, work(null)));
        for (Machine machine : machines) {
            if (machine.isUp() && (before == null || before.to().equals(machine.name()))) {
                positions.add(new Position(index, machine, before, count, work(machine)));
            }
        }
    }

    private Work work(Machine server) {
        long packets = 0;
        long syncs = 0;
        for (Machine machine : server == null ? machines : List.of(server)) {
            packets += sent.getOrDefault(machine.name(), 0L);
            syncs += machine.syncs();
        }
        return new Work(packets, syncs);
    }

    /** All placements, in the order of time. The run has ended. */
    List<Placement> placements() {
        List<Placement> placements = new ArrayList<>();
        for (int i = 0; i < positions.size(); i++) {
            Position at = positions.get(i);
            Work next = workAtNext(i);
            for (Fault fault : Fault.values()) {
                if (fits(fault, at) && differs(fault, at.work, next)) {
                    String server = at.server == null ? null : at.server.name();
                    placements.add(
                            new Placement(
                                    at.index, new Step.Strike(fault, server, at.before, at.count)));
                }
            }
        }
        return placements;
    }

    /** At the next position of the same servers; null if there is none. */
    private Work workAtNext(int index) {
        Machine server = positions.get(index).server;
        for (Position later : positions.subList(index + 1, positions.size())) {
            if (later.server == server) {
                return later.work;
            }
        }
        return null;
    }

    private static boolean fits(Fault fault, Position at) {
        return switch (fault.scope()) {
            case SERVER -> at.server != null;
            case ENSEMBLE -> at.server == null;
            case CONNECTION -> at.server == null && at.before != null;
        };
    }

    private static boolean differs(Fault fault, Work now, Work next) {
        return switch (fault.needs()) {
            case NOTHING -> true;
            case OUTPUT -> !now.equals(next);
            case SYNC -> next == null || now.syncs != next.syncs;
        };
    }
}
