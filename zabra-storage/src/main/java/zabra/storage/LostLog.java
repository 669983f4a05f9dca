package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The file {@code lostLog} beside the snapshots. It says that the server has started without its
 * transaction log, and has voted or served without the writes in that log. Only an operator deletes
 * the file.
 */
public final class LostLog {
    public static final String NAME = "lostLog";

    private LostLog() {}

    public static boolean exists(Disk snapshots) throws IOException {
        return snapshots.exists(NAME);
    }

    /** The file is durable when this returns. */
    static void write(Disk snapshots, String loss) throws IOException {
        DurableFiles.replace(snapshots, NAME, (loss + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
