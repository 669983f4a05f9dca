package zabra.peer.durable;

import java.io.IOException;
import java.util.function.Supplier;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateImage;
import zabra.storage.EpochFiles;
import zabra.storage.MembershipFiles;
import zabra.storage.Recovery;
import zabra.storage.ReplacedData;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;
import zabra.storage.TxnLog;
import zabra.tree.DataTree;

/** Does durable steps on the disks. Log thread only. */
public final class DurableSteps {
    private final TxnLog log;
    private final Snapshots snapshots;
    private final ReplacedData replaced;
    private final EpochFiles epochs;
    private final MembershipFiles memberships;
    private final Recovery recovery;
    private final boolean digests;
    private final Supplier<DataTree> emptyTree;

    /**
     * @param log the server's transaction log
     * @param snapshots its snapshots
     * @param replaced saves the data before a step removes it
     * @param epochs loaded before the first step
     * @param memberships who belongs to the ensemble
     * @param recovery of the same disks, to load a tree again
     * @param digests whether to compare digests then
     * @param emptyTree makes trees with the options and the seed of the present one
     */
    public DurableSteps(
            TxnLog log,
            Snapshots snapshots,
            ReplacedData replaced,
            EpochFiles epochs,
            MembershipFiles memberships,
            Recovery recovery,
            boolean digests,
            Supplier<DataTree> emptyTree) {
        this.log = log;
        this.snapshots = snapshots;
        this.replaced = replaced;
        this.epochs = epochs;
        this.memberships = memberships;
        this.recovery = recovery;
        this.digests = digests;
        this.emptyTree = emptyTree;
    }

    /**
     * Does the step. It is durable when this returns. Everything that was appended to the log
     * before must have been synced.
     *
     * @throws IOException if the disk fails; the process must end
     * @throws StorageException if files are damaged; the process must end, too
     */
    public StepResult perform(DurableStep step) throws IOException {
        return switch (step) {
            case DurableStep.AcceptedEpoch(long epoch) -> {
                epochs.writeAccepted(epoch);
                yield StepResult.DONE;
            }
            case DurableStep.Probe _ -> StepResult.DONE;
            case DurableStep.CurrentEpoch(long epoch) -> {
                epochs.writeCurrent(epoch);
                snapshots.discardReceived();
                yield StepResult.DONE;
            }
            case DurableStep.Truncate(long zxid, boolean reload, boolean savesCopy) ->
                    truncate(zxid, reload, savesCopy);
            case DurableStep.Install state -> {
                install(state);
                yield StepResult.DONE;
            }
            case DurableStep.Belongs(Memberships now) -> {
                memberships.write(
                        now.current().version(),
                        now.current().lines(),
                        now.proposed().map(Membership::text));
                yield StepResult.DONE;
            }
            case DurableStep.Reload(long zxid) -> {
                log.rest();
                log.continueAfter(zxid);
                yield new StepResult(true, reload(zxid));
            }
            case DurableStep.Admit _ -> admit();
            case DurableStep.Forget(long acceptedEpoch, boolean savesCopy) -> {
                DataTree empty = emptyTree.get();
                snapshots.expectCopy();
                // After a crash, an empty server with a late epoch would refuse each leader.
                epochs.lower(epochs.epochs().accepted());
                install(new DurableStep.Install(0, empty, true, !savesCopy));
                epochs.lower(acceptedEpoch);
                yield new StepResult(true, empty);
            }
        };
    }

    private StepResult admit() throws IOException {
        StepResult result = StepResult.DONE;
        if (snapshots.awaitsRepair()) {
            DataTree tree = emptyTree.get();
            RecoveredState state = new RecoveredState(tree, digests);
            log.rest();
            log.continueAfter(recovery.reload(state).lastZxid());
            state.finish(snapshots.findLostLog());
            result = new StepResult(true, tree);
        }
        snapshots.admit(emptyTree.get().image());
        return result;
    }

    private StepResult truncate(long zxid, boolean reload, boolean savesCopy) throws IOException {
        log.rest();
        String why = "The leader does not have the transactions after " + Zxid.toString(zxid);
        ReplacedData.Removal<Boolean> cut =
                before ->
                        reload
                                ? snapshots.truncate(zxid, before)
                                : snapshots.truncateUnapplied(zxid, log, before);
        boolean done = savesCopy ? replaced.saveBefore(why, cut) : replaced.withoutCopy(why, cut);
        if (!done) {
            return StepResult.REFUSED;
        }
        log.continueAfter(zxid);
        StepResult result = reload ? new StepResult(true, reload(zxid)) : StepResult.DONE;
        if (savesCopy) {
            replaced.finishLater();
        }
        return result;
    }

    private DataTree reload(long zxid) throws IOException {
        DataTree tree = emptyTree.get();
        RecoveredState state = new RecoveredState(tree, digests);
        Recovery.Recovered recovered = recovery.reload(state);
        state.finish();
        if (recovered.lastZxid() != zxid || tree.lastZxid() != zxid) {
            throw new IllegalStateException(
                    "the history ended with "
                            + Zxid.toString(zxid)
                            + ", and then there was "
                            + recovered
                            + ", a tree of "
                            + Zxid.toString(tree.lastZxid()));
        }
        return tree;
    }

    private void install(DurableStep.Install state) throws IOException {
        long zxid = state.zxid();
        boolean containsOld = state.containsOld();
        StateImage image = state.tree().image();
        if (image.lastZxid() != zxid) {
            throw new IllegalStateException(
                    "a state of "
                            + Zxid.toString(image.lastZxid())
                            + " to be installed as "
                            + Zxid.toString(zxid));
        }
        log.rest();
        String why = "A snapshot of " + Zxid.toString(zxid) + " replaces the data";
        ReplacedData.Removal<Boolean> replacing =
                before -> {
                    snapshots.install(
                            state.tree(), image, state.exact(), state.continued(), before);
                    return true;
                };
        boolean _ = containsOld ? replacing.run(_ -> {}) : replaced.saveBefore(why, replacing);
        log.continueAfter(zxid);
        if (!containsOld) {
            replaced.finishLater();
        }
    }
}
