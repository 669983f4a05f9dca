package zabra.peer.durable;

import java.util.Optional;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.ZabState;
import zabra.storage.Recovery;
import zabra.storage.StorageException;
import zabra.tree.DataTree;

/** What a server may do with its files. {@link Startup} decides that. */
public sealed interface StartOutcome {

    /** The server starts. */
    sealed interface Starts extends StartOutcome {

        DataTree tree();

        /** The last zxid is -1 if the server abstains, and has no unfinished copy. */
        Recovery.Recovered recovered();

        /** Empty for a single server. */
        Optional<Member> member();

        /** Whether the start has dropped data that the file {@code copying} had marked. */
        boolean droppedCopy();
    }

    /** What a member of an ensemble begins with. */
    record Member(Memberships memberships, ZabState state) {}

    /**
     * The server may vote and serve with its data, which may be an empty tree.
     *
     * @param lostLog present if the server goes on although its recorded log is missing
     */
    record HasData(
            DataTree tree,
            Recovery.Recovered recovered,
            Optional<Member> member,
            boolean droppedCopy,
            Optional<StorageException> lostLog)
            implements Starts {}

    /**
     * The member has an empty tree or an unfinished copy, and does not vote until it has copied the
     * state of a leader.
     *
     * @param problem what is wrong with its files; empty if the member has no data
     */
    record Abstains(
            DataTree tree,
            Recovery.Recovered recovered,
            Optional<Member> member,
            boolean droppedCopy,
            Optional<StorageException> problem)
            implements Starts {}

    /** The server must end. */
    record Refuses(StorageException problem) implements StartOutcome {}
}
