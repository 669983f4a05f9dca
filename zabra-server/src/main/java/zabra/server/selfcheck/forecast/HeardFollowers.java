package zabra.server.selfcheck.forecast;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import zabra.consensus.zab.LearnerView;
import zabra.peer.Peer;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.port.Clock;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/**
 * Tells which followers a leader hears. The leader itself goes on counting a frozen follower until
 * {@code syncLimit}. Thread-safe.
 */
final class HeardFollowers {
    /** A follower answers a ping twice in each tick. A busy machine may delay that. */
    private static final long SILENCE_MILLIS_MIN = 1_500;

    /** The messages from a follower, and when that number was first seen. */
    private record Count(long messages, long sinceMillis) {}

    private final Peer peer;
    private final ServerStatus status;
    private final Clock clock;
    private final long silenceMillis;
    private CompletableFuture<?> counting = CompletableFuture.completedFuture("");

    /** Only the replica thread uses it. */
    private Map<Long, Count> counts = Map.of();

    private volatile Optional<List<Long>> heard = Optional.empty();

    HeardFollowers(Peer peer, ServerStatus status, long tickMillis, Clock clock) {
        this.peer = peer;
        this.status = status;
        this.clock = clock;
        silenceMillis = Math.max(SILENCE_MILLIS_MIN, tickMillis * 3 / 4);
    }

    /** At most one count waits for the replica. */
    synchronized CompletableFuture<?> refresh() {
        if (status.member().filter(QuorumStatus::leads).isEmpty()) {
            heard = Optional.empty();
        } else if (counting.isDone()) {
            counting = CompletableFuture.runAsync(this::count, peer.replica()::execute);
        }
        return counting;
    }

    private void count() {
        long now = clock.monotonicMillis();
        Map<Long, Count> next = new TreeMap<>();
        for (LearnerView learner : peer.census().introduced()) {
            if (learner.serving()) {
                long messages = ((PeerLink) learner.link()).stats().received();
                Count last = counts.get(learner.sid());
                next.put(
                        learner.sid(),
                        last != null && last.messages == messages
                                ? last
                                : new Count(messages, now));
            }
        }
        counts = next;
        heard =
                Optional.of(
                        next.entrySet().stream()
                                .filter(each -> now - each.getValue().sinceMillis < silenceMillis)
                                .map(Map.Entry::getKey)
                                .toList());
    }

    /** Empty unless this server leads. */
    Optional<List<Long>> ids() {
        return heard;
    }
}
