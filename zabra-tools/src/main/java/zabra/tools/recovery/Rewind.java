package zabra.tools.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.protocol.Paths;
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
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tree.DataTree;

/** Brings a stopped server to a past moment. */
public record Rewind(RestoreTool target) {
    /** How the new epoch is chosen. */
    public sealed interface Choice {
        /** From the source, so that separate runs on all servers get the same one. */
        record Derived() implements Choice {}

        /** For a plan: above all that the source and the server show, and by the clock. */
        record Planned(Instant now) implements Choice {}

        /** By the user. */
        record Given(long epoch) implements Choice {}

        /** By a plan, which also names the {@link NewStart#treeHash}. */
        record OfPlan(long epoch, String tree) implements Choice {}
    }

    /** Builds the new state, and changes nothing. */
    public NewStart prepare(Source source, Moment moment, Choice choice, Replay replay)
            throws IOException {
        if (choice instanceof Choice.OfPlan plan) {
            return follow(plan, source, moment, replay);
        }
        PastTree<DataTree> past = source.treeAt(moment, replay);
        long sourceEpoch = source.epoch();
        long epoch =
                switch (choice) {
                    case Choice.Given(long given) -> given;
                    case Choice.Planned(Instant now) ->
                            Math.max(
                                    NewStart.epochAt(now),
                                    NewStart.epochAfter(Math.max(sourceEpoch, ownEpoch())));
                    default -> NewStart.epochAfter(sourceEpoch);
                };
        NewStart start = NewStart.of(past, epoch);
        long used = Math.max(sourceEpoch, hasUnused(start) ? 0 : ownEpoch());
        if (epoch <= used) {
            throw new IOException(
                    "epoch "
                            + epoch
                            + " is too low, because epoch "
                            + used
                            + " was already used. Restore every server with --epoch "
                            + NewStart.epochAfter(used)
                            + ", or let --plan print the command");
        }
        return start;
    }

    private NewStart follow(Choice.OfPlan plan, Source source, Moment moment, Replay replay)
            throws IOException {
        // A server that was left out may have accepted the epoch of the restored ones, and their
        // backups may have written it to the source. Only an empty server needs the source's word.
        long joined = joinedEpoch();
        if (joined > plan.epoch()) {
            throw outOfDate(joined);
        }
        PastTree<DataTree> past;
        try {
            past = source.treeAt(moment, replay);
        } catch (IOException e) {
            // Another moment would not be that of the plan.
            throw otherTree(e.getMessage().replace(". For the last transaction, use 'end'", ""), e);
        }
        NewStart start = NewStart.of(past, plan.epoch());
        if (!start.treeHash().equals(plan.tree())) {
            throw otherTree(
                    past.source() + " has another tree at " + past.point() + " than the plan",
                    null);
        }
        long used = Math.max(Zxid.epoch(past.point().zxid()), joined > 0 ? joined : source.epoch());
        if (plan.epoch() <= used && !hasUnused(start)) {
            throw outOfDate(used);
        }
        return start;
    }

    private static IOException outOfDate(long used) {
        return new IOException(
                "this plan is out of date, because epoch "
                        + used
                        + " was already used. Nothing was changed. If this server has joined the"
                        + " restored ones, start it. If it alone was restored differently, use"
                        + " --back first. Otherwise make a new plan here, and run its command on"
                        + " every server");
    }

    private static IOException otherTree(String why, IOException cause) {
        return new IOException(
                why
                        + ". Nothing was changed. Give --from the source of the plan, or a copy of"
                        + " the saved-N of a restored server",
                cause);
    }

    private boolean hasUnused(NewStart start) throws IOException {
        return unusedSnapshot().equals(OptionalLong.of(start.zxid()));
    }

    /** The newest epoch in the server's files. */
    private long ownEpoch() throws IOException {
        return Math.max(joinedEpoch(), acceptedEpoch());
    }

    private long acceptedEpoch() throws IOException {
        DataDirs dirs = target.location().dirs();
        return Files.isDirectory(dirs.snapshotFiles()) ? snapshots(dirs).acceptedEpoch() : 0;
    }

    /** The newest epoch whose history the server has. */
    private long joinedEpoch() throws IOException {
        DataDirs dirs = target.location().dirs();
        if (!Files.isDirectory(dirs.snapshotFiles())) {
            return 0;
        }
        StoredHistory own = snapshots(dirs);
        return Math.max(Zxid.epoch(newestZxid(own)), own.currentEpoch());
    }

    /** The zxid of the server's state, if it has not served since that was written. */
    private OptionalLong unusedSnapshot() throws IOException {
        DataDirs dirs = target.location().dirs();
        if (!Files.isDirectory(dirs.snapshotFiles())
                || DataLocation.holds(dirs.logFiles(), "log.")) {
            return OptionalLong.empty();
        }
        StoredHistory own = snapshots(dirs);
        long zxid = newestZxid(own);
        return own.currentEpoch() <= Zxid.epoch(zxid)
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
    public Optional<NewStart> findDone(String from, Moment moment, Choice choice, Replay replay)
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
            return Optional.of(prepare(source, moment, choice, replay))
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

    /** Names another member that runs, if the server's configuration shows one. */
    public Optional<String> runningMember() {
        try {
            DataLocation own = target.location();
            return own.isConfigured()
                    ? own.config().ensemble().flatMap(each -> OtherMembers.of(each).running())
                    : Optional.empty();
        } catch (IOException e) {
            // A restore needs only the directories of the configuration.
            return Optional.empty();
        }
    }

    /** How many znodes the server has after this transaction. It needs little heap. */
    public long countPresent(long zxid, Scratch room) throws IOException {
        DataLocation own = target.location();
        Moment moment = new Moment(Moment.Kind.ZXID, zxid);
        // A restored server has no log yet, and its directory would be refused without this.
        Path log = own.isConfigured() ? null : own.dirs().log();
        try (Source source = Source.open(own.place().toString(), log, null);
                SortedTree tree =
                        source.sortedTreeAt(moment, new Replay(true, _ -> {}, _ -> {}), room)
                                .tree()) {
            SortedTree.Cursor znodes = tree.read(Paths.ROOT);
            long count = 0;
            while (znodes.next() != null) {
                count++;
            }
            return count;
        }
    }

    /** Replaces the server's files. Returns the directory that has the old ones. */
    public Optional<Path> apply(NewStart start) throws IOException {
        return target.install(
                        (snapshots, logs) -> {
                            if (hasRunAlone()) {
                                start.writeSnapshot(snapshots, logs);
                            } else {
                                start.write(snapshots, logs);
                                // The server keeps the promises that it has made to leaders.
                                EpochFiles epochs = new EpochFiles(snapshots);
                                long accepted = epochs.load(start.zxid()).accepted();
                                epochs.writeAccepted(Math.max(accepted, acceptedEpoch()));
                            }
                            target.nextMark(start.zxid()).write(snapshots);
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
