package zabra.simulator.machine;

import java.io.IOException;
import java.util.List;
import zabra.simulator.check.Violation;
import zabra.storage.NoRoomException;
import zabra.storage.SimulatedDisk;
import zabra.tree.DataTree;

/**
 * Keeps the disks of one machine just large enough for the retained snapshots, one more, and a few
 * small logs. A server that may delete files must never stop for lack of room there.
 *
 * <p>The disks grow with the largest tree, as if the operator had planned for that tree. They also
 * grow by the files that only an operator may delete: saved copies and damaged files.
 */
final class DiskSizes {

    static final String RULE = "a server lives within its disk";

    private static final long LOOK_MICROS = 50_000;

    /** The small files of a server, and a snapshot that is being written. */
    private static final int OTHER_FILES = 8;

    private final Machine machine;
    private Volumes volumes;
    private boolean looks;

    DiskSizes(Machine machine) {
        this.machine = machine;
        volumes = machine.options().tuning().volumes();
    }

    Volumes volumes() {
        return volumes;
    }

    void change(Volumes next) {
        volumes = next;
    }

    /** Sizes the disks now, and as long as the simulation runs. */
    void start() {
        if (volumes.logRoomBytes() > 0) {
            resize();
            if (!looks) {
                looks = true;
                machine.time().after(LOOK_MICROS, this::look);
            }
        }
    }

    private void look() {
        resize();
        machine.time().after(LOOK_MICROS, this::look);
    }

    private void resize() {
        DataTree tree = machine.tree();
        long treeBytes = machine.checks().largestTreeBytes(tree == null ? 0 : tree.snapshotBytes());
        long zerosAhead = machine.options().log().files().preallocateBytes();
        for (SimulatedDisk disk : machine.files().disks()) {
            List<String> kept =
                    disk.list().stream()
                            .filter(name ->
                                    name.startsWith("replaced-") || name.startsWith("damaged-"))
                            .toList();
            long bytes = volumes.logRoomBytes() + kept.stream().mapToLong(disk::usedBytes).sum();
            bytes += disk == machine.disk() ? (volumes.retain() + 1) * treeBytes : 0;
            bytes += disk == machine.logDisk() ? zerosAhead : 0;
            int files = kept.size() + volumes.retain() + OTHER_FILES + volumes.spareFiles();
            disk.setSize(bytes, volumes.spareFiles() > 0 ? files : Integer.MAX_VALUE);
        }
    }

    /** The server has ended, or has not started, because of its disk. */
    void stopped(IOException cause) {
        if (!NoRoomException.isCauseOf(cause)) {
            return;
        }
        boolean excused =
                volumes.purge() == Volumes.Purge.OFF
                        || volumes.logRoomBytes() == 0
                        || machine.files().disks().stream().anyMatch(SimulatedDisk::isFilled);
        if (machine.checks().counts().checkUnless(excused, RULE)) {
            throw new Violation(
                    RULE, machine.name() + " stops with " + machine.files().describe(), cause);
        }
    }

    /** The server has deleted files for lack of room, and goes on. */
    void madeRoom() {
        machine.checks().counts().checked(RULE);
    }
}
