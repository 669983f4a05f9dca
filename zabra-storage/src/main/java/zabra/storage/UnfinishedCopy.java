package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The file {@code copying} beside the snapshots. It marks a server that began without data and is
 * copying the history of the others. While it exists, the other files are incomplete: the server
 * may lack transactions that it once had acknowledged. So it must not vote.
 *
 * <p>A line of text in the file says that the other files are a tree that the server may keep as a
 * copy. Beside an empty file, the next start deletes them.
 *
 * <p>The file appears only when a state arrives.
 */
public final class UnfinishedCopy {
    private static final String NAME = "copying";
    private static final byte[] KEPT =
            "These files are a copy that may lack the last writes.\n"
                    .getBytes(StandardCharsets.US_ASCII);

    private UnfinishedCopy() {}

    /** Marks; durable when this returns. */
    static void begin(Disk snapshots) throws IOException {
        try (DiskFile mark = snapshots.open(NAME)) {
            mark.sync();
        }
        snapshots.syncDirectory();
    }

    /** Marks data that the next start may keep; durable when this returns. */
    static void beginKept(Disk snapshots) throws IOException {
        if (!isKept(snapshots)) {
            DurableFiles.replace(snapshots, NAME, KEPT);
        }
    }

    /** Whether there is a mark, and a start may keep the data beside it. */
    public static boolean isKept(Disk snapshots) throws IOException {
        return isBegun(snapshots) && snapshots.size(NAME) > 0;
    }

    /** Whether there is a mark. */
    public static boolean isBegun(Disk snapshots) throws IOException {
        return snapshots.exists(NAME);
    }

    /** The copy is whole, or there is nothing to be copied; durable when this returns. */
    static void finish(Disk snapshots) throws IOException {
        if (snapshots.exists(NAME)) {
            snapshots.delete(NAME);
            snapshots.syncDirectory();
        }
    }

    /** Deletes the data. After a crash, the next start deletes the rest. */
    public static void discardAll(Disk snapshots, Disk logs) throws IOException {
        begin(snapshots);
        discard(snapshots, logs, _ -> {});
    }

    /**
     * If there is a mark, deletes the data and then the mark. Call it before recovery. After a
     * crash at any step, the remaining files can still be read.
     */
    public static void discard(Disk snapshots, Disk logs, BeforeRemoval before) throws IOException {
        if (!snapshots.exists(NAME)) {
            return;
        }
        StateInstallation.complete(snapshots, logs);
        before.run(Optional.empty());
        NewestLog.forget(snapshots);
        for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
            logs.delete(log.name());
            logs.syncDirectory();
        }
        for (StorageNames.Named snapshot : StorageNames.snapshots(snapshots)) {
            snapshots.delete(snapshot.name());
        }
        OlderSeries.deleteAll(logs);
        OlderSeries.deleteAll(snapshots);
        snapshots.syncDirectory();
        finish(snapshots);
    }
}
