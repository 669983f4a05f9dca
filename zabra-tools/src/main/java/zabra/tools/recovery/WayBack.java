package zabra.tools.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.storage.StoredHistory;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;

/**
 * Gives a stopped server the data that it had before its last restore.
 *
 * <p>The old logs of the members end at different transactions. So each gets its own files back,
 * and their election finds the longest log. If the restored state has served, they also get one
 * epoch above all of its epochs. Then clients of that state are not refused, and a server that has
 * not gone back wins no election.
 */
public final class WayBack {
    /** The advice for a server that has no way back from a restore. */
    public static final String LEFT_OUT =
            "If this server was left out, or had no data, start it after all others. If it has"
                + " joined the restored servers meanwhile, first move its version-2 away, so that"
                + " it copies the leader's tree";

    private static final int BUFFER_BYTES = 1 << 20;

    private final RestoreTool target;
    private final RestoreMark mark;
    private final Path saved;

    /** Reads the server's files, and changes nothing. Fails if there is no way back. */
    public WayBack(RestoreTool target) throws IOException {
        this.target = target;
        DataDirs dirs = target.location().dirs();
        mark =
                target.mark()
                        .orElseThrow(() ->
                                new IOException(
                                        dirs.data()
                                                + " has no record of a restore. "
                                                + LEFT_OUT
                                                + ". To restore a saved copy, use --plan --from"
                                                + " DATADIR/saved-N"));
        saved = dirs.data().resolve(mark.saved());
        if (mark.saved().equals(RestoreMark.NOTHING)) {
            throw new IOException(
                    "this server had no data before the restore to " + name() + ". " + LEFT_OUT);
        }
        if (!isDone() && !DataLocation.holds(savedFiles(), "snapshot.")) {
            throw new IOException(
                    "the files from before the restore to " + name() + " are gone from " + saved);
        }
    }

    /** The zxid that the restore gave to every server. */
    public String name() {
        return Zxid.toString(mark.zxid());
    }

    /** Whether the server has already gone back. */
    public boolean isDone() {
        return mark.saved().equals(RestoreMark.UNDONE);
    }

    /**
     * Whether this is a member that keeps its old epoch. It then loses an election against one that
     * has served the restored tree, even if it has the longer log.
     */
    public boolean keepsEpoch() throws IOException {
        return wasMember() && target.isUnused(mark);
    }

    private boolean wasMember() throws IOException {
        return EpochFiles.exist(FileSystemDisk.forReading(savedFiles()));
    }

    /** The directory with the old data. */
    public Path source() {
        return saved;
    }

    /** The end of the old data; empty if it has no transaction. */
    public Optional<LastWrite> end() throws IOException {
        Disk files = FileSystemDisk.forReading(savedFiles());
        return LastWrite.in(files, files);
    }

    private Path savedFiles() {
        return saved.resolve("version-2");
    }

    /** Replaces the server's files. Returns the directory that has the restored ones. */
    public Optional<Path> apply(Replay replay) throws IOException {
        return target.install(
                        (snapshots, logs) -> {
                            write(snapshots, logs, replay);
                            new RestoreMark(mark.zxid(), RestoreMark.UNDONE).write(snapshots);
                            return null;
                        },
                        _ -> {})
                .saved();
    }

    private void write(Disk snapshots, Disk logs, Replay replay) throws IOException {
        if (!target.mark().equals(Optional.of(mark))) {
            throw new IOException("another restore has run meanwhile. Nothing was changed");
        }
        Disk own = FileSystemDisk.forReading(target.location().dirs().snapshotFiles());
        StoredHistory present = new StoredHistory(own, own);
        long restored = Zxid.epoch(mark.zxid());
        long raised = restored + NewStart.EPOCH_STEP;
        if (present.currentEpoch() >= raised) {
            throw new IOException(
                    "this server is in epoch "
                            + present.currentEpoch()
                            + ", too long after the restore to "
                            + name()
                            + ". Nothing was changed. Use --plan --from "
                            + saved);
        }
        boolean hasJoined = present.currentEpoch() > restored;
        if (!wasMember() && !hasJoined && !target.isUnused(mark)) {
            writeAlone(snapshots, logs, replay);
            return;
        }
        copy(snapshots, logs);
        if (present.acceptedEpoch() > restored) {
            // The server keeps the promises that it has made since the restore.
            raise(snapshots, present.acceptedEpoch(), hasJoined ? raised : 0);
        }
    }

    /** A single server has no election that would raise its zxids. */
    private void writeAlone(Disk snapshots, Disk logs, Replay replay) throws IOException {
        try (Source source = Source.open(saved.toString(), saved, null)) {
            long used = Math.max(source.epoch(), Zxid.epoch(mark.zxid()));
            NewStart.of(source.treeAt(Moment.END, replay), NewStart.epochAfter(used))
                    .writeSnapshot(snapshots, logs);
        }
    }

    private void raise(Disk snapshots, long accepted, long current) throws IOException {
        EpochFiles epochs = new EpochFiles(snapshots);
        EpochFiles.Epochs old = epochs.load(end().map(LastWrite::zxid).orElse(0L));
        epochs.writeAccepted(Math.max(old.accepted(), Math.max(accepted, current)));
        epochs.writeCurrent(Math.max(old.current(), current));
    }

    /** It makes no hard links, because the server would then write into the saved copy. */
    private void copy(Disk snapshots, Disk logs) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(savedFiles())) {
            files = listed.filter(Files::isRegularFile).sorted().toList();
        }
        byte[] buffer = new byte[BUFFER_BYTES];
        for (Path file : files) {
            String name = file.getFileName().toString();
            try (InputStream in = Files.newInputStream(file);
                    DiskFile out = (name.startsWith("log.") ? logs : snapshots).open(name)) {
                long position = 0;
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    out.write(position, buffer, 0, count);
                    position += count;
                }
                out.sync();
            }
        }
        snapshots.syncDirectory();
        logs.syncDirectory();
    }
}
