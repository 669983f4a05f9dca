package zabra.simulator.operator;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.recovery.Plan;
import zabra.simulator.check.Checks;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.StoredTree;
import zabra.simulator.world.World;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.DiskFileStreams;
import zabra.storage.SimulatedDisk;

/** Reads and restores the trees of machines, for simulations that have no {@link Operator}. */
public final class StoredTrees {
    private StoredTrees() {}

    /** The writes that the server serves, or else those in its files. */
    public static Set<String> writes(Machine machine) throws IOException {
        return machine.isServing()
                ? Writers.in(machine.tree())
                : writes(machine.disk(), machine.logDisk());
    }

    /** The writes in these files. Changes nothing. */
    public static Set<String> writes(Disk snapshots, Disk logs) throws IOException {
        return Writers.in(StoredTree.in(snapshots, logs));
    }

    /** A new disk with the files of these disks. */
    public static SimulatedDisk copy(String label, SimulatedDisk... disks) throws IOException {
        SimulatedDisk copy = new SimulatedDisk(label);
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

    /**
     * Backs one server up, and restores the archive on another with the command of a plan.
     *
     * @return false if the source has no data, or the command refuses
     */
    public static boolean restore(World world, Checks checks, Machine source, Machine target)
            throws IOException {
        OnlyPlannedLosses rule = new OnlyPlannedLosses(checks.counts());
        Optional<Archive> archive = new Terminal(source, rule, checks.counts()).backup();
        if (archive.isEmpty()) {
            return false;
        }
        Terminal terminal = new Terminal(target, rule, checks.counts());
        Writers writers = new Writers(world, checks, List.of(target), rule);
        Leaders leaders = new Leaders(world, List.of(target), rule, writers, checks.counts());
        Terminals terminals = new Terminals(world, checks, List.of(terminal), writers, leaders);
        Optional<Command.NewEpoch> command =
                terminals.plan(terminal, archive.get(), archive.get().lastZxid());
        return command.isPresent() && terminals.type(terminal, command.get()) instanceof Plan;
    }
}
