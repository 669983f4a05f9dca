package zabra.server.selfcheck.metrics;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Census;
import zabra.consensus.zab.LearnerView;
import zabra.consensus.zab.Role;
import zabra.peer.Peer;
import zabra.peer.ensemble.LinkStats;
import zabra.peer.ensemble.LiveMembership;
import zabra.peer.ensemble.MemberView;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.port.Clock;
import zabra.server.run.ReplicaQueries;
import zabra.server.telemetry.events.EnsembleStats;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus.Sizes;

/** Reads the role and the learners of a running member from its peer. */
final class LiveQuorumStatus implements QuorumStatus {
    private final LiveMembership live;
    private final Peer peer;
    private final EnsembleStats stats;
    private final ReplicaQueries replica;
    private final Clock clock;

    LiveQuorumStatus(
            LiveMembership live,
            Peer peer,
            EnsembleStats stats,
            ReplicaQueries replica,
            Clock clock) {
        this.live = live;
        this.peer = peer;
        this.stats = stats;
        this.replica = replica;
        this.clock = clock;
    }

    /** As {@code Mode} in {@code srvr}. */
    String mode() {
        if (peer.isReadOnly()) {
            return "read-only";
        }
        return switch (peer.view().role()) {
            case LEADING -> "leader";
            case FOLLOWING -> "follower";
            case OBSERVING -> "observer";
            case LOOKING -> "looking";
        };
    }

    boolean isServing() {
        return peer.view().serving() || peer.isReadOnly();
    }

    @Override
    public boolean leads() {
        MemberView view = peer.view();
        return view.role() == Role.LEADING && view.serving();
    }

    @Override
    public String peerState() {
        MemberView view = peer.view();
        String phase = view.serving() ? "broadcast" : "synchronization";
        return switch (view.role()) {
            case LEADING -> "leading - " + phase;
            case FOLLOWING -> "following - " + phase;
            case OBSERVING -> "observing - " + phase;
            case LOOKING -> "looking - election";
        };
    }

    @Override
    public Membership membership() {
        return live.current();
    }

    @Override
    public Member self() {
        Member known = live.current().members().get(live.self().sid());
        return known == null ? live.self() : known;
    }

    @Override
    public long leaderId() {
        return peer.view().leader();
    }

    @Override
    public long electionMillis() {
        return stats.electionMillis();
    }

    @Override
    public List<LearnerStatus> learners() {
        if (!leads()) {
            return List.of();
        }
        long wallMinusMonotonic = clock.wallMillis() - clock.monotonicMillis();
        return replica.ask(peer::census).introduced().stream()
                .map(learner -> status(learner, wallMinusMonotonic))
                .toList();
    }

    private static LearnerStatus status(LearnerView learner, long wallMinusMonotonic) {
        PeerLink link = (PeerLink) learner.link();
        LinkStats stats = link.stats();
        return new LearnerStatus(
                learner.sid(),
                learner.observer(),
                learner.serving(),
                link.remoteAddress(),
                learner.since() + wallMinusMonotonic,
                Math.max(0, learner.sent() - learner.acked()),
                learner.acked(),
                new LearnerStatus.Traffic(
                        stats.queued(),
                        stats.queuedBytes(),
                        stats.received(),
                        stats.sent(),
                        stats.requests()));
    }

    @Override
    public void resetLearnerStatistics() {
        replica.ask(peer::census)
                .introduced()
                .forEach(learner -> ((PeerLink) learner.link()).stats().reset());
    }

    @Override
    public void disconnect(LearnerStatus learner) {
        replica.ask(() -> {
            for (LearnerView each : peer.census().introduced()) {
                PeerLink link = (PeerLink) each.link();
                if (link.remoteAddress().equals(learner.remoteAddress())) {
                    link.close();
                    peer.ensemble().closed(link);
                }
            }
            return learner;
        });
    }

    @Override
    public int voterCount() {
        return live.current().voters().size();
    }

    @Override
    public Optional<Leader> leader() {
        if (!leads()) {
            return Optional.empty();
        }
        Census census = replica.ask(peer::census);
        return Optional.of(
                new Leader(
                        census.learners(),
                        census.followers().size(),
                        census.syncedNonVoting(),
                        census.syncedObservers(),
                        census.pendingSyncs(),
                        stats.servingMillis()));
    }

    @Override
    public Optional<Sizes> proposalBytes() {
        return leads() ? Optional.of(stats.proposalBytes()) : Optional.empty();
    }

    @Override
    public SortedMap<Long, Integer> globalSessionTimeouts() {
        return peer.readTree(tree -> new TreeMap<>(tree.sessions()));
    }
}
