package zabra.peer.durable;

import java.io.IOException;
import java.util.Optional;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.storage.MembershipFiles;
import zabra.storage.StorageException;

/** Who belongs to the ensemble, as {@link DurableSteps} stored it. */
public final class RecoveredMembership {
    private RecoveredMembership() {}

    /**
     * The membership in force.
     *
     * @throws zabra.consensus.quorum.InvalidMembershipException if the file has none
     */
    public static Membership current(MembershipFiles.Stored stored) {
        return Membership.parse(stored.current()).withVersion(stored.version());
    }

    /** The stored members, if they are newer than the configured ones. */
    public static Optional<MembershipFiles.Stored> newer(
            MembershipFiles files, Membership configured) throws IOException {
        return files.read().filter(stored -> stored.version() > configured.version());
    }

    static Membership inForce(MembershipFiles files, Membership configured) throws IOException {
        return newer(files, configured).map(RecoveredMembership::current).orElse(configured);
    }

    /**
     * The change that was not committed when it was stored. It only counts if the log has it: it is
     * stored first. One that was never logged is deleted now. Later the log would be long enough to
     * have it.
     *
     * @param lastZxid the last transaction in the log
     */
    public static Optional<Membership> proposed(MembershipFiles files, long lastZxid)
            throws IOException {
        Optional<MembershipFiles.Stored> found = files.read();
        if (found.isEmpty() || found.get().next().isEmpty()) {
            return Optional.empty();
        }
        MembershipFiles.Stored stored = found.get();
        Optional<Membership> next =
                next(stored)
                        .filter(logged ->
                                logged.version() > stored.version()
                                        && logged.version() <= lastZxid);
        if (next.isEmpty()) {
            files.write(stored.version(), stored.current(), Optional.empty());
        }
        return next;
    }

    /** The stored change, whether or not the log has it. */
    private static Optional<Membership> next(MembershipFiles.Stored stored) {
        try {
            return stored.next().map(Membership::parse);
        } catch (InvalidMembershipException e) {
            throw new StorageException(
                    "version-2/zoo.cfg.dynamic.next in dataDir is damaged: " + e.getMessage(), e);
        }
    }
}
