package zabra.server.selfcheck.checklist;

import java.io.IOException;
import java.util.Optional;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.server.config.DataDirs;
import zabra.storage.FileSystemDisk;
import zabra.storage.LostLog;

/** The findings about a server that has started without its transaction log. */
public final class LogFindings {

    private LogFindings() {}

    static Finding waiting() {
        return FindingKind.SERVER_LOG_MISSING.found(
                "The transaction log is missing, so the server does not vote until it has copied"
                        + " the state of a leader.");
    }

    /** Empty unless a server has gone on without its log, and no operator has noted that yet. */
    public static Optional<Finding> afterLoss(DataDirs dirs) throws IOException {
        if (!LostLog.exists(FileSystemDisk.forReading(dirs.snapshotFiles()))) {
            return Optional.empty();
        }
        return Optional.of(
                FindingKind.SERVER_LOG_LOST.found(
                        "A start has found the transaction log missing or exchanged, and has gone"
                                + " on without it. Acknowledged writes may be lost."));
    }
}
