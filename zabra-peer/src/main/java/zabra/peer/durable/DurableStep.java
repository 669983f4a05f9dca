package zabra.peer.durable;

import zabra.consensus.quorum.Memberships;
import zabra.storage.OlderSeries;
import zabra.tree.DataTree;

/**
 * A change of the files other than appending transactions. {@link zabra.peer.port.Journal#perform}
 * asks for it, {@link DurableSteps} does it.
 */
public sealed interface DurableStep {
    /** Stores the accepted epoch. This server will not follow the leader of an older one. */
    record AcceptedEpoch(long epoch) implements DurableStep {}

    /** Touches no file. Its result proves that the log has caught up. */
    record Probe() implements DurableStep {}

    /** Stores the current epoch: the history on disk is the one with which that epoch began. */
    record CurrentEpoch(long epoch) implements DurableStep {}

    /**
     * Removes every transaction after {@code zxid} from log and snapshots. If {@code zxid} is not
     * in this server's history, nothing is changed, and the step is reported as not done.
     *
     * @param reload whether to load the tree again from the remaining files, because it has
     *     transactions after {@code zxid}
     * @param savesCopy whether to save the data first
     */
    record Truncate(long zxid, boolean reload, boolean savesCopy) implements DurableStep {}

    /**
     * Replaces the whole history by the state that a leader sent. The epochs stay.
     *
     * @param zxid the last transaction in {@code tree}
     * @param tree belongs to the journal until the step is reported
     * @param exact whether it has nothing of later transactions, so that its digest is that of
     *     {@code zxid}
     * @param containsOld whether it is known to contain the history that it replaces. Otherwise
     *     that history is saved first
     * @param continued the part of that history that stays as an older series
     */
    record Install(
            long zxid, DataTree tree, boolean exact, boolean containsOld, OlderSeries.End continued)
            implements DurableStep {
        /** For a state that does not continue the history. */
        public Install(long zxid, DataTree tree, boolean exact, boolean containsOld) {
            this(zxid, tree, exact, containsOld, OlderSeries.End.NONE);
        }
    }

    /** Stores who belongs to the ensemble. */
    record Belongs(Memberships now) implements DurableStep {}

    /**
     * The data on disk counts from now on. It is a complete copy of the others' history or, without
     * any data, the beginning of a new one.
     */
    record Admit() implements DurableStep {}

    /** Replaces the history by an empty tree that does not count, and lowers both epochs. */
    record Forget(long acceptedEpoch, boolean savesCopy) implements DurableStep {}

    /** Reads the whole history into a new tree, and changes no file. It ends with {@code zxid}. */
    record Reload(long zxid) implements DurableStep {}
}
