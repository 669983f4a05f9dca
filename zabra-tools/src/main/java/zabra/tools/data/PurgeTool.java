package zabra.tools.data;

import java.io.IOException;
import java.io.PrintWriter;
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
    private PurgeTool() {}

    /** Keeps {@code keep} intact snapshots, and the logs after them. */
    public static void purge(
            DataLocation location, int keep, PrintWriter out, Consumer<String> warnings)
            throws IOException {
        DataDirs dirs = location.dirs();
        new Snapshots(
                        new ReportingDisk(new FileSystemDisk(dirs.snapshotFiles(), false), out),
                        new ReportingDisk(new FileSystemDisk(dirs.logFiles(), false), out),
                        Snapshots.Compression.NONE)
                .purge(keep, warnings);
    }

    /** Prints each deleted file, as ZooKeeper does. */
    private static final class ReportingDisk extends DelegatingDisk {
        private static final Dates DATES =
                new Dates(DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM));

        private final PrintWriter out;

        ReportingDisk(Disk disk, PrintWriter out) {
            super(disk);
            this.out = out;
        }

        @Override
        public void delete(String name) throws IOException {
            String date = DATES.text(modifiedMillis(name));
            super.delete(name);
            out.println("Removing file: " + date + "\t" + describe(name));
        }
    }
}
