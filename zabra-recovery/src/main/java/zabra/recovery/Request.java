package zabra.recovery;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** What an operator asks of one stopped server. */
public sealed interface Request {
    /** Restores an archive with its sessions and zxids. */
    record Exact(long zxid) implements Request {}

    /** Restores a tree without its sessions, in a new epoch. */
    record NewEpoch(SourceFacts source, EpochChoice epoch) implements Request {}

    /**
     * Returns to the data from before the last restore.
     *
     * @param zxid names the restore; empty for the server's last one
     * @param saved the saved copy that the last restore names; empty if that is gone
     * @param mayEmpty whether a server without such a copy gives up its data instead
     */
    record Back(OptionalLong zxid, Optional<StoredData> saved, boolean mayEmpty)
            implements Request {}

    /**
     * Makes the server the only voter, with this tree.
     *
     * @param membersVersion the version of its list of members
     */
    record Rescue(SourceFacts source, long membersVersion) implements Request {}

    /** How the new epoch is chosen. */
    sealed interface EpochChoice {
        /** From the source, so that separate runs on all servers get the same epoch. */
        record Derived() implements EpochChoice {}

        /** For a plan: above all epochs that the source and the server show, and by the clock. */
        record Planned(Instant now) implements EpochChoice {}

        /** By the user. */
        record Given(long epoch) implements EpochChoice {}

        /** By a plan, which also names the {@link Rules#treeHash}. */
        record OfPlan(long epoch, String tree) implements EpochChoice {}
    }
}
