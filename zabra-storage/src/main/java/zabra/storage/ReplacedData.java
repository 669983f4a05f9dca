package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Saves the data of a server before the server replaces or truncates it. The other servers may have
 * lost their disks, so this may be the last copy.
 *
 * <p>Each copy is a {@link Backup} named {@code replaced-NUMBER-zxid-ZXID-znodes-COUNT.zip}. It
 * gets this name only when it is complete and durable. One thread.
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

    /**
     * @param home where the copies are: the dataDir, so that they outlive its {@code version-2}
     * @param warnings gets a line for each copy that is saved or deleted
     */
    public ReplacedData(Disk snapshots, Disk logs, Disk home, Consumer<String> warnings) {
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

    /**
     * Saves the data, unless it has no transaction. The log must not be written meanwhile. If this
     * method throws, the caller must leave the data as it is.
     *
     * @param why what is about to happen to the data, for the log
     */
    public void save(String why) throws IOException {
        if (isEmpty()) {
            return;
        }
        List<Copy> before = copies(home);
        long number = before.isEmpty() ? 1 : before.getLast().number() + 1;
        String failed = why + ", but the server cannot save its data first: ";
        String name;
        try {
            name = write(number);
        } catch (IOException e) {
            throw new IOException(failed + e.getMessage(), e);
        } catch (StorageException e) {
            throw new StorageException(e.kind(), failed + e.getMessage(), e);
        }
        warnings.accept(
                why
                        + ". The server saved its data in "
                        + home.describe(name)
                        + ". If the ensemble lacks no data, you can delete that file. Otherwise"
                        + " zabra restore reads it");
        deleteSurplus();
    }

    private boolean isEmpty() throws IOException {
        if (StorageNames.snapshots(snapshots).stream().anyMatch(each -> each.zxid() > 0)) {
            return false;
        }
        for (StorageNames.Named log : StorageNames.logs(logs)) {
            try (TxnLogReader reader = new TxnLogReader(logs, log.name())) {
                if (reader.isUsable() && reader.next()) {
                    return false;
                }
            }
        }
        return true;
    }

    private String write(long number) throws IOException {
        ZnodeCounter znodes = new ZnodeCounter();
        Backup.Summary summary;
        try (DiskFile file = home.open(TEMPORARY)) {
            file.truncate(0);
            summary =
                    Backup.writeQuickly(
                            snapshots, logs, DiskFileStreams.output(file), warnings, znodes);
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
        return name;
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
