package zabra.server.serving.scaling;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.http.KubernetesApi;
import zabra.network.timer.PeriodicTask;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.Reach;
import zabra.server.config.StatefulSetConfig;
import zabra.server.run.Loggers;

/**
 * Follows the number of replicas of a StatefulSet. The leader adds and removes one voter at a time.
 * A server whose pod is deleted for good serves until it was removed, so that the voters that stay
 * are always a quorum. A thread of its own; {@link #awaitRemoval} is called by the one that stops
 * the server.
 */
public final class VoterScaling implements AutoCloseable {
    private static final Logger LOG = Loggers.of(VoterScaling.class);
    private static final int PERIOD_MILLIS = 2_000;

    /**
     * The deleted pod ends in any case, and the others then need a quorum without its vote. So all
     * removals of one scaling wait for this many rounds at most.
     */
    static final int DANGER_ROUNDS = 5;

    /** The ensemble, as this server knows it. */
    public interface Ensemble {
        /** Whether this server leads, and serves clients. */
        boolean leads();

        /** The current members. */
        Membership membership();

        /** Whether a change of the members is being decided. */
        boolean changes();

        /** The servers that follow this leader and have all its data. */
        Set<Long> following();

        /** Why the judge doubts that these members could go on; empty if it does not. */
        Optional<String> dangerOf(Membership next);

        /** See {@link EnsemblePort#probe}. */
        Reach probe(Member server);

        /** See {@link EnsemblePort#announce}. */
        void announce(Member server);

        /** Proposes a change. The leader logs why it refuses one. */
        void propose(ScalingStep step, long version);
    }

    private final StatefulSetConfig set;
    private final long self;
    private final KubernetesApi api;
    private final Ensemble ensemble;
    private final PeriodicTask timer = new PeriodicTask("zabra-scaling");
    private String problem = "";
    private String unreachable = "";
    private int dangerRounds;

    /**
     * @param self the number of this server
     */
    public VoterScaling(StatefulSetConfig set, long self, KubernetesApi api, Ensemble ensemble) {
        this.set = set;
        this.self = self;
        this.api = api;
        this.ensemble = ensemble;
    }

    /** Starts polling the replica count. */
    public void start() {
        timer.start(Duration.ofMillis(PERIOD_MILLIS), this::work);
    }

    void work() {
        if (!ensemble.leads() || ensemble.changes()) {
            return;
        }
        try {
            int replicas = api.replicas(set.name());
            problem = "";
            Membership present = ensemble.membership();
            LongStream.rangeClosed(set.first(), set.last(replicas))
                    .mapToObj(set::member)
                    .forEach(ensemble::announce);
            set.observers().forEach(ensemble::announce);
            Optional<ScalingStep> next =
                    ScalingStep.next(set, replicas, present, ensemble.following());
            if (next.isEmpty()) {
                dangerRounds = 0;
            }
            next.filter(step -> isReachable(step) && mayLeave(step, present))
                    .ifPresent(step -> {
                        LOG.info(
                                "StatefulSet {} is to have {} replicas: {}",
                                set.name(),
                                replicas,
                                step);
                        ensemble.propose(step, present.version());
                    });
        } catch (IOException e) {
            warnOnce(e);
        }
    }

    private boolean isReachable(ScalingStep step) {
        Reach reach =
                step.joining()
                        .filter(Member::isParticipant)
                        .map(ensemble::probe)
                        .orElse(Reach.CONNECTED);
        if (reach.problem().filter(why -> !why.equals(unreachable)).isPresent()) {
            unreachable = reach.problem().get();
            LOG.warn(
                    "Server {} follows, but does not become a voter until this leader can connect"
                            + " to it at {}",
                    step.joining().orElseThrow().sid(),
                    unreachable);
        }
        return reach.connected();
    }

    /** A voter that does not serve helps nobody, so its removal never waits. */
    private boolean mayLeave(ScalingStep step, Membership present) {
        long sid = step.leaving();
        if (!present.isVoter(sid) || (sid != self && !ensemble.following().contains(sid))) {
            return true;
        }
        List<Member> others =
                present.members().values().stream().filter(one -> one.sid() != sid).toList();
        Optional<String> danger = ensemble.dangerOf(Membership.majority(present.version(), others));
        if (danger.isPresent() && dangerRounds++ == 0) {
            LOG.warn(
                    "Server {} stays a voter for {} more seconds. {}",
                    sid,
                    DANGER_ROUNDS * PERIOD_MILLIS / 1000,
                    danger.get());
        }
        return danger.isEmpty() || dangerRounds > DANGER_ROUNDS;
    }

    /** Logs a problem once, although each poll repeats it. */
    private void warnOnce(IOException e) {
        String text = String.valueOf(e.getMessage());
        if (!text.equals(problem)) {
            problem = text;
            LOG.warn(
                    "Kubernetes does not say how many replicas StatefulSet {} is to have, so the"
                            + " number of voters stays: {}",
                    set.name(),
                    text);
        }
    }

    /**
     * Returns when this server may stop: if its pod comes back, at once, and otherwise when it does
     * not vote any more.
     *
     * @param pause waits a moment; false if the server has waited long enough
     */
    public void awaitRemoval(BooleanSupplier pause) {
        if (!ensemble.membership().isVoter(self) || !isSurplus()) {
            return;
        }
        LOG.info("This pod is deleted for good. The server stops when it is no voter any more");
        while (ensemble.membership().isVoter(self)) {
            if (!pause.getAsBoolean()) {
                LOG.warn(
                        "Stopping, although this server still votes: the leader did not remove it");
                return;
            }
        }
    }

    private boolean isSurplus() {
        try {
            int replicas = api.replicas(set.name());
            return replicas > 0 && self > set.last(replicas);
        } catch (IOException e) {
            warnOnce(e);
            return false;
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
