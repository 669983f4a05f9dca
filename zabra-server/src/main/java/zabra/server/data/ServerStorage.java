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
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Autocreate;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DataWriters;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.LogWriter;
import zabra.peer.durable.ServerDisks;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.StepResult;
import zabra.peer.exchange.TreeLock;
import zabra.peer.network.DiskSyncStorage;
import zabra.peer.replica.Replica;
import zabra.protocol.Zxid;
import zabra.server.config.ServerConfig;
import zabra.server.run.DiskStats;
import zabra.server.run.Fatal;
import zabra.server.run.HeapLayout;
import zabra.server.run.JournalThread;
import zabra.server.run.SnapshotThread;
import zabra.server.telemetry.events.RestoreLog;
import zabra.server.telemetry.events.ServerEvents;
import zabra.storage.DamagedData;
import zabra.storage.Disk;
import zabra.storage.DurableFiles;
import zabra.storage.NeededFiles;
import zabra.storage.RestoreMark;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;
import zabra.storage.TxnLog;
import zabra.tree.ChunkLayout;
import zabra.tree.DataTree;

/** Starts on the files of a server, and owns the threads that write the log and the snapshots. */
public final class ServerStorage {
    private static final Logger LOG = LoggerFactory.getLogger(ServerStorage.class);

    private final ServerConfig config;
    private final ServerDisks disks;
    private final DiskStats stats = new DiskStats();
    private final Disk snapshotDisk;
    private final Disk logDisk;
    private final Snapshots files;
    private final DataTree tree;
    private final ChunkLayout chunks;
    private final long seed;
    private final Optional<StartOutcome.Member> member;
    private final JournalThread journal;
    private final SnapshotThread snapshots;
    private final Scrubber scrubber;
    private final NeededFiles needed;

    /** The last transaction that this process has loaded from its files. */
    private volatile long loadedZxid;

    /** Why the server has started without data; empty once it has copied a leader's state. */
    private volatile Optional<Abstention> abstention;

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
            DiskFactory directories,
            WatchedLog watched,
            ServerEvents events,
            Fatal fatal)
            throws IOException {
        this.config = config;
        disks =
                StartupInputs.disks(
                        config.dirs(), path -> directories.open(path, config.dirs().autocreate()));
        snapshotDisk = disks.snapshots();
        logDisk = disks.logs();
        chunks = HeapLayout.ofThisJvm();
        // A seed that clients cannot know: names cannot be made to collide.
        seed = ThreadLocalRandom.current().nextLong();
        ServerStart start = new ServerStart(this::emptyTree, watched, stats);
        DataWriters writers =
                new DataWriters(
                        disks,
                        StartupInputs.options(config),
                        start,
                        task -> snapshots().execute(task));
        files = writers.snapshots();
        snapshots =
                new SnapshotThread(
                        files,
                        config.purge().retain(),
                        config.purge().interval().toMillis(),
                        stats,
                        fatal);
        StartOutcome.Starts found = start.run(writers, snapshots, events);
        tree = found.tree();
        member = found.member();
        abstention = member.flatMap(own -> own.state().abstention());
        loadedZxid = Math.max(0, found.recovered().lastZxid());
        durable.set(found.recovered().lastZxid());
        if (member.isPresent()) {
            // A single server has begun a snapshot at its start.
            snapshots.setReplayedTransactions(found.recovered().txnCount());
            announce(member.get().state(), events.restores());
        }
        countSetAside();
        journal =
                new JournalThread(
                        writers.log(),
                        files.room().log(),
                        writers.steps(),
                        config.storage().fsyncWarningMillis(),
                        stats,
                        fatal);
        scrubber = new Scrubber(config.storage().scrub(), this, files, snapshotDisk, logDisk);
        needed = new NeededFiles(snapshotDisk, logDisk);
    }

    private void announce(ZabState state, RestoreLog restores) throws IOException {
        if (isEmpty() && state.lastLogged() > 0) {
            LOG.info(
                    "The data is an unfinished copy: this server does not vote until it has the"
                            + " state of a leader, or until all voters run");
        } else if (isEmpty() && !config.ensemble().orElseThrow().observer()) {
            LOG.info(
                    "No data: this server does not vote until it has copied the state of the"
                            + " others{}",
                    state.autocreate() == Autocreate.FALSE
                            ? ""
                            : ", or until they have reported that they have no data either");
        }
        restores.begin(state, RestoreMark.read(snapshotDisk));
    }

    /** Whether the server has started without files that it once had, and still lacks a copy. */
    private boolean awaitsRepair() {
        return abstention.filter(why -> why != Abstention.EMPTY).isPresent();
    }

    void countSetAside() {
        try {
            stats.damage().countSetAside(DamagedData.files(snapshotDisk, logDisk).size());
        } catch (IOException e) {
            LOG.warn("The data directory cannot be listed: {}", e.toString());
        }
    }

    /** What a member of an ensemble has found at its start. */
    public StartOutcome.Member member() {
        return member.orElseThrow();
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

    /** Applies the keys that decide what a purge deletes, and what a disk that runs short loses. */
    public void changePurge(ServerConfig next) {
        snapshots.changePurge(next.purge().retain(), next.purge().interval().toMillis());
        files.room().change(StartupInputs.room(next));
    }

    /** What the snapshots and logs take on the volume of one of the two directories. Any thread. */
    public long ownBytes(Path directory) throws IOException {
        return files.room()
                .ownBytes(directory.equals(config.dirs().logFiles()) ? logDisk : snapshotDisk);
    }

    /** The likely size of the next snapshot. Any thread. */
    public long nextSnapshotBytes() {
        return files.room().log().nextSnapshotBytes();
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
        if (needed.haveFilesChanged(files.generation()) || isOpenLogReplaced()) {
            scrubber.request();
        }
        NextStartTrial.require(disks, StartupInputs.options(config), durable.get());
        scrubber.forgetRemovedFiles();
        return !scrubber.hasOpenRequest() && !stats.damage().isUnrepaired();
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
        return !needed.reaches(end.get());
    }

    /** Fails unless both directories take a new file. One thread at a time. */
    public void probeDisks() throws IOException {
        for (Disk disk : Stream.of(snapshotDisk, logDisk).distinct().toList()) {
            files.room()
                    .withRoom(() -> {
                        DurableFiles.probe(disk, "write-probe");
                        return true;
                    });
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
            case DurableStep.Install(long zxid, _, _, _, _) -> durable.set(zxid);
            case DurableStep.Forget _ -> {
                durable.set(0);
                abstention = Optional.of(Abstention.EMPTY);
            }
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
