package zabra.server.config;

import zabra.storage.RecoveryOptions;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;

/**
 * Transaction log and snapshots.
 *
 * @param snapCount transactions per log and snapshot; the real point is random in [n/2+1, n]
 * @param snapshotsFollowTree true unless the user has set {@code snapCount}
 * @param snapSizeBytesMax the same by bytes of log; 0 or less for no limit
 * @param log how the log is written
 * @param recovery what recovery may assume
 * @param compression how snapshots are packed
 * @param fsyncWarningMillis a longer sync is logged and counted
 * @param scrub how files are checked in the background
 */
public record StorageConfig(
        int snapCount,
        boolean snapshotsFollowTree,
        long snapSizeBytesMax,
        TxnLogOptions log,
        RecoveryOptions recovery,
        Snapshots.Compression compression,
        long fsyncWarningMillis,
        ScrubConfig scrub) {
    public static final StorageConfig DEFAULT = StorageKeys.storage(new Settings(), false);
}
