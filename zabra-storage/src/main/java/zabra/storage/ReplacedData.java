package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.storage.BeforeRemoval.ShortenedLog;

/**
 * Saves the data of a server before the server replaces or truncates it. The other servers may have
 * lost their disks, so this may be the last copy.
 *
 * <p>Each copy is a {@link Backup} named {@code replaced-NUMBER-zxid-ZXID-znodes-COUNT.zip}. It
 * gets this name only when it is complete and durable.
 *
 * <p>The ensemble may be waiting for this server. So {@link #saveBefore} only makes {@link
 * LinkedFiles}, and another thread writes the copy. Thread-safe.
 */
public final class ReplacedData {
    /** A server keeps at most this many copies. */
    public static final int COPIES_MAX = 4;

    private static final String TEMPORARY = "replaced.tmp";
    private static final Pattern NAME =
            Pattern.compile("replaced-(\\d{1,18})-zxid-[0-9a-f]+-znodes-(\\d{1,18})\\.zip");

    /**
     * One saved copy.
     *
     * @param name the name of its file
     * @param number higher for a later copy
     * @param znodes about how many znodes it has
     */
    public record Copy(String name, long number, long znodes) {}

    private final Disk snapshots;
    private final Disk logs;
    private final Disk home;
    private final DiskRoom room;
    private final Consumer<String> warnings;
    private final StorageThreads threads;

    /** Held while links or copies are made. It comes before the lock of the {@link Snapshots}. */
    private final Lock lock;

    /**
     * @param home where the copies are: the dataDir, so that they outlive its {@code version-2}
     * @param warnings gets a line for each copy that is saved or deleted
     */
    public ReplacedData(Snapshots files, Disk home, Consumer<String> warnings) {
        room = files.room();
        threads = files.threads();
        lock = threads.newLock("the saved copies");
        snapshots = files.directory();
        logs = files.logDirectory();
        this.home = home;
        this.warnings = warnings;
    }

    /** The copies in a directory, the oldest first. */
    public static List<Copy> copies(Disk home) throws IOException {
        List<Copy> copies = new ArrayList<>();
        for (String name : home.list()) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()) {
                copies.add(
                        new Copy(
                                name,
                                Long.parseLong(parts.group(1)),
                                Long.parseLong(parts.group(2))));
            }
        }
        copies.sort(Comparator.comparingLong(Copy::number));
        return copies;
    }

    /** Whether this directory of snapshots has data whose copy is not written yet. */
    public static boolean isUnfinished(Disk snapshots) throws IOException {
        for (long number : LinkedFiles.numbers(snapshots)) {
            if (new LinkedFiles(snapshots, snapshots, number).areNeeded()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a file belongs into the directory of the logs, also with a prefix. */
    public static boolean belongsToLogs(String name) {
        return LinkedFiles.belongsToLogs(name) || OlderSeries.isLog(name);
    }

    /** Removes data, and runs the given step first. */
    @FunctionalInterface
    public interface Removal<T> {
        T run(BeforeRemoval before) throws IOException;
    }

    /**
     * Runs the removal, and saves the data before it, unless the data has no transaction. The log
     * must not be written meanwhile. If the data cannot be saved, it stays as it is. Call {@link
     * #finishLater} afterwards.
     *
     * <p>The time grows with the data only if an earlier copy is unfinished, or if the file system
     * has no hard links.
     *
     * @param why what is about to happen to the data, for the log; one line
     */
    public <T> T saveBefore(String why, Removal<T> removal) throws IOException {
        lock.lock();
        try {
            failingAs(why, this::finishOrSetAside);
            return removal.run(shortened -> failingAs(why, () -> save(why, shortened)));
        } finally {
            lock.unlock();
        }
    }

    /** Runs a removal that needs no copy. An unfinished copy keeps the logs that it needs. */
    public <T> T withoutCopy(String why, Removal<T> removal) throws IOException {
        if (!isUnfinished(snapshots)) {
            return removal.run(_ -> {});
        }
        lock.lock();
        try {
            failingAs(why, this::finishOrSetAside);
            return removal.run(shortened -> failingAs(why, () -> protectUnfinished(shortened)));
        } finally {
            lock.unlock();
        }
    }

    private interface Saving {
        void run() throws IOException;
    }

    private static void failingAs(String why, Saving saving) throws IOException {
        String failed = why + ", but the server cannot save its data first: ";
        try {
            saving.run();
        } catch (IOException e) {
            throw new IOException(failed + e.getMessage(), e);
        } catch (StorageException e) {
            throw new StorageException(e.kind(), failed + e.getMessage(), e);
        }
    }

    private void protectUnfinished(Optional<ShortenedLog> shortened) throws IOException {
        for (long earlier : LinkedFiles.numbers(snapshots)) {
            LinkedFiles linked = new LinkedFiles(snapshots, logs, earlier);
            // An attempt that has lacked room may have left links.
            linked.deleteIfUnused();
            if (shortened.isPresent() && linked.needs(shortened.get())) {
                throw new NoRoomException(
                        "an earlier saved copy still needs this log, and the disk has no room to"
                                + " finish that copy",
                        false,
                        null);
            }
        }
    }

    /** The caller may hold the lock of the snapshots, so this writes to the plain disks. */
    private void save(String why, Optional<ShortenedLog> shortened) throws IOException {
        protectUnfinished(shortened);
        if (isEmpty()) {
            return;
        }
        long number = lastNumber() + 1;
        if (!new LinkedFiles(snapshots, logs, number).create(why, shortened)) {
            write(new LinkedFiles.Data(why, snapshots, logs), number, home);
            deleteSurplus();
        }
    }

    /**
     * Writes the unfinished copy in the background, also that of an earlier process. After a
     * failure the links stay, because a volume may only be full or unmounted.
     */
    public void finishLater() {
        threads.inBackground(() -> {
            try {
                finish();
            } catch (IOException | StorageException e) {
                warnings.accept(
                        "The server cannot finish a saved copy: "
                                + (e instanceof StorageException bad
                                        ? bad.problem()
                                        : e.getMessage())
                                + ". The data stays in the files "
                                + snapshots.describe("replacing-*")
                                + ". Free space or repair the disk, and restart the server");
            }
        });
    }

    private void finish() throws IOException {
        lock.lock();
        try {
            for (long number : LinkedFiles.numbers(snapshots)) {
                finish(new LinkedFiles(snapshots, logs, number));
            }
        } finally {
            lock.unlock();
        }
    }

    private void finishOrSetAside() throws IOException {
        List<Long> numbers = LinkedFiles.numbers(snapshots);
        for (long number : numbers) {
            LinkedFiles linked = new LinkedFiles(snapshots, logs, number);
            try {
                finish(linked);
            } catch (NoRoomException e) {
                // The links keep the data until there is room.
                if (numbers.size() >= COPIES_MAX) {
                    throw e;
                }
            } catch (StorageException e) {
                warnings.accept(
                        "The server cannot finish a saved copy: "
                                + e.problem()
                                + ". Its files are now named "
                                + linked.keepAsDamaged()
                                + "*. Check the disk. If the ensemble lacks no data, delete these"
                                + " files");
            }
        }
    }

    private void finish(LinkedFiles linked) throws IOException {
        if (linked.areNeeded()) {
            // An existing copy with this number may have other data, as after a restore.
            linked.releaseOlderFiles();
            room.filesChanged();
            write(linked.open(), linked.number(), room.forLargeFiles(home));
            deleteSurplus();
            linked.release();
        }
        linked.deleteIfUnused();
        room.filesChanged();
    }

    private long lastNumber() throws IOException {
        List<Long> numbers = new ArrayList<>(List.of(0L));
        copies(home).forEach(copy -> numbers.add(copy.number()));
        numbers.addAll(LinkedFiles.numbers(snapshots));
        numbers.addAll(LinkedFiles.numbers(logs));
        return Collections.max(numbers);
    }

    private boolean isEmpty() throws IOException {
        if (StorageNames.snapshots(snapshots).stream().anyMatch(each -> each.zxid() > 0)) {
            return false;
        }
        for (StorageNames.Named log : StorageNames.logs(logs)) {
            if (TxnLogReader.hasRecord(logs, log.name())) {
                return false;
            }
        }
        return true;
    }

    private void write(LinkedFiles.Data data, long number, Disk target) throws IOException {
        ZnodeCounter znodes = new ZnodeCounter();
        Backup.Summary summary;
        try (DiskFile file = target.openClosedToOthers(TEMPORARY)) {
            file.truncate(0);
            summary =
                    Backup.writeQuickly(
                            data.snapshots(),
                            data.logs(),
                            DiskFileStreams.output(file),
                            warnings,
                            znodes);
            file.sync();
        } catch (IOException | StorageException e) {
            if (home.exists(TEMPORARY)) {
                home.delete(TEMPORARY);
            }
            throw e;
        }
        String name =
                "replaced-"
                        + number
                        + "-zxid-"
                        + Long.toHexString(summary.lastZxid())
                        + "-znodes-"
                        + znodes.count()
                        + ".zip";
        home.rename(TEMPORARY, name);
        home.syncDirectory();
        warnings.accept(
                data.why()
                        + ". The server saved its data in "
                        + home.describe(name)
                        + ". If the ensemble lacks no data, you can delete that file. Otherwise"
                        + " zabra restore reads it");
    }

    private void deleteSurplus() throws IOException {
        List<Copy> copies = copies(home);
        while (copies.size() > COPIES_MAX) {
            Copy surplus = leastNeeded(copies);
            home.delete(surplus.name());
            home.syncDirectory();
            copies.remove(surplus);
            warnings.accept(
                    "Deleted "
                            + home.describe(surplus.name())
                            + ": the server keeps "
                            + COPIES_MAX
                            + " such files");
        }
    }

    /**
     * A loss of data shows as a copy that has more znodes than all later ones. So the copy with the
     * smallest such drop goes; among equals the smallest, then the oldest. The newest always stays.
     */
    private static Copy leastNeeded(List<Copy> copies) {
        return Collections.min(
                copies.subList(0, copies.size() - 1),
                Comparator.comparingDouble((Copy copy) -> drop(copy, copies))
                        .thenComparingLong(Copy::znodes)
                        .thenComparingLong(Copy::number));
    }

    /** The share of its znodes that even the largest later copy lacks, from 0 to 1. */
    private static double drop(Copy copy, List<Copy> copies) {
        long later =
                copies.stream()
                        .filter(other -> other.number() > copy.number())
                        .mapToLong(Copy::znodes)
                        .max()
                        .orElse(0);
        return later >= copy.znodes() ? 0 : 1 - (double) later / copy.znodes();
    }
}
