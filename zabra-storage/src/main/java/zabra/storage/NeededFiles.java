package zabra.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers the files that the next start of a running server needs, and so notices when somebody
 * else changes one. One thread.
 */
public final class NeededFiles {

    /** The server appends to its newest log, and changes no other file. */
    private record Seen(long size, long modifiedMillis, boolean newestLog) {

        boolean hasBecome(Seen now) {
            return newestLog ? !now.newestLog || now.size >= size : equals(now);
        }
    }

    private final Disk snapshots;
    private final Disk logs;

    private Map<String, Seen> seen = Map.of();
    private long seenSnapshot = -1;
    private long seenGeneration = -1;

    public NeededFiles(Disk snapshots, Disk logs) {
        this.snapshots = snapshots;
        this.logs = logs;
    }

    /**
     * Whether a file that the start needs has vanished or changed since the last call. Fails if the
     * server cannot open such a file.
     *
     * @param generation see {@link Snapshots#generation}
     */
    public boolean haveFilesChanged(long generation) throws IOException {
        Map<String, Seen> now = new TreeMap<>();
        Optional<StorageNames.Named> newest =
                StorageNames.snapshots(snapshots).stream().findFirst();
        if (newest.isEmpty()) {
            return true;
        }
        long snapshot = newest.get().zxid();
        now.put(newest.get().name(), look(snapshots, newest.get().name(), false));
        for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
            now.put(log.name(), look(logs, log.name(), now.size() == 1));
            if (log.zxid() <= snapshot + 1) {
                break;
            }
        }
        boolean changed =
                generation == seenGeneration
                        && snapshot <= seenSnapshot
                        && seen.entrySet().stream()
                                .anyMatch(each ->
                                        hasChanged(each.getKey(), each.getValue(), now, snapshot));
        seen = now;
        seenSnapshot = snapshot;
        seenGeneration = generation;
        return changed;
    }

    /** False if somebody has put an older copy in the place of the open log. */
    public boolean reaches(TxnLog.SyncedEnd end) throws IOException {
        try (DiskFile file = logs.openForRead(end.file())) {
            byte[] last = new byte[1];
            return file.read(end.position() - 1, last, 0, 1) == 1
                    && last[0] == LogFormat.END_OF_RECORD;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** A log that begins right behind the snapshot makes the log before it needless. */
    private boolean hasChanged(String name, Seen before, Map<String, Seen> now, long snapshot) {
        if (now.containsKey(name)) {
            return !before.hasBecome(now.get(name));
        }
        String next = StorageNames.log(snapshot + 1);
        return !(before.newestLog && now.containsKey(next) && !seen.containsKey(next));
    }

    private static Seen look(Disk disk, String name, boolean newestLog) throws IOException {
        try (DiskFile file = disk.openForRead(name)) {
            return new Seen(file.size(), disk.modifiedMillis(name), newestLog);
        }
    }
}
