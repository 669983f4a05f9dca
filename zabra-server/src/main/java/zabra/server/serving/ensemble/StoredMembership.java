package zabra.server.serving.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.Consumer;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.durable.RecoveredMembership;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.DiskFactory;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.storage.MembershipFiles;

/**
 * Chooses the membership at the start: that of {@code zoo.cfg}, or a newer one that a
 * reconfiguration has stored in the data directory.
 */
public final class StoredMembership {

    private StoredMembership() {}

    /**
     * The configuration with the current membership.
     *
     * @param notes gets a line if the stored members are not the configured ones
     * @param warnings gets a line if this server is not among them
     * @throws StartException if the stored membership cannot be that of this ensemble
     */
    public static ServerConfig choose(
            ServerConfig config,
            DiskFactory disks,
            Consumer<String> notes,
            Consumer<String> warnings)
            throws IOException {
        if (config.ensemble().isEmpty() || !Files.exists(config.dirs().snapshotFiles())) {
            return config;
        }
        EnsembleConfig ensemble = config.ensemble().get();
        Optional<MembershipFiles.Stored> found =
                RecoveredMembership.newer(
                        new MembershipFiles(disks.open(config.dirs().snapshotFiles(), false)),
                        ensemble.membership());
        if (found.isEmpty()) {
            return config;
        }
        MembershipFiles.Stored stored = found.get();
        Membership current = parse(stored);
        if (!isRelated(ensemble.membership(), current)) {
            throw new StartException(
                    ServerExit.INVALID,
                    stored.file()
                            + " names other servers than the configuration: "
                            + current.members()
                            + ". If this data was copied from another ensemble, delete that file",
                    null);
        }
        if (!current.hasSameMembers(ensemble.membership())) {
            notes.accept(
                    "The members were changed while the ensemble ran. So the servers in "
                            + stored.file()
                            + " are used, and not those in the configuration: "
                            + current.members());
        }
        if (!current.members().containsKey(ensemble.sid())) {
            warnings.accept(
                    "This server was removed from the ensemble. Its vote does not count until it is"
                            + " added again");
        }
        return config.withEnsemble(Optional.of(ensemble.withMembership(current)));
    }

    /**
     * Tells an operator why the voters in the configuration have no effect. ZooKeeper would use
     * them.
     *
     * @param chosen the result of {@link #choose}
     */
    static Optional<String> overrideNote(ServerConfig chosen, Membership configured) {
        Membership stored = chosen.ensemble().orElseThrow().membership();
        if (stored.hasSameMembers(configured)) {
            return Optional.empty();
        }
        return Optional.of(
                "The members in "
                        + chosen.dirs()
                                .snapshotFiles()
                                .resolve(MembershipFiles.name(stored.version()))
                        + " override the server.N lines of the configuration. If the missing"
                        + " servers are lost for good, zabra rescue lets one server go on:"
                        + " see \"The quorum is lost for good\" in docs/recovery.md.");
    }

    private static Membership parse(MembershipFiles.Stored stored) throws StartException {
        try {
            return RecoveredMembership.current(stored);
        } catch (InvalidMembershipException e) {
            throw new StartException(ServerExit.INVALID, stored.file() + ": " + e.getMessage(), e);
        }
    }

    /** Whether both have a server with the same id and address. */
    private static boolean isRelated(Membership configured, Membership stored) {
        for (Member member : configured.members().values()) {
            Member there = stored.members().get(member.sid());
            if (there != null
                    && there.endpoints().getFirst().equals(member.endpoints().getFirst())) {
                return true;
            }
        }
        return false;
    }
}
