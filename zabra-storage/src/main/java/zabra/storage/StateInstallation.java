package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the whole history by a received state, which becomes the only snapshot. The old
 * snapshots and logs become an {@link OlderSeries}. If the state is not known to continue them,
 * they are deleted, together with all earlier series.
 *
 * <p>The state is first written completely, and synced, under a name that is not that of a
 * snapshot: {@code received.<zxid>}. From then on the old history is invalid, and recovery
 * completes what a crash interrupts. So after a crash there is either the old history or the new
 * state, and never a mixture.
 */
final class StateInstallation {
    private StateInstallation() {}

    /** Finishes an installation whose state is there; nothing to do where there is none. */
    static void complete(Disk snapshots, Disk logs) throws IOException {
        String received = received(snapshots);
        if (received == null) {
            return;
        }
        // Its name may only be in the memory of the operating system: nothing goes before it stays.
        snapshots.syncDirectory();
        NewestLog.forget(snapshots);
        try {
            remove(snapshots, logs, OlderSeries.prepared(snapshots));
        } catch (NoRoomException e) {
            // A longer name may need room. The server must be able to start without that room.
            OlderSeries.prepare(snapshots, logs, OlderSeries.End.NONE, 0);
            remove(snapshots, logs, Optional.empty());
        }

        snapshots.rename(received, StorageNames.installed(received));
        snapshots.syncDirectory();
        OlderSeries.deleteMarks(snapshots);
    }

    private static void remove(Disk snapshots, Disk logs, Optional<OlderSeries> series)
            throws IOException {
        remove(snapshots, StorageNames.snapshots(snapshots), series);
        remove(logs, StorageNames.logs(logs).reversed(), series);
    }

    private static void remove(
            Disk disk, List<StorageNames.Named> files, Optional<OlderSeries> series)
            throws IOException {
        if (series.isEmpty()) {
            OlderSeries.deleteAll(disk);
        }
        for (StorageNames.Named file : files) {
            if (series.isPresent()) {
                series.get().take(disk, file.name());
            } else {
                disk.delete(file.name());
            }
        }
        disk.syncDirectory();
    }

    private static String received(Disk snapshots) throws IOException {
        List<String> names = snapshots.list().stream().filter(StorageNames::isReceived).toList();
        if (names.size() > 1) {
            throw new StorageException(
                    snapshots.describe("")
                            + " holds several received states, "
                            + names
                            + ": files of different servers or times may have been mixed; keep"
                            + " the one that belongs here");
        }
        return names.isEmpty() ? null : names.getFirst();
    }
}
