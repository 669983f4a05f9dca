package zabra.tools.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.StoredHistory;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.DataTree;

/** Brings a stopped server to a past moment. */
public record Rewind(RestoreTool target) {
    /**
     * Builds the new state, and changes nothing.
     *
     * @param wantedEpoch empty to derive it from the source
     */
    public NewStart prepare(Source source, Moment moment, OptionalLong wantedEpoch, Replay replay)
            throws IOException {
        PastTree<DataTree> past = source.treeAt(moment, replay);
        long sourceEpoch = source.epoch();
        long epoch = wantedEpoch.orElse(NewStart.epochAfter(sourceEpoch));
        NewStart start = NewStart.of(past, epoch);
        long used = Math.max(sourceEpoch, ownEpoch(start));
        if (epoch <= used) {
            throw new IOException(
                    "epoch "
                            + epoch
                            + " is too low, because epoch "
                            + used
                            + " was already used. Restore every server with --epoch "
                            + NewStart.epochAfter(used));
        }
        return start;
    }

    /**
     * The newest epoch in the server's files; 0 if they are the unused result of the same restore.
     */
    private long ownEpoch(NewStart start) throws IOException {
        DataDirs dirs = target.location().dirs();
        if (!Files.isDirectory(dirs.snapshotFiles())) {
            return 0;
        }
        Disk disk = FileSystemDisk.forReading(dirs.snapshotFiles());
        StoredHistory own = new StoredHistory(disk, disk);
        long snapshot =
                own.snapshots().stream().mapToLong(StoredHistory.DataFile::zxid).max().orElse(0);
        long epoch = Math.max(Zxid.epoch(snapshot), own.acceptedEpoch());
        return snapshot == start.zxid()
                        && epoch == Zxid.epoch(snapshot)
                        && !DataLocation.holds(dirs.logFiles(), "log.")
                ? 0
                : epoch;
    }

    /** Replaces the server's files. Returns the directory that has the old ones. */
    public Optional<Path> apply(NewStart start) throws IOException {
        return target.install((snapshots, logs) -> {
            start.write(snapshots, logs);
            return SavedFiles.save(target.location().dirs());
        });
    }
}
