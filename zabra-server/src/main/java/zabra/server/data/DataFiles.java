package zabra.server.data;

import zabra.peer.port.Clock;
import zabra.server.config.DataDirs;

/** What monitors see of the directories of the snapshots and the log. Thread-safe. */
public record DataFiles(MeasuredDirectory snapshots, MeasuredDirectory log)
        implements AutoCloseable {

    /** Waits for the first listings. */
    public static DataFiles of(DataDirs dirs, Clock clock) {
        MeasuredDirectory snapshots = new MeasuredDirectory(dirs.snapshotFiles(), clock);
        return new DataFiles(
                snapshots,
                dirs.logFiles().equals(dirs.snapshotFiles())
                        ? snapshots
                        : new MeasuredDirectory(dirs.logFiles(), clock));
    }

    /** Does not wait. */
    public void measureSoon() {
        snapshots.measureSoon();
        if (!log.equals(snapshots)) {
            log.measureSoon();
        }
    }

    /** The age of the older listing. */
    public long ageMillis() {
        return Math.max(snapshots.ageMillis(), log.ageMillis());
    }

    @Override
    public void close() {
        snapshots.close();
        log.close();
    }
}
