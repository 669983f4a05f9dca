package zabra.server.selfcheck.forecast;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import zabra.admin.reports.ServerFacts;
import zabra.consensus.zab.handover.LinkProbes;
import zabra.peer.Peer;
import zabra.peer.port.Clock;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/** Lets a leader probe the links between the members, and keeps the results. Thread-safe. */
final class LinkEvidence {

    /** Somebody who asks gets results of this age at most, if the members answer at once. */
    private static final long ASKED_GOOD_MILLIS = 2_000;

    private static final long ASKED_BAD_MILLIS = 500;

    /** A question waits this long for a result that would replace a recent one. */
    private static final long REFRESH_MILLIS = 300;

    private final Peer peer;
    private final ServerStatus status;
    private final Clock clock;

    /** At most one question waits for the replica. */
    private CompletableFuture<?> asking = CompletableFuture.completedFuture("");

    private volatile List<LinkProbes.State> states = List.of();

    /** Completes when the states change next. */
    private volatile CompletableFuture<Boolean> change = new CompletableFuture<>();

    LinkEvidence(Peer peer, ServerStatus status, Clock clock) {
        this.peer = peer;
        this.status = status;
        this.clock = clock;
    }

    /** See {@link LinkProbes#refresh}. */
    synchronized CompletableFuture<?> refresh(long goodMillis, long badMillis) {
        if (status.member().filter(QuorumStatus::leads).isEmpty()) {
            states = List.of();
            return CompletableFuture.completedFuture("");
        }
        if (asking.isDone()) {
            asking = peer.replica().member().probeLinks(goodMillis, badMillis, this::changed);
        }
        return asking;
    }

    private void changed(List<LinkProbes.State> now) {
        states = now;
        CompletableFuture<Boolean> awaited = change;
        change = new CompletableFuture<>();
        awaited.complete(true);
    }

    /** Begins new probes, and waits a moment for them. */
    void ask(long timeoutMillis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        try {
            refresh(ASKED_GOOD_MILLIS, ASKED_BAD_MILLIS).get(timeoutMillis, TimeUnit.MILLISECONDS);
            CompletableFuture<Boolean> next = change;
            while (System.nanoTime() - deadline < 0
                    && states.stream().anyMatch(state -> isAwaited(state, timeoutMillis))) {
                long nanos =
                        Math.min(
                                deadline - System.nanoTime(),
                                TimeUnit.MILLISECONDS.toNanos(LinkProbes.SLOW_MILLIS));
                if (!next.copy().completeOnTimeout(false, nanos, TimeUnit.NANOSECONDS).get()) {
                    // A probe may hang, so let the next one begin.
                    var _ = refresh(Long.MAX_VALUE, Long.MAX_VALUE);
                }
                next = change;
            }
        } catch (ExecutionException | TimeoutException e) {
            // The earlier results count until they are too old.
        }
    }

    private boolean isAwaited(LinkProbes.State state, long timeoutMillis) {
        long now = clock.monotonicMillis();
        boolean recent =
                state.result()
                        .filter(last ->
                                now - last.beganAt() + timeoutMillis
                                        <= ServerFacts.STOP_EVIDENCE_MILLIS_MAX)
                        .isPresent();
        return state.runsSince().stream()
                .anyMatch(since -> now - since < (recent ? REFRESH_MILLIS : timeoutMillis));
    }

    /** The results that are recent enough for a prediction. */
    List<ServerFacts.Link> results() {
        long now = clock.monotonicMillis();
        return states.stream()
                .flatMap(state ->
                        state
                                .result()
                                .map(result ->
                                        new ServerFacts.Link(
                                                state.link().from(),
                                                state.link().to(),
                                                state.link().election(),
                                                result.problem(),
                                                now - result.beganAt()))
                                .stream())
                .filter(link -> link.ageMillis() <= ServerFacts.EVIDENCE_MILLIS_MAX)
                .toList();
    }
}
