package zabra.tools.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tools.backup.ObjectStore;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.SavedFiles;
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
        if (!Files.isDirectory(dirs.snapshotFiles())
                || unusedSnapshot().equals(OptionalLong.of(start.zxid()))) {
            return 0;
        }
        StoredHistory own = snapshots(dirs);
        return Math.max(Zxid.epoch(newestZxid(own)), own.acceptedEpoch());
    }

    /** The zxid of the server's state, if no server has run since that was written. */
    private OptionalLong unusedSnapshot() throws IOException {
        DataDirs dirs = target.location().dirs();
        if (!Files.isDirectory(dirs.snapshotFiles())
                || DataLocation.holds(dirs.logFiles(), "log.")) {
            return OptionalLong.empty();
        }
        StoredHistory own = snapshots(dirs);
        long zxid = newestZxid(own);
        return own.acceptedEpoch() <= Zxid.epoch(zxid)
                ? OptionalLong.of(zxid)
                : OptionalLong.empty();
    }

    private static StoredHistory snapshots(DataDirs dirs) throws IOException {
        Disk disk = FileSystemDisk.forReading(dirs.snapshotFiles());
        return new StoredHistory(disk, disk);
    }

    private static long newestZxid(StoredHistory files) throws IOException {
        return files.snapshots().stream().mapToLong(StoredHistory.DataFile::zxid).max().orElse(0);
    }

    /**
     * The result of an earlier run, if it has already brought the server's own files to this
     * moment. That run has replaced its source, so this one reads the saved files.
     *
     * @param from where the user takes the history from
     */
    public Optional<NewStart> findDone(
            String from, Moment moment, OptionalLong wantedEpoch, Replay replay)
            throws IOException {
        OptionalLong present = unusedSnapshot();
        if (present.isEmpty() || !isOwn(from)) {
            return Optional.empty();
        }
        Optional<Path> saved = SavedFiles.newest(target.location().dirs());
        if (saved.isEmpty()) {
            return Optional.empty();
        }
        try (Source source = Source.open(saved.get().toString(), saved.get(), null)) {
            return Optional.of(prepare(source, moment, wantedEpoch, replay))
                    .filter(start -> start.zxid() == present.getAsLong());
        } catch (IOException | StorageException anotherRestore) {
            return Optional.empty();
        }
    }

    private boolean isOwn(String from) throws IOException {
        if (ObjectStore.isRemote(from) || !Files.exists(Path.of(from))) {
            return false;
        }
        DataDirs dirs = target.location().dirs();
        for (Path own : List.of(target.location().place(), dirs.data(), dirs.snapshotFiles())) {
            if (Files.isSameFile(own, Path.of(from))) {
                return true;
            }
        }
        return false;
    }

    /** Replaces the server's files. Returns the directory that has the old ones. */
    public Optional<Path> apply(NewStart start) throws IOException {
        return target.install(
                        (snapshots, logs) -> {
                            if (hasRunAlone()) {
                                start.writeSnapshot(snapshots, logs);
                            } else {
                                start.write(snapshots, logs);
                            }
                            return start;
                        },
                        _ -> {})
                .saved();
    }

    /**
     * Whether the server has a state, but no epoch files. A member with a restored archive looks
     * the same, and makes these files when it starts.
     */
    private boolean hasRunAlone() throws IOException {
        Path files = target.location().dirs().snapshotFiles();
        return DataLocation.holds(files, "snapshot.")
                && !EpochFiles.exist(FileSystemDisk.forReading(files));
    }

    /**
     * Ends the run that {@link #findDone} has found. Returns the directory that has the old files.
     */
    public Optional<Path> finish() throws IOException {
        target.cleanUp();
        return SavedFiles.newest(target.location().dirs());
    }
}
