package zabra.server.serving.scaling;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import zabra.admin.findings.Finding;
import zabra.admin.verdict.Judge;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.http.KubernetesApi;
import zabra.peer.Peer;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.LiveMembership;
import zabra.peer.ensemble.Reach;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.StatefulSetConfig;
import zabra.server.run.Loggers;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/** Gives {@link VoterScaling} the state of the running peer, and proposes its changes. */
public final class ScalingAdapter implements VoterScaling.Ensemble {
    private static final Logger LOG = Loggers.of(ScalingAdapter.class);

    private final Peer peer;
    private final QuorumStatus status;
    private final LiveMembership members;
    private final EnsemblePort port;
    private final Supplier<Judge> judge;

    private ScalingAdapter(
            Peer peer,
            QuorumStatus status,
            LiveMembership members,
            EnsemblePort port,
            Supplier<Judge> judge) {
        this.peer = peer;
        this.status = status;
        this.members = members;
        this.port = port;
        this.judge = judge;
    }

    /** Empty if this server does not follow the replicas of a StatefulSet, or cannot. */
    public static Optional<VoterScaling> scaling(
            EnsembleConfig config,
            Peer peer,
            ServerStatus status,
            LiveMembership members,
            EnsemblePort port,
            Supplier<Judge> judge) {
        StatefulSetConfig set = config.scaling().orElse(null);
        if (set == null || !set.example().isParticipant()) {
            return Optional.empty();
        }
        try {
            KubernetesApi api = KubernetesApi.ofThisPod(System.getenv());
            var ensemble =
                    new ScalingAdapter(peer, status.member().orElseThrow(), members, port, judge);
            return Optional.of(new VoterScaling(set, config.sid(), api, ensemble));
        } catch (IOException e) {
            LOG.warn("member.scaling has no effect: {}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public boolean leads() {
        return status.leads();
    }

    @Override
    public Membership membership() {
        return members.current();
    }

    @Override
    public boolean changes() {
        return members.changes();
    }

    @Override
    public Set<Long> following() {
        return status.learners().stream()
                .filter(LearnerStatus::serving)
                .map(LearnerStatus::sid)
                .collect(Collectors.toSet());
    }

    @Override
    public void propose(ScalingStep step, long version) {
        peer.replica()
                .execute(() ->
                        peer.replica()
                                .changeMembers(step.joiningText(), step.leavingText(), version));
    }

    @Override
    public Optional<String> dangerOf(Membership next) {
        return judge.get().dangerOf(next).map(Finding::sentences);
    }

    @Override
    public Reach probe(Member server) {
        return port.probe(server);
    }

    @Override
    public void announce(Member server) {
        port.announce(server);
    }
}
