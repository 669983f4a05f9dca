package zabra.tools.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import zabra.storage.Backup;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.LastWrite;
import zabra.storage.StoredHistory;

/** What an archive of {@code zabra backup} holds. */
public record Archive(Backup.Summary summary, LastWrite end) {
    /** Writes the files of an archive into empty directories, and checks them. */
    public static Archive unpack(InputStream in, Disk snapshots, Disk logs) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in);
        int first = bytes.read();
        if (first < 0) {
            throw new IOException("standard input is empty, expected a backup");
        }
        bytes.unread(first);

        Backup.Summary summary = Backup.restore(bytes, snapshots, logs);
        // Read the rest of the archive, so that the sender does not get a broken pipe.
        bytes.transferTo(OutputStream.nullOutputStream());
        return new Archive(
                summary,
                LastWrite.in(snapshots, logs).orElse(new LastWrite(summary.lastZxid(), 0)));
    }

    /** Reads the files of an unpacked archive. */
    public interface Reader {
        void read(Archive archive, StoredHistory files) throws IOException;
    }

    /** Unpacks an archive into a temporary directory in {@code scratch}, and deletes that again. */
    public static Archive inspect(InputStream in, Path scratch, Reader reader) throws IOException {
        Path temporary = Files.createTempDirectory(scratch, RestoreTool.UNPACKED);
        try {
            Disk disk = new FileSystemDisk(temporary, false);
            Archive archive = unpack(in, disk, disk);
            reader.read(archive, new StoredHistory(disk, disk));
            return archive;
        } finally {
            DirectorySwap.delete(temporary);
        }
    }
}
