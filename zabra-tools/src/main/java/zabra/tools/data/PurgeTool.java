package zabra.tools.data;

import java.io.IOException;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.function.Consumer;
import zabra.server.config.DataDirs;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.tools.text.Dates;

/** Deletes snapshots and transaction logs that recovery no longer needs. */
public final class PurgeTool {
    private static final Dates DATES =
            new Dates(DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM));

    private PurgeTool() {}

    /** A deleted file. */
    public record Removed(String path, long modifiedMillis) {
        /** The line that ZooKeeper prints. */
        public String text() {
            return "Removing file: " + DATES.text(modifiedMillis) + "\t" + path;
        }
    }

    /** Keeps {@code keep} intact snapshots, and the logs after them. */
    public static void purge(
            DataLocation location, int keep, Consumer<Removed> out, Consumer<String> warnings)
            throws IOException {
        DataDirs dirs = location.dirs();
        Disk snapshots = new FileSystemDisk(dirs.snapshotFiles(), false);
        Disk logs = new FileSystemDisk(dirs.logFiles(), false);
        new Snapshots(
                        new ReportingDisk(snapshots, out),
                        new ReportingDisk(logs, out),
                        Snapshots.Compression.NONE)
                .purge(keep, warnings);
        // A killed purge may have deleted the logs without a sync.
        logs.syncDirectory();
    }

    /** Reports each deleted file. */
    private static final class ReportingDisk extends DelegatingDisk {
        private final Consumer<Removed> out;

        ReportingDisk(Disk disk, Consumer<Removed> out) {
            super(disk);
            this.out = out;
        }

        @Override
        public void delete(String name) throws IOException {
            Removed file = new Removed(describe(name), modifiedMillis(name));
            super.delete(name);
            out.accept(file);
        }
    }
}
