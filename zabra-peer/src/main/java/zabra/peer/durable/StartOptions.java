package zabra.peer.durable;

import java.io.IOException;
import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.storage.DiskRoom;
import zabra.storage.RecoveryOptions;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;

/**
 * The settings that a start needs.
 *
 * @param digests whether the tree keeps a digest
 * @param room empty if the server may delete no old files
 * @param member empty for a single server
 */
public record StartOptions(
        RecoveryOptions recovery,
        Snapshots.Compression compression,
        boolean digests,
        TxnLogOptions log,
        Optional<DiskRoom.Options> room,
        Optional<Member> member) {

    /**
     * A server's place in its ensemble.
     *
     * @param configured the members of the configuration; newer stored members replace them
     * @param agreed whether {@code db.autocreate} is {@code agreed}
     */
    public record Member(
            long sid, Membership configured, boolean agreed, ForeignChange foreignChange) {}

    /** Reads an open change of the members that a ZooKeeper has left beside the configuration. */
    @FunctionalInterface
    public interface ForeignChange {

        ForeignChange NONE = _ -> Optional.empty();

        Optional<Membership> after(Membership current) throws IOException;
    }
}
