package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import zabra.protocol.Zxid;

/**
 * The files {@code acceptedEpoch} and {@code currentEpoch} beside the snapshots: the number of an
 * epoch in decimal. Only members of an ensemble use them. One thread.
 *
 * <p>Invariant, at every moment on disk: {@code current <= accepted}, and only {@link #lower}
 * decreases them. A value is in the file before this object returns it.
 */
public final class EpochFiles {
    /**
     * What the server has promised and joined.
     *
     * @param accepted the newest epoch whose leader it acknowledged
     * @param current the newest epoch whose leader it synchronized with
     */
    public record Epochs(long accepted, long current) {}

    private static final String ACCEPTED = "acceptedEpoch";
    private static final String CURRENT = "currentEpoch";

    /** Epochs from here on would make zxids negative. */
    private static final long EPOCH_LIMIT = 1L << 31;

    private static final int TEXT_MAX = 32;

    private final Disk disk;
    private Epochs epochs;

    public EpochFiles(Disk snapshots) {
        disk = snapshots;
    }

    /**
     * Reads both, makes missing ones from the history's last zxid, and completes what a crash
     * interrupted: a history that holds a transaction of an epoch without a gap holds all that the
     * epoch began with, so {@code current} follows it up to {@code accepted}.
     *
     * @param lastZxid the last transaction recovered
     * @throws StorageException where the files contradict the history or each other
     */
    public Epochs load(long lastZxid) throws IOException {
        long historyEpoch = Math.max(0, Zxid.epoch(lastZxid));
        OptionalLong foundCurrent = read(CURRENT);
        OptionalLong foundAccepted = read(ACCEPTED);
        long current = foundCurrent.orElse(historyEpoch);
        long accepted = foundAccepted.orElse(Math.max(current, historyEpoch));
        if (current > accepted) {
            throw contradiction(ACCEPTED, accepted, CURRENT + " is " + current);
        }
        if (historyEpoch > accepted) {
            throw contradiction(
                    ACCEPTED, accepted, "the last transaction is " + Zxid.toString(lastZxid));
        }
        if (lastZxid < 0 && current > 0) {
            // A damaged member has had no recovery. Its last process may have ended between a
            // rename and the sync.
            disk.syncDirectory();
        }
        removeLeftover(ACCEPTED);
        removeLeftover(CURRENT);
        if (foundAccepted.isEmpty()) {
            write(ACCEPTED, accepted);
        }
        if (foundCurrent.isEmpty() || historyEpoch > current) {
            current = Math.max(current, historyEpoch);
            write(CURRENT, current);
        }
        epochs = new Epochs(accepted, current);
        return epochs;
    }

    /** The values in the files of a server that may be running; 0 if there is no file. */
    static Epochs peek(Disk snapshots) throws IOException {
        EpochFiles files = new EpochFiles(snapshots);
        return new Epochs(files.read(ACCEPTED).orElse(0), files.read(CURRENT).orElse(0));
    }

    /** Whether the directory has an epoch file. A single server writes none. */
    public static boolean exist(Disk snapshots) throws IOException {
        return snapshots.exists(CURRENT) || snapshots.exists(ACCEPTED);
    }

    public static boolean isName(String file) {
        return file.equals(CURRENT) || file.equals(ACCEPTED);
    }

    /** Writes both files into a directory that no server uses yet; durable when this returns. */
    public static void create(Disk snapshots, Epochs epochs) throws IOException {
        EpochFiles files = new EpochFiles(snapshots);
        files.write(ACCEPTED, epochs.accepted());
        files.write(CURRENT, epochs.current());
    }

    /** What is durable; {@link #load} comes first. */
    public Epochs epochs() {
        if (epochs == null) {
            throw new IllegalStateException("the epoch files were not loaded");
        }
        return epochs;
    }

    /** Promises not to follow an older epoch; durable when this returns. */
    public void writeAccepted(long epoch) throws IOException {
        Epochs now = epochs();
        if (epoch < now.accepted() || epoch >= EPOCH_LIMIT) {
            throw new IllegalStateException("acceptedEpoch " + epoch + " after " + now);
        }
        if (epoch > now.accepted()) {
            write(ACCEPTED, epoch);
            epochs = new Epochs(epoch, now.current());
        }
    }

    /** Has joined the epoch; durable when this returns. */
    public void writeCurrent(long epoch) throws IOException {
        Epochs now = epochs();
        if (epoch < now.current() || epoch > now.accepted()) {
            throw new IllegalStateException("currentEpoch " + epoch + " after " + now);
        }
        if (epoch > now.current()) {
            write(CURRENT, epoch);
            epochs = new Epochs(now.accepted(), epoch);
        }
    }

    /** For a server that has dropped its history, and has no vote. The current epoch becomes 0. */
    public void lower(long accepted) throws IOException {
        write(CURRENT, 0);
        write(ACCEPTED, accepted);
        epochs = new Epochs(accepted, 0);
    }

    private StorageException contradiction(String name, long value, String other) {
        return new StorageException(
                disk.describe(name)
                        + ": "
                        + value
                        + " is too low: "
                        + other
                        + ". Files of different servers or times may have been mixed: move this"
                        + " server's data directory aside (keep myid) and let it copy the data of a"
                        + " healthy ensemble");
    }

    private OptionalLong read(String name) throws IOException {
        if (!disk.exists(name)) {
            return OptionalLong.empty();
        }
        byte[] bytes = new byte[TEXT_MAX];
        int length = 0;
        try (DiskFile file = disk.openForRead(name)) {
            int count = 0;
            while (count >= 0 && length < TEXT_MAX) {
                length += count;
                count = file.read(length, bytes, length, TEXT_MAX - length);
            }
        }
        String text = new String(bytes, 0, length, StandardCharsets.US_ASCII);
        String first = text.lines().findFirst().orElse("").strip();
        try {
            long value = Long.parseLong(first);
            if (value >= 0 && value < EPOCH_LIMIT) {
                return OptionalLong.of(value);
            }
        } catch (NumberFormatException e) {
            // Told below, with the file's name.
        }
        throw new StorageException(
                disk.describe(name)
                        + ": \""
                        + first
                        + "\" is not an epoch (0 to 2147483647 in decimal digits). Restore the"
                        + " file, or move this server's data directory aside (keep myid) and let it"
                        + " copy the data of a healthy ensemble");
    }

    private void removeLeftover(String name) throws IOException {
        String temporary = name + StorageNames.TMP_SUFFIX;
        if (disk.exists(temporary)) {
            disk.delete(temporary);
            disk.syncDirectory();
        }
    }

    private void write(String name, long value) throws IOException {
        byte[] text = Long.toString(value).getBytes(StandardCharsets.US_ASCII);
        DurableFiles.replace(disk, name, text);
    }
}
