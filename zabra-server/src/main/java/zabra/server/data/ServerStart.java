package zabra.server.data;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.durable.DataWriters;
import zabra.peer.durable.RecoveredState;
import zabra.peer.durable.StartHost;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.Startup;
import zabra.protocol.Zxid;
import zabra.server.run.DiskStats;
import zabra.server.run.ParallelRecovery;
import zabra.server.run.ServerExit;
import zabra.server.run.SnapshotThread;
import zabra.server.run.StartException;
import zabra.server.telemetry.events.ServerEvents;
import zabra.storage.Recovery;
import zabra.storage.StorageException;
import zabra.tree.DataTree;

/**
 * Runs the {@link Startup} of a real server with two threads, measures it, and logs its outcome.
 */
final class ServerStart implements StartHost {

    private static final Logger LOG = LoggerFactory.getLogger(ServerStorage.class);

    private final Supplier<DataTree> trees;
    private final WatchedLog watched;
    private final DiskStats stats;
    private Optional<RecoveredState> loaded = Optional.empty();

    /**
     * @param watched the log, watched since the first step of the start
     */
    ServerStart(Supplier<DataTree> trees, WatchedLog watched, DiskStats stats) {
        this.trees = trees;
        this.watched = watched;
        this.stats = stats;
    }

    /**
     * @throws StorageException if the server refuses its files
     */
    StartOutcome.Starts run(DataWriters files, SnapshotThread snapshots, ServerEvents events)
            throws IOException {
        watched.refuseWriter();
        StartOutcome outcome;
        try {
            outcome = Startup.run(files, tree -> snapshots.save(tree.image()));
        } catch (Startup.FirstSnapshotException e) {
            throw new StartException(ServerExit.SNAPSHOT, String.valueOf(e.getMessage()), e);
        }
        watched.acceptOwnChanges();
        return switch (outcome) {
            case StartOutcome.Refuses(StorageException problem) -> throw problem;
            case StartOutcome.HasData data -> {
                events.countDigestMismatches(loaded.orElseThrow().mismatches());
                stats.snapshotsDamaged(loaded.orElseThrow().damagedSnapshots());
                yield data;
            }
            case StartOutcome.Abstains abstains -> {
                abstains.problem().ifPresent(this::awaitRepair);
                yield abstains;
            }
        };
    }

    private void awaitRepair(StorageException failure) {
        stats.damage().setUnrepaired(true);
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

    @Override
    public DataTree emptyTree() {
        return trees.get();
    }

    @Override
    public Recovery.Recovered load(Recovery recovery, RecoveredState state) throws IOException {
        loaded = Optional.of(state);
        long start = System.nanoTime();
        TimedRecovery timed = new TimedRecovery(state);
        Recovery.Recovered found;
        try {
            found = ParallelRecovery.recover(recovery.guardedBy(watched::refuseWriter), timed);
        } catch (StorageException e) {
            // The end of a log that another process is writing can look like damage.
            watched.refuseWriter();
            throw e;
        }
        stats.recovered(timed.snapshotNanos(), timed.logNanos(), found.txnCount());
        LOG.info(
                "Recovered {} from snapshot {} and {} transactions: {} znodes, {} sessions, {} ms",
                Zxid.toString(found.lastZxid()),
                found.snapshotZxid() < 0 ? "none" : Zxid.toString(found.snapshotZxid()),
                found.txnCount(),
                state.tree().znodeCount(),
                state.tree().sessions().size(),
                (System.nanoTime() - start) / 1_000_000);
        return found;
    }

    @Override
    public void digestDiffers(String message) {
        LOG.error(message);
    }

    @Override
    public void warn(String message) {
        stats.filesChanged();
        LOG.warn(message);
    }

    @Override
    public void snapshotDamaged(String message) {
        SnapshotThread.reportDamaged(stats, message);
    }
}
