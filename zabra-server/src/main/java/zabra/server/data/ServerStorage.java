package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Autocreate;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.DurableSteps;
import zabra.peer.durable.LogWriter;
import zabra.peer.durable.RecoveredMembership;
import zabra.peer.durable.RecoveredState;
import zabra.peer.durable.Repair;
import zabra.peer.durable.StepResult;
import zabra.peer.exchange.TreeLock;
import zabra.peer.network.DiskSyncStorage;
import zabra.peer.replica.Replica;
import zabra.protocol.Zxid;
import zabra.server.config.ConfigUpdate;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.run.DiskStats;
import zabra.server.run.Fatal;
import zabra.server.run.HeapLayout;
import zabra.server.run.JournalThread;
import zabra.server.run.ParallelRecovery;
import zabra.server.run.ServerExit;
import zabra.server.run.SnapshotThread;
import zabra.server.run.StartException;
import zabra.server.telemetry.events.RestoreLog;
import zabra.server.telemetry.events.ServerEvents;
import zabra.storage.DamagedData;
import zabra.storage.Disk;
import zabra.storage.DurableFiles;
import zabra.storage.EpochFiles;
import zabra.storage.ExclusionFile;
import zabra.storage.MembershipFiles;
import zabra.storage.NewestLog;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.ReplacedData;
import zabra.storage.RestoreMark;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;
import zabra.storage.TrialStart;
import zabra.storage.TxnLog;
import zabra.storage.UnfinishedCopy;
import zabra.tree.ChunkLayout;
import zabra.tree.DataTree;

/** Recovers the tree from disk, and owns the threads that write the log and the snapshots. */
public final class ServerStorage {
    private static final Logger LOG = LoggerFactory.getLogger(ServerStorage.class);

    private final ServerConfig config;
    private final DiskFactory disks;
    private final DiskStats stats = new DiskStats();
    private final Disk snapshotDisk;
    private final Disk logDisk;
    private final Snapshots files;
    private final EpochFiles epochs;
    private final MembershipFiles memberships;
    private DataTree tree;
    private final ChunkLayout chunks;
    private final long seed;
    private final Recovery.Recovered recovered;
    private final JournalThread journal;
    private final SnapshotThread snapshots;
    private final Scrubber scrubber;
    private final TrialStart trial;
    private final RestoreLog restores;

    /** Empty in a single server. */
    private final Optional<Autocreate> autocreate;

    /** The last transaction that this process has loaded from its files. */
    private volatile long loadedZxid;

    /** Why the server has started without data; empty once it has copied a leader's state. */
    private volatile Optional<Abstention> abstention = Optional.empty();

    private boolean writing;
    private boolean journalStopped;

    /** The last durable zxid. The journal thread writes it, and any thread reads it. */
    private final AtomicLong durable = new AtomicLong();

    /**
     * Recovers.
     *
     * @param watched the log, watched since the first step of the start
     * @throws IOException if a disk cannot be read or written
     * @throws StorageException if files are damaged, or contradict each other
     */
    public ServerStorage(
            ServerConfig config,
            DiskFactory disks,
            WatchedLog watched,
            ServerEvents events,
            Fatal fatal)
            throws IOException {
        this.config = config;
        this.disks = disks;
        restores = events.restores();

        snapshotDisk = disk(config.dirs().snapshotFiles());
        boolean oneDirectory = config.dirs().logFiles().equals(config.dirs().snapshotFiles());
        logDisk = oneDirectory ? snapshotDisk : disk(config.dirs().logFiles());
        boolean digests = config.tree().tree().digest();
        files = new Snapshots(snapshotDisk, logDisk, config.storage().compression(), digests);
        epochs = new EpochFiles(files.room().forLog(snapshotDisk));
        memberships = new MembershipFiles(files.room().forLog(snapshotDisk));
        chunks = HeapLayout.ofThisJvm();
        // A seed that clients cannot know: names cannot be made to collide.
        seed = ThreadLocalRandom.current().nextLong();
        tree = emptyTree();
        Path data = config.dirs().data();
        Disk home = Files.isWritable(data) ? disk(data) : snapshotDisk;

        RecoveryOptions options = ExclusionFile.restrict(config.storage().recovery(), snapshotDisk);
        autocreate = config.ensemble().map(member -> Repair.autocreate(options, member.mayBegin()));
        RecoveryOptions own = autocreate.isPresent() ? Repair.ofMember(options) : options;
        Recovery recovery = recovery(own);
        snapshots =
                new SnapshotThread(
                        files,
                        config.purge().retain(),
                        config.purge().interval().toMillis(),
                        stats,
                        fatal);
        ReplacedData replaced = new ReplacedData(snapshotDisk, logDisk, home, LOG::warn, snapshots);
        watched.refuseWriter();
        recovered = recoverOrAwaitRepair(recovery, replaced, watched, events);
        watched.acceptOwnChanges();
        changePurge(config);
        replaced.finishLater();
        loadedZxid = Math.max(0, recovered.lastZxid());
        durable.set(recovered.lastZxid());
        countSetAside();
        TxnLog log =
                new TxnLog(
                        files.room().forLog(logDisk),
                        config.storage().log(),
                        files.logListener(own));
        journal =
                new JournalThread(
                        log,
                        new DurableSteps(
                                log,
                                files,
                                replaced,
                                epochs,
                                memberships,
                                recovery,
                                digests,
                                this::emptyTree),
                        config.storage().fsyncWarningMillis(),
                        stats,
                        fatal);
        scrubber = new Scrubber(config.storage().scrub(), this, files, snapshotDisk, logDisk);
        trial = new TrialStart(snapshotDisk, logDisk, config.storage().recovery());
    }

    private Recovery recovery(RecoveryOptions options) throws IOException {
        return new Recovery(snapshotDisk, logDisk, disk(config.dirs().log()), options);
    }

    private Recovery.Recovered recoverOrAwaitRepair(
            Recovery recovery, ReplacedData replaced, WatchedLog watched, ServerEvents events)
            throws IOException {
        try {
            UnfinishedCopy.discard(
                    snapshotDisk,
                    logDisk,
                    shortened ->
                            replaced.save(
                                    "The file \"copying\" marks the data as incomplete",
                                    shortened));
            RecoveredState state = new RecoveredState(tree, config.tree().tree().digest());
            Recovery.Recovered found = recoverUnlessInUse(recovery, state, watched);
            long mismatches = state.finish();
            Optional<StorageException> loss = NewestLog.findLoss(snapshotDisk, logDisk);
            if (mismatches > 0 && loss.isPresent()) {
                // The snapshot and this log are of two histories. That tree has never existed.
                throw loss.get();
            }
            events.countDigestMismatches(mismatches);
            stats.snapshotsDamaged(state.damagedSnapshots());
            NewestLog.recordFound(snapshotDisk, logDisk);
            if (autocreate.isPresent()) {
                found = Repair.unlessNew(found, tree, autocreate.get(), snapshotDisk, logDisk);
            }
            if (found.lastZxid() < 0) {
                tree = emptyTree();
                abstention = Optional.of(Abstention.EMPTY);
            }
            return found;
        } catch (StorageException e) {
            if (!isRepairable(e, config, snapshotDisk)) {
                throw e;
            }
            abstention = Optional.of(Repair.abstention(e));
            logWaiting(e);
            tree = emptyTree();
            files.expectRepair(LOG::warn);
            stats.damage().setUnrepaired(true);
            return Repair.NO_DATA;
        }
    }

    /** The end of a log that another process is writing can look like damage. */
    private Recovery.Recovered recoverUnlessInUse(
            Recovery recovery, RecoveredState state, WatchedLog watched) throws IOException {
        try {
            return recover(recovery.guardedBy(watched::refuseWriter), state);
        } catch (StorageException e) {
            watched.refuseWriter();
            throw e;
        }
    }

    private static void logWaiting(StorageException failure) {
        if (failure.kind() == StorageException.Kind.DAMAGED) {
            LOG.error(
                    "The data of this server is damaged: {}. The server does not vote or serve"
                        + " until it has copied the state of a leader. Without a leader it leaves"
                        + " its snapshots and logs as they are. Check the disk",
                    failure.problem());
        } else {
            LOG.error(
                    "This server does not vote or serve until it has copied the state of a leader."
                        + " It waits for the other voters, and leaves its files as they are. {}",
                    failure.getMessage());
        }
    }

    /** Whether the server has started without files that it once had, and still lacks a copy. */
    private boolean awaitsRepair() {
        return abstention.filter(why -> why != Abstention.EMPTY).isPresent();
    }

    /** Whether a server starts after this failure of its recovery, and copies a leader's state. */
    public static boolean isRepairable(
            StorageException failure, ServerConfig config, Disk snapshots) throws IOException {
        Optional<EnsembleConfig> member = config.ensemble();
        return member.isPresent()
                && Repair.isPossible(
                        failure, snapshots, member.get().membership(), member.get().sid());
    }

    void countSetAside() {
        try {
            stats.damage().countSetAside(DamagedData.files(snapshotDisk, logDisk).size());
        } catch (IOException e) {
            LOG.warn("The data directory cannot be listed: {}", e.toString());
        }
    }

    private Disk disk(Path directory) throws IOException {
        return disks.open(directory, config.dirs().autocreate());
    }

    private Recovery.Recovered recover(Recovery recovery, RecoveredState state) throws IOException {
        long start = System.nanoTime();
        TimedRecovery timed = new TimedRecovery(state);
        Recovery.Recovered found = ParallelRecovery.recover(recovery, timed);
        stats.recovered(timed.snapshotNanos(), timed.logNanos(), found.txnCount());
        LOG.info(
                "Recovered {} from snapshot {} and {} transactions: {} znodes, {} sessions, {} ms",
                Zxid.toString(found.lastZxid()),
                found.snapshotZxid() < 0 ? "none" : Zxid.toString(found.snapshotZxid()),
                found.txnCount(),
                tree.znodeCount(),
                tree.sessions().size(),
                (System.nanoTime() - start) / 1_000_000);
        return found;
    }

    /** Prepares the storage of a standalone server. All recovered data counts as committed. */
    public void beginAlone() throws IOException {
        if (recovered.lastZxid() < 0) {
            throw new StorageException(
                    StorageException.Kind.MISSING,
                    config.dirs().data()
                            + " holds no data and db.autocreate is false: restore the data, or"
                            + " create an empty file named initialize in "
                            + config.dirs().log()
                            + " to begin with an empty database");
        }
        tree.forgetEnsemble();
        if (recovered.snapshotZxid() < 0) {
            writeFirst(tree);
        } else if (recovered.txnCount() > 0) {
            snapshots.save(tree.image());
        }
    }

    /** Writes at once, because logs must never exist without a snapshot. */
    private void writeFirst(DataTree state) throws IOException {
        try {
            files.write(state.image());
        } catch (IOException e) {
            throw new StartException(
                    ServerExit.SNAPSHOT,
                    "the first snapshot cannot be written: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Prepares the storage of an ensemble member. The end of its log may be uncommitted, so it is
     * not saved in a snapshot yet.
     *
     * @return its initial Zab state
     */
    public ZabState beginMember(EnsembleConfig member) throws IOException {
        if (recovered.lastZxid() >= 0) {
            if (recovered.snapshotZxid() < 0) {
                writeFirst(emptyTree());
            }
        } else if (!member.observer() && !awaitsRepair()) {
            files.expectCopy();
            LOG.info(
                    "No data: this server does not vote until it has copied the state of the"
                            + " others{}",
                    autocreate.orElseThrow() == Autocreate.FALSE
                            ? ""
                            : ", or until they have reported that they have no data either");
        }
        EpochFiles.Epochs found = epochs.load(recovered.lastZxid());
        Optional<Membership> proposed = proposed(member);
        long epoch = Zxid.epoch(proposed.orElse(member.membership()).version());
        if (epoch > found.accepted()) {
            // The data was lost, and the list of members was not. Versions of that list must grow.
            epochs.writeAccepted(epoch);
        }
        ZabState state =
                new ZabState(
                        recovered.lastZxid(),
                        tree.lastZxid(),
                        Math.max(found.accepted(), epoch),
                        found.current(),
                        autocreate.orElseThrow(),
                        proposed,
                        ExclusionFile.read(snapshotDisk),
                        abstention,
                        Repair.newestSnapshot(snapshotDisk, logDisk));
        restores.begin(state, RestoreMark.read(snapshotDisk));
        return state;
    }

    /**
     * A change of the members that was logged, and was not known to be committed. Data that comes
     * from a ZooKeeper has it beside the configuration.
     */
    private Optional<Membership> proposed(EnsembleConfig member) throws IOException {
        // A damaged log may have the change.
        long logged = awaitsRepair() ? Long.MAX_VALUE : recovered.lastZxid();
        return memberships.read().isPresent() || member.update().isEmpty()
                ? RecoveredMembership.proposed(memberships, logged)
                : ConfigUpdate.proposed(member.update().get(), member.membership());
    }

    /** The state recovered. */
    public DataTree tree() {
        return tree;
    }

    public LogWriter journal() {
        return journal.writer();
    }

    public SnapshotThread snapshots() {
        return snapshots;
    }

    /** Applies the keys of the purge, which also decide what a disk that runs short loses. */
    public void changePurge(ServerConfig next) {
        int retain = next.purge().retain();
        long logBytes = next.storage().log().preallocateBytes();
        snapshots.changePurge(retain, next.purge().interval().toMillis());
        files.room()
                .change(
                        next.isPurgeOff()
                                ? Optional.empty()
                                : Optional.of(snapshots.roomOptions(retain, logBytes)));
    }

    /** Where the snapshot of this transaction is, once it is written. */
    Path snapshotFile(long zxid) {
        return config.dirs().snapshotFiles().resolve(files.fileName(zxid));
    }

    /** An empty tree that can replace the live one. */
    DataTree emptyTree() {
        return new DataTree(config.tree().tree(), chunks, seed);
    }

    /**
     * The storage for syncing learners.
     *
     * @param treeLock the lock of the live tree
     * @param linkBytesMax a leader may send such a znode, because it may have a higher {@code
     *     jute.maxbuffer}
     */
    public DiskSyncStorage syncStorage(double historyShare, TreeLock treeLock, long linkBytesMax) {
        int znodeBytesMax = (int) Math.max(config.tree().prepare().txnBytesMax(), linkBytesMax);
        DiskSyncStorage storage =
                new DiskSyncStorage(
                        snapshotDisk,
                        logDisk,
                        files,
                        historyShare,
                        () -> treeLock.read(tree::snapshotBytes),
                        durable::get,
                        this::emptyTree,
                        znodeBytesMax);
        storage.whenDamaged(scrubber::request);
        return storage;
    }

    public Scrubber scrubber() {
        return scrubber;
    }

    /**
     * Fails if the next start would. Returns false while the scrubber has yet to read files that
     * somebody has changed. One thread at a time.
     */
    public boolean tryNextStart() throws IOException {
        files.checkNewestIsOwn(loadedZxid);
        if (trial.haveFilesChanged(files.generation()) || isOpenLogReplaced()) {
            scrubber.request();
        }
        trial.run(durable.get(), config.ensemble().isPresent());
        if (config.ensemble().isPresent()) {
            checkProposed(config.ensemble().get());
        }
        scrubber.forgetRemovedFiles();
        return !scrubber.hasOpenRequest() && !stats.damage().isUnrepaired();
    }

    /** Reads what {@link #proposed} reads, but deletes nothing. */
    private void checkProposed(EnsembleConfig member) throws IOException {
        Optional<MembershipFiles.Stored> stored = memberships.read();
        if (stored.isPresent()) {
            var _ = RecoveredMembership.next(stored.get());
        } else if (member.update().isPresent()) {
            var _ = ConfigUpdate.proposed(member.update().get(), member.membership());
        }
    }

    /** Fails if a start after a crash could not close the log. */
    private boolean isOpenLogReplaced() throws IOException {
        CompletableFuture<Optional<TxnLog.SyncedEnd>> asked = new CompletableFuture<>();
        journal().execute(log -> asked.complete(log.syncedEnd()));
        // The log thread of a server that stops runs no task.
        Optional<TxnLog.SyncedEnd> end = asked.orTimeout(1, TimeUnit.MINUTES).join();
        if (end.isEmpty()) {
            return false;
        }
        Path file = config.dirs().logFiles().resolve(end.get().file());
        if (!Files.isWritable(file) && Files.exists(file)) {
            throw new IOException(
                    file + " is not writable. Give the file back to the server's user");
        }
        return !trial.reaches(end.get());
    }

    /** Fails unless both directories take a new file. One thread at a time. */
    public void probeDisks() throws IOException {
        for (Disk disk : Stream.of(snapshotDisk, logDisk).distinct().toList()) {
            DurableFiles.probe(disk, "write-probe");
        }
    }

    long durableZxid() {
        return durable.get();
    }

    /** Whether the server has started without data, and has not copied all of a leader's yet. */
    boolean awaitsCopy() {
        return abstention.isPresent();
    }

    /** Whether the server has started with empty directories, and does not vote yet. */
    public boolean isEmpty() {
        return abstention.equals(Optional.of(Abstention.EMPTY));
    }

    /** Whether the server has started without its log, and has not copied a leader's state yet. */
    public boolean lacksLog() {
        return abstention.equals(Optional.of(Abstention.WITHOUT_LOG));
    }

    public DiskStats stats() {
        return stats;
    }

    /** Starts the threads that write. */
    public void start(Replica replica) {
        writing = true;
        journal.start(
                zxid -> {
                    durable.set(zxid);
                    replica.durable(zxid);
                },
                (step, result) -> {
                    performed(step, result);
                    replica.performed(step, result);
                });
        snapshots.start();
    }

    /** Finishes the log, unless its disk hangs. The replica must have stopped. */
    public void stopJournal() throws InterruptedException {
        journalStopped = journal.stop();
        if (!journalStopped) {
            LOG.error(
                    "Stopping without the last writes to the transaction log, because its disk"
                            + " stands still. Nothing that was acknowledged is lost");
        }
    }

    /** Lets a running snapshot finish. It does not wait for a disk that hangs. */
    public void stopSnapshots() throws InterruptedException {
        if (journalStopped) {
            snapshots.stop();
            writing = false;
        }
    }

    /** Whether a thread may still write. The directories must then stay locked. */
    public boolean isWriting() {
        return writing;
    }

    private void performed(DurableStep step, StepResult outcome) {
        switch (step) {
            case DurableStep.Truncate(long zxid, _, _) when outcome.done() -> durable.set(zxid);
            case DurableStep.Install(long zxid, _, _, _) -> durable.set(zxid);
            case DurableStep.Admit _ -> admitted(outcome.reloaded());
            default -> {
                // The history is what it was.
            }
        }
    }

    /**
     * @param own the tree of the server's own snapshot, if it goes on without its log; or null
     */
    private void admitted(DataTree own) {
        if (own != null) {
            loadedZxid = own.lastZxid();
            LOG.error(
                    "All voters run, and no quorum has a transaction log. This server goes on from"
                            + " its snapshot {}, so later writes may be lost",
                    Zxid.toString(loadedZxid));
        } else if (awaitsRepair()) {
            LOG.warn(
                    "The {} is replaced: this server has copied the leader's state",
                    lacksLog() ? "missing log" : "damaged data");
        }
        durable.compareAndSet(-1, loadedZxid);
        if (awaitsRepair()) {
            countSetAside();
            stats.damage().setUnrepaired(false);
        }
        abstention = Optional.empty();
    }
}
