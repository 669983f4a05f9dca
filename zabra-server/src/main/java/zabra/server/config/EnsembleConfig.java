package zabra.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.quorum.LeaderPreference;

/**
 * The settings of an ensemble member.
 *
 * @param self this server, as its configuration describes it; its number is that in {@code myid}
 * @param membership the servers of the ensemble; version 0 unless a dynamic file's name has one
 * @param reconfiguration whether the membership may change while the ensemble runs ({@code
 *     reconfigEnabled})
 * @param votersMin the least number of voters that such a change may leave: 1 with {@code
 *     standaloneEnabled=false}, otherwise 2
 * @param scaling the StatefulSet whose replicas are the voters ({@code member.scaling}); empty if
 *     only requests change the membership
 * @param update the file {@code zoo.cfg} that must follow the members ({@code config.update});
 *     empty if it stays as it is
 * @param advertised whether the client addresses in {@code membership} are only what clients are
 *     told, and not where servers listen ({@code client.advertised})
 * @param spread whether clients move if this server has far more than the others ({@code
 *     client.spread})
 * @param initLimit ticks that discovery and synchronization may take, each; positive
 * @param syncLimit ticks within which the other side must be heard; positive
 * @param windowTxns recent transactions kept in memory for learners, at least ({@code
 *     commitLogCount})
 * @param historyShare log is read for a learner up to this share of a snapshot's size ({@code
 *     snapshotSizeFactor}); negative for never
 * @param alwaysSnapshot learners that miss anything get a snapshot ({@code forceSnapshotSync})
 * @param mayBegin whether the voters may start an empty database if none has data ({@code
 *     db.autocreate=agreed})
 * @param stopWaitSeconds how long a voter that was asked to stop keeps serving while the other
 *     voters lack a quorum without it ({@code member.stopWaitSeconds}); 0 for not at all
 * @param leaderServes whether clients are served while this server leads ({@code leaderServes})
 * @param zone where this server runs ({@code member.zone}); empty if not set
 * @param preference how much this server is wanted as the leader ({@code member.leader})
 * @param ports the quorum and election ports
 * @param clients how clients are treated ({@code localSessionsEnabled}, {@code
 *     localSessionsUpgradingEnabled}, {@code readonlymode.enabled})
 */
public record EnsembleConfig(
        Member self,
        Membership membership,
        boolean reconfiguration,
        int votersMin,
        Optional<StatefulSetConfig> scaling,
        Optional<Path> update,
        boolean advertised,
        boolean spread,
        int initLimit,
        int syncLimit,
        int windowTxns,
        double historyShare,
        boolean alwaysSnapshot,
        boolean mayBegin,
        int stopWaitSeconds,
        boolean leaderServes,
        String zone,
        LeaderPreference preference,
        QuorumPortsConfig ports,
        MemberOptions clients) {

    /** The hosts by which other servers connect to this one. */
    public List<String> ownHosts() {
        return self.endpoints().stream()
                .filter(at -> !at.quorumAddress().isWildcard())
                .map(Member.Endpoint::host)
                .distinct()
                .toList();
    }

    /** This server's number. */
    public long sid() {
        return self.sid();
    }

    /** This server as the membership describes it, if it belongs to it. */
    public Member present() {
        return membership.members().getOrDefault(sid(), self);
    }

    /** Whether it belongs to the ensemble without a vote. */
    public boolean observer() {
        return membership.members().containsKey(sid()) && !membership.isVoter(sid());
    }

    /** The same with another membership. */
    public EnsembleConfig withMembership(Membership other) {
        return with(other, update, zone, preference, ports);
    }

    /** The same with a file that must follow the members. */
    EnsembleConfig updating(Path file) {
        return with(membership, Optional.of(file), zone, preference, ports);
    }

    /** The same with the values that a reload can change. */
    EnsembleConfig reloaded(
            String otherZone, LeaderPreference otherPreference, QuorumPortsConfig otherPorts) {
        return with(membership, update, otherZone, otherPreference, otherPorts);
    }

    private EnsembleConfig with(
            Membership members,
            Optional<Path> updated,
            String otherZone,
            LeaderPreference otherPreference,
            QuorumPortsConfig otherPorts) {
        return new EnsembleConfig(
                self,
                members,
                reconfiguration,
                votersMin,
                scaling,
                updated,
                advertised,
                spread,
                initLimit,
                syncLimit,
                windowTxns,
                historyShare,
                alwaysSnapshot,
                mayBegin,
                stopWaitSeconds,
                leaderServes,
                otherZone,
                otherPreference,
                otherPorts,
                clients);
    }
}
