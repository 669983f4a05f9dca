package zabra.storage;

import java.io.IOException;
import java.util.List;

/**
 * Replaces the whole history by a received state: all snapshots and logs are deleted, and the state
 * becomes the only snapshot.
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
        for (StorageNames.Named snapshot : StorageNames.snapshots(snapshots)) {
            snapshots.delete(snapshot.name());
        }
        snapshots.syncDirectory();
        for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
            logs.delete(log.name());
        }
        logs.syncDirectory();

        snapshots.rename(received, StorageNames.installed(received));
        snapshots.syncDirectory();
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
