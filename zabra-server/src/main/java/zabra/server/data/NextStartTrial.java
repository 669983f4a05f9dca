package zabra.server.data;

import java.io.IOException;
import zabra.peer.durable.RecoveredState;
import zabra.peer.durable.ServerDisks;
import zabra.peer.durable.StartHost;
import zabra.peer.durable.StartOptions;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.Startup;
import zabra.storage.Recovery;
import zabra.storage.RestoreMark;
import zabra.storage.StorageException;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/**
 * Runs the {@link Startup} as a trial on the files of a running server. It reads no data, because
 * the {@link Scrubber} does that.
 */
final class NextStartTrial implements StartHost {

    private final long durableZxid;

    private NextStartTrial(long durableZxid) {
        this.durableZxid = durableZxid;
    }

    /** Fails unless the next start would have all data of this server. */
    static void require(ServerDisks disks, StartOptions options, long durableZxid)
            throws IOException {
        switch (Startup.trial(disks, options, new NextStartTrial(durableZxid), false)) {
            case StartOutcome.Refuses(StorageException problem) -> refuse(problem);
            case StartOutcome.Starts starts when starts.droppedCopy() ->
                    throw new StorageException(
                            disks.snapshots().describe("copying")
                                    + " marks the data as incomplete, so a start would delete the"
                                    + " data. Delete that file");
            case StartOutcome.HasData data -> data.lostLog().ifPresent(NextStartTrial::refuse);
            case StartOutcome.Abstains abstains ->
                    abstains.problem().ifPresent(NextStartTrial::refuse);
        }
        if (options.member().isPresent()) {
            // A starting member reads this file to log the restore.
            RestoreMark.read(disks.snapshots());
        }
    }

    private static void refuse(StorageException problem) {
        if (problem.kind() != StorageException.Kind.WITHOUT_LOG) {
            throw problem;
        }
        throw new StorageException(
                problem.problem()
                        + ". Put that file back. If it is lost, the server writes a snapshot, and"
                        + " records a new log at the next write");
    }

    @Override
    public DataTree emptyTree() {
        return new DataTree(TreeOptions.DEFAULT);
    }

    @Override
    public Recovery.Recovered load(Recovery recovery, RecoveredState state) throws IOException {
        recovery.prepare();
        return new Recovery.Recovered(durableZxid, durableZxid, 0);
    }

    @Override
    public void digestDiffers(String message) {}
}
