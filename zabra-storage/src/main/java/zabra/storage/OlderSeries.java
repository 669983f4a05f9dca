package zabra.storage;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The snapshots and logs that a server had before it received a state. They stay in their
 * directories under a prefix, so no recovery reads them, and ZooKeeper ignores them. The prefix is
 * {@code older-NUMBER-to-END-next-STATE.}, with {@code cut} in place of {@code to} if the log goes
 * on after the end. {@link WholeHistory} reads the files.
 *
 * @param number higher for a later series
 * @param next the zxid of the state that replaced the files
 */
public record OlderSeries(long number, End end, long next) {
    private static final String ZXID = "([0-7]?[0-9a-f]{1,15})";
    private static final Pattern NAME =
            Pattern.compile("older-(\\d{1,18})-(to|cut)-" + ZXID + "-next-" + ZXID + "\\.(.+)");

    /** After a crash, the start reads the prefix from the name of this empty file. */
    private static final String MARK = "begun";

    /**
     * The last transaction of the old files that the received state also has.
     *
     * @param zxid the ensemble may have dropped each later transaction
     * @param isLast whether the log ends there
     */
    public record End(long zxid, boolean isLast) {
        /** The state may be of another history, so no old file stays. */
        public static final End NONE = new End(0, false);
    }

    /**
     * One file of a series.
     *
     * @param name without the prefix
     */
    record File(OlderSeries series, String name) {
        static Optional<File> parse(String stored) {
            if (!stored.startsWith("older-")) {
                return Optional.empty();
            }
            Matcher parts = NAME.matcher(stored);
            if (!parts.matches()) {
                return Optional.empty();
            }
            End end = new End(Long.parseLong(parts.group(3), 16), parts.group(2).equals("to"));
            long next = Long.parseLong(parts.group(4), 16);
            return Optional.of(
                    new File(
                            new OlderSeries(Long.parseLong(parts.group(1)), end, next),
                            parts.group(5)));
        }

        /** The name on the disk. */
        String stored() {
            return "older-%d-%s-%x-next-%x.%s"
                    .formatted(
                            series.number,
                            series.end.isLast ? "to" : "cut",
                            series.end.zxid,
                            series.next,
                            name);
        }

        boolean isLog() {
            return StorageNames.looksLikeLog(name);
        }

        boolean isMark() {
            return name.equals(MARK);
        }
    }

    /** The files of all series among these names. */
    static List<File> files(List<String> names) {
        return names.stream().flatMap(name -> File.parse(name).stream()).toList();
    }

    /** Whether this is the name of a log of a series. */
    static boolean isLog(String stored) {
        return File.parse(stored).filter(File::isLog).isPresent();
    }

    /** Decides durably what the next installation does with the present files. */
    static void prepare(Disk snapshots, Disk logs, End end, long next) throws IOException {
        deleteMarks(snapshots);
        if (end.zxid > 0) {
            long last =
                    Stream.concat(files(snapshots.list()).stream(), files(logs.list()).stream())
                            .mapToLong(file -> file.series.number)
                            .max()
                            .orElse(0);
            File mark = new File(new OlderSeries(last + 1, end, next), MARK);
            try {
                snapshots.open(mark.stored()).close();
            } catch (NoRoomException e) {
                // The old files take the room, so the installation deletes them.
            }
        }
        snapshots.syncDirectory();
    }

    /** The series that the present files become; empty if they are deleted. */
    static Optional<OlderSeries> prepared(Disk snapshots) throws IOException {
        return files(snapshots.list()).stream()
                .filter(File::isMark)
                .map(File::series)
                .max(Comparator.comparingLong(OlderSeries::number));
    }

    /** A mark without a received state has no effect, so this need not be durable. */
    static void deleteMarks(Disk snapshots) throws IOException {
        for (File file : files(snapshots.list())) {
            if (file.isMark()) {
                snapshots.delete(file.stored());
            }
        }
    }

    /** Deletes the files of all series in one directory. */
    static void deleteAll(Disk disk) throws IOException {
        for (File file : files(disk.list())) {
            disk.delete(file.stored());
        }
    }

    /** Makes a snapshot or a log a part of this series. */
    void take(Disk disk, String name) throws IOException {
        disk.rename(name, new File(this, name).stored());
    }
}
