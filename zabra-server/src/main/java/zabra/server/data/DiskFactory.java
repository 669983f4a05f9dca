package zabra.server.data;

import java.io.IOException;
import java.nio.file.Path;
import zabra.storage.Disk;

/** Opens a directory for transaction logs, snapshots and epoch files. */
public interface DiskFactory {
    /**
     * @param create whether a missing directory is created
     */
    Disk open(Path directory, boolean create) throws IOException;
}
