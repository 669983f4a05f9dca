package zabra.server.checklist;

import java.io.IOException;
import java.util.Optional;
import zabra.server.config.DataDirs;
import zabra.server.reports.Finding;
import zabra.storage.FileSystemDisk;
import zabra.storage.LostLog;

/** The findings about a server that has started without its transaction log. */
public final class LogFindings {
    private static final String PAGE = " docs/operations.md#a-lost-log";

    private LogFindings() {}

    static Finding waiting() {
        return Finding.warning(
                "server-log-missing",
                "The transaction log is missing, so the server does not vote until it has copied"
                        + " the state of a leader.",
                "Mount the volume, or correct dataLogDir, and restart the server. If the log is"
                        + " lost for good and nobody leads, see"
                        + PAGE);
    }

    /** Empty unless a server has gone on without its log, and no operator has noted that yet. */
    public static Optional<Finding> afterLoss(DataDirs dirs) throws IOException {
        if (!LostLog.exists(FileSystemDisk.forReading(dirs.snapshotFiles()))) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.warning(
                        "server-log-lost",
                        "A start has found the transaction log missing or exchanged, and has gone"
                                + " on without it. Acknowledged writes may be lost.",
                        "Look at dataLogDir and at the data, and then delete version-2/"
                                + LostLog.NAME
                                + " in dataDir:"
                                + PAGE));
    }
}
