package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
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
 * <p>The ensemble may be waiting for this server. So {@link #save} only makes {@link LinkedFiles},
 * and another thread writes the copy. Thread-safe.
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
    private final Consumer<String> warnings;
    private final Executor background;

    /**
     * @param home where the copies are: the dataDir, so that they outlive its {@code version-2}
     * @param warnings gets a line for each copy that is saved or deleted
     * @param background writes the copies
     */
    public ReplacedData(
            Disk snapshots, Disk logs, Disk home, Consumer<String> warnings, Executor background) {
        this.background = background;
        this.snapshots = snapshots;
        this.logs = logs;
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

    /** Whether a log, or a file of an unfinished copy, belongs into the directory of the logs. */
    public static boolean belongsToLogs(String name) {
        return LinkedFiles.belongsToLogs(name);
    }

    /**
     * Saves the data, unless it has no transaction. The log must not be written meanwhile. If this
     * method throws, the caller must leave the data as it is. Call {@link #finishLater} after the
     * removal.
     *
     * <p>The time grows with the data only if an earlier copy is unfinished, or if the file system
     * has no hard links.
     *
     * @param why what is about to happen to the data, for the log; one line
     */
    public synchronized void save(String why, Optional<ShortenedLog> shortened) throws IOException {
        String failed = why + ", but the server cannot save its data first: ";
        try {
            // The removal could shorten a log that the earlier copy needs.
            finishOrSetAside();
            if (isEmpty()) {
                return;
            }
            long number = lastNumber() + 1;
            if (!new LinkedFiles(snapshots, logs, number).create(why, shortened)) {
                write(new LinkedFiles.Data(why, snapshots, logs), number);
                deleteSurplus();
            }
        } catch (IOException e) {
            throw new IOException(failed + e.getMessage(), e);
        } catch (StorageException e) {
            throw new StorageException(e.kind(), failed + e.getMessage(), e);
        }
    }

    /**
     * Writes the unfinished copy in the background, also that of an earlier process. After a
     * failure the links stay, because a volume may only be full or unmounted.
     */
    public void finishLater() {
        background.execute(() -> {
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

    private synchronized void finish() throws IOException {
        for (long number : LinkedFiles.numbers(snapshots)) {
            finish(new LinkedFiles(snapshots, logs, number));
        }
    }

    private void finishOrSetAside() throws IOException {
        for (long number : LinkedFiles.numbers(snapshots)) {
            LinkedFiles linked = new LinkedFiles(snapshots, logs, number);
            try {
                finish(linked);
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
            write(linked.open(), linked.number());
            deleteSurplus();
            linked.release();
        }
        linked.deleteIfUnused();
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

    private void write(LinkedFiles.Data data, long number) throws IOException {
        ZnodeCounter znodes = new ZnodeCounter();
        Backup.Summary summary;
        try (DiskFile file = home.openClosedToOthers(TEMPORARY)) {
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
