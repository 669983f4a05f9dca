package zabra.recovery;

import java.util.Optional;
import zabra.protocol.quorum.Exclusion;
import zabra.storage.EpochFiles;
import zabra.storage.RestoreMark;

/**
 * The files that replace those of a server.
 *
 * @param epochs empty for a single server
 * @param mark empty after a rescue, which has no way back
 * @param exclusion the servers with which this server must not elect a leader
 */
public record Plan(
        Content content,
        Optional<EpochFiles.Epochs> epochs,
        Optional<RestoreMark> mark,
        Optional<Exclusion> exclusion)
        implements Decision {

    /** The data of the new files. */
    public sealed interface Content {
        /** The snapshot and the log of the archive. */
        record Archive() implements Content {}

        /** The source's tree without its sessions, under this zxid. */
        record Tree(long zxid) implements Content {}

        /** The files of the saved copy. */
        record SavedFiles() implements Content {}

        /** The last tree of the saved copy without its sessions, in this epoch. */
        record SavedTree(long epoch) implements Content {}

        /** No data. The server votes again when it has copied the tree of a leader. */
        record Empty() implements Content {}
    }
}
