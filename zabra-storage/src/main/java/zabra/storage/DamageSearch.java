package zabra.storage;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;

/**
 * Reads the snapshots and logs of a running server to find damage. It changes nothing. The server
 * may append and purge meanwhile; after a truncation or an installation the result is invalid. One
 * thread.
 */
public final class DamageSearch {
    private final Disk snapshots;
    private final Disk logs;
    private final long durable;

    @FunctionalInterface
    private interface Reading {
        void run() throws IOException;
    }

    /**
     * @param durable the last transaction on disk; later ones may be half written
     */
    public DamageSearch(Disk snapshots, Disk logs, long durable) {
        this.snapshots = snapshots;
        this.logs = logs;
        this.durable = durable;
    }

    /** Why the newest snapshot and the log after it do not hold all data; empty if they do. */
    public Optional<String> inNewestState() throws IOException {
        List<StorageNames.Named> all = StorageNames.snapshots(snapshots);
        if (all.isEmpty()) {
            return Optional.of(snapshots.describe("") + " has no snapshot");
        }
        StorageNames.Named newest = all.getFirst();
        Optional<String> problem = inSnapshot(newest.name());
        if (problem.isEmpty()) {
            problem = problem(logs.describe(""), () -> readHistory(newest.zxid()));
        }
        // After a newer snapshot, a purge may have made the gap.
        return StorageNames.snapshots(snapshots).indexOf(newest) == 0 ? problem : Optional.empty();
    }

    /** The problem of each damaged file, by its name. */
    public SortedMap<String, String> inAllFiles() throws IOException {
        SortedMap<String, String> found = new TreeMap<>();
        for (StorageNames.Named snapshot : StorageNames.snapshots(snapshots)) {
            inSnapshot(snapshot.name()).ifPresent(text -> found.put(snapshot.name(), text));
        }
        for (StorageNames.Named log : StorageNames.logs(logs)) {
            if (log.zxid() <= durable) {
                problem(logs.describe(log.name()), () -> readLog(log.name()))
                        .ifPresent(text -> found.put(log.name(), text));
            }
        }
        return found;
    }

    private Optional<String> inSnapshot(String name) throws IOException {
        return problem(
                snapshots.describe(name),
                () -> SnapshotReader.read(snapshots, name, new EmptyVisitor()));
    }

    private void readHistory(long after) throws IOException {
        try (LogHistory history = LogHistory.after(logs, after, SnapshotZxids.of(snapshots))) {
            while (history.zxid() < durable) {
                if (!history.next()) {
                    history.checkEnd();
                    throw new StorageException(
                            logs.describe("")
                                    + ": the log ends at "
                                    + Zxid.toString(history.zxid())
                                    + ", but it was written up to "
                                    + Zxid.toString(durable));
                }
            }
        }
    }

    private void readLog(String name) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(logs, name)) {
            while (reader.next()) {
                if (reader.zxid() >= durable) {
                    return;
                }
            }
            LogHistory.refuseDamage(reader, reader.tail());
        }
    }

    private static Optional<String> problem(String place, Reading reading) throws IOException {
        try {
            reading.run();
            return Optional.empty();
        } catch (StorageException e) {
            return Optional.of(e.problem());
        } catch (NoSuchFileException purged) {
            return Optional.empty();
        } catch (FileSystemException | ClosedChannelException e) {
            // A lack of file handles or an interrupt says nothing about the content.
            throw e;
        } catch (IOException e) {
            return Optional.of(place + " cannot be read: " + e.getMessage());
        }
    }
}
