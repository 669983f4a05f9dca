package zabra.peer.durable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Autocreate;
import zabra.consensus.zab.ZabState;
import zabra.protocol.Zxid;
import zabra.storage.ClearedValues;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.ExclusionFile;
import zabra.storage.NewestLog;
import zabra.storage.Recovery;
import zabra.storage.ReplacedData;
import zabra.storage.StorageException;
import zabra.storage.TrialDisk;
import zabra.storage.UnfinishedCopy;
import zabra.tree.DataTree;
import zabra.tree.Writes;

/**
 * The steps from a server's files to its first vote. A server runs them on its disks, and the
 * simulator on simulated disks. The check and the status run them as a {@link #trial}. One use, one
 * thread.
 */
public final class Startup {

    /** The disk has not taken the snapshot without which a server may begin no log. */
    public static final class FirstSnapshotException extends IOException {

        private static final long serialVersionUID = 1L;

        FirstSnapshotException(IOException cause) {
            super("the first snapshot cannot be written: " + cause.getMessage(), cause);
        }
    }

    private final DataWriters files;
    private final Disk snapshots;
    private final Disk logs;
    private final StartHost host;
    private final Optional<StartOptions.Member> member;
    private final Consumer<DataTree> laterSnapshot;
    private final boolean isTrial;
    private boolean droppedCopy;

    private Startup(DataWriters files, Consumer<DataTree> laterSnapshot, boolean isTrial) {
        this.isTrial = isTrial;
        this.files = files;
        this.laterSnapshot = laterSnapshot;
        snapshots = files.disks.snapshots();
        logs = files.disks.logs();
        host = files.host;
        member = files.options.member();
    }

    /**
     * Recovers, and repairs what a crash has left.
     *
     * @param laterSnapshot writes a snapshot of the tree in the background
     * @throws IOException if a disk fails
     */
    public static StartOutcome run(DataWriters files, Consumer<DataTree> laterSnapshot)
            throws IOException {
        return new Startup(files, laterSnapshot, false).run();
    }

    /**
     * Says how a start would end, if the disks do not fail and have room. It changes no file.
     *
     * @param freeze whether to hide what a running server writes meanwhile. That reads the newest
     *     log once more
     */
    public static StartOutcome trial(
            ServerDisks disks, StartOptions options, StartHost host, boolean freeze)
            throws IOException {
        List<TrialDisk> opened = new ArrayList<>();
        ServerDisks trial =
                disks.map(disk -> {
                    opened.add(new TrialDisk(disk));
                    return opened.getLast();
                });
        try {
            if (freeze) {
                ((TrialDisk) trial.snapshots()).freeze();
                ((TrialDisk) trial.logs()).freeze();
            }
            return new Startup(new DataWriters(trial, options, host, _ -> {}), _ -> {}, true).run();
        } finally {
            for (TrialDisk disk : opened) {
                disk.close();
            }
        }
    }

    private StartOutcome run() throws IOException {
        try {
            StartOutcome outcome = member.isPresent() ? startMember(member.get()) : startAlone();
            files.replaced.finishLater();
            return outcome;
        } catch (StorageException e) {
            return new StartOutcome.Refuses(e);
        }
    }

    /** What the files hold. */
    private record Found(
            DataTree tree, Recovery.Recovered recovered, Optional<StorageException> lostLog) {}

    private Found recover() throws IOException {
        droppedCopy = UnfinishedCopy.isBegun(snapshots);
        if (droppedCopy) {
            dropCopy();
        }
        return load();
    }

    /** An unfinished copy may be the last copy of its writes. Empty if there is none to keep. */
    private Optional<Found> keptCopy() throws IOException {
        try {
            return UnfinishedCopy.isKept(snapshots)
                    ? Optional.of(load()).filter(found -> found.tree.lastWrite() != Writes.NONE)
                    : Optional.empty();
        } catch (StorageException unreadable) {
            return Optional.empty();
        }
    }

    private Found load() throws IOException {
        DataTree tree = host.emptyTree();
        // Each digest of a log with holes is wrong until the cleared value is overwritten.
        boolean hasHoles = ClearedValues.exist(logs);
        RecoveredState state =
                new RecoveredState(tree, files.options.digests() && !hasHoles, host::digestDiffers);
        Recovery.Recovered recovered =
                hasHoles ? loadWithHoles(state) : host.load(files.recovery(logs), state);
        Optional<StorageException> lostLog = files.snapshots().findLostLog();
        state.finish(lostLog);
        NewestLog.recordFound(snapshots, logs);
        return new Found(tree, recovered, lostLog);
    }

    private void dropCopy() throws IOException {
        ReplacedData.Removal<Boolean> drop =
                before -> {
                    UnfinishedCopy.discard(snapshots, logs, before);
                    return true;
                };
        // A trial would write the saved copy into its memory.
        boolean _ =
                isTrial
                        ? drop.run(_ -> {})
                        : files.replaced.saveBefore(
                                "The file \"copying\" marks the data as incomplete", drop);
    }

    private Recovery.Recovered loadWithHoles(RecoveredState state) throws IOException {
        files.recovery(logs).prepare();
        try (TrialDisk mended = new TrialDisk(logs)) {
            ClearedValues.mend(mended);
            return host.load(files.recovery(mended), state);
        }
    }

    /** From now on, the server may delete old files. */
    private void openRoom(DataTree tree) throws IOException {
        files.snapshots()
                .loaded(tree.snapshotBytes(), isTrial ? Optional.empty() : files.options.room());
    }

    /** Makes sure that the server can begin a log, and can delete the old one some day. */
    private void prepareLog(Found found) throws IOException {
        openRoom(found.tree);
        if (found.recovered.snapshotZxid() < 0) {
            writeFirstSnapshot();
        }
        if (isTrial) {
            return;
        }
        if (FullLog.isFull(files)) {
            // The files stay if the digest is wrong, because they may show why.
            if (!found.tree.differs()) {
                FullLog.replace(files, found.tree);
            }
            return;
        }
        boolean isLong = files.snapshots().room().log().isLong();
        if (isLong) {
            files.log().rollAfter(found.recovered.lastZxid());
        }
        // The end of a member's log may be uncommitted, and a truncation would drop the snapshot.
        if (found.recovered.txnCount() > 0 && (isLong || member.isEmpty())) {
            laterSnapshot.accept(found.tree);
        }
    }

    /** All recovered data of a single server counts as committed. */
    private StartOutcome startAlone() throws IOException {
        Found found = recover();
        if (found.recovered.lastZxid() < 0) {
            throw new StorageException(
                    StorageException.Kind.MISSING,
                    files.disks.copies().describe("")
                            + " holds no data and db.autocreate is false: restore the data, or"
                            + " create an empty file named initialize in "
                            + files.disks.aboveLogs().describe("")
                            + " to begin with an empty database");
        }
        found.tree.forgetEnsemble();
        prepareLog(found);
        return new StartOutcome.HasData(
                found.tree, found.recovered, Optional.empty(), droppedCopy, found.lostLog);
    }

    private StartOutcome startMember(StartOptions.Member own) throws IOException {
        Membership current = RecoveredMembership.inForce(files.memberships, own.configured());
        Optional<Found> copy = keptCopy();
        if (copy.isPresent()) {
            return abstainWith(copy.get(), current);
        }
        Found found;
        try {
            found = recover();
        } catch (StorageException e) {
            if (!Repair.isPossible(e, snapshots, current, own.sid())) {
                throw e;
            }
            files.snapshots().expectRepair(host::warn);
            return abstain(current, Repair.abstention(e), Optional.of(e));
        }
        Recovery.Recovered recovered =
                Repair.unlessNew(found.recovered, found.tree, autocreate(), snapshots, logs);
        if (recovered.lastZxid() < 0) {
            // An observer may hear that it has become a voter.
            files.snapshots().expectCopy();
            return abstain(current, Abstention.EMPTY, Optional.empty());
        }
        prepareLog(found);
        return new StartOutcome.HasData(
                found.tree,
                recovered,
                member(current, recovered.lastZxid(), found.tree, Optional.empty()),
                droppedCopy,
                found.lostLog);
    }

    private StartOutcome abstain(
            Membership current, Abstention why, Optional<StorageException> problem)
            throws IOException {
        DataTree tree = host.emptyTree();
        openRoom(tree);
        return new StartOutcome.Abstains(
                tree,
                Repair.NO_DATA,
                member(current, -1, tree, Optional.of(why)),
                droppedCopy,
                problem);
    }

    private StartOutcome abstainWith(Found copy, Membership current) throws IOException {
        files.snapshots().expectCopy();
        prepareLog(copy);
        return new StartOutcome.Abstains(
                copy.tree,
                copy.recovered,
                member(
                        current,
                        copy.recovered.lastZxid(),
                        copy.tree,
                        Optional.of(Abstention.EMPTY)),
                false,
                Optional.empty());
    }

    /** Logs must never exist without a snapshot. */
    private void writeFirstSnapshot() throws IOException {
        try {
            files.snapshots().write(host.emptyTree().image());
        } catch (IOException e) {
            throw new FirstSnapshotException(e);
        }
    }

    private Autocreate autocreate() {
        return Repair.autocreate(files.allowed, member.orElseThrow().agreed());
    }

    private Optional<StartOutcome.Member> member(
            Membership current, long lastZxid, DataTree tree, Optional<Abstention> abstention)
            throws IOException {
        EpochFiles.Epochs epochs = files.epochs.load(lastZxid);
        // A damaged log may have the change.
        long logged = files.snapshots().awaitsRepair() ? Long.MAX_VALUE : lastZxid;
        Optional<Membership> proposed =
                files.memberships.read().isPresent()
                        ? RecoveredMembership.proposed(files.memberships, logged)
                        : member.orElseThrow().foreignChange().after(current);
        long epoch = Zxid.epoch(proposed.orElse(current).version());
        if (epoch > epochs.accepted()) {
            // The data was lost, and the list of members was not. Versions of that list must grow.
            files.epochs.writeAccepted(epoch);
        }
        ZabState state =
                new ZabState(
                        lastZxid,
                        tree.lastZxid(),
                        Math.max(epochs.accepted(), epoch),
                        epochs.current(),
                        autocreate(),
                        proposed,
                        ExclusionFile.read(snapshots),
                        abstention,
                        abstention.isPresent() ? Repair.newestSnapshot(snapshots, logs) : 0);
        return Optional.of(new StartOutcome.Member(new Memberships(current, proposed), state));
    }
}
