package zabra.client.recipes;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.session.Demand;
import zabra.client.session.Driver;

/**
 * Hands a grant to the application only while somebody waits for it. Otherwise the request leaves
 * the queue. Its future stays open, and the next wait enters the queue again: a caller whose wait
 * has timed out may be polling.
 *
 * <p>Thread-safe. Tasks of the driver never take its monitor.
 */
final class AsyncRequest {
    private static final long CHECK_MILLIS = 500;

    /** How long a request that nobody waits for keeps its place behind others. */
    private static final long KEEP_PLACE_MILLIS = 1_000;

    /**
     * Nothing announces a wait through {@code allOf}, so an abandoned request looks for one this
     * long.
     */
    private static final long LOOK_FOR_WAITS_MILLIS = 60_000;

    private static final long WANTED = -1;

    private final ClientSession session;
    private final Driver driver;
    private final Supplier<Reply<Grant>> enter;
    private final Reply<Grant> result = new Reply<>();
    private final Demand demand;

    /** Null while the request is not in the queue. */
    private @Nullable Reply<Grant> attempt;

    private boolean decided;
    private boolean checking;
    private long unwantedSinceMillis = WANTED;

    /** How long a grant waits for a caller that polls: twice its longest absence so far. */
    private long keepGrantMillis;

    private AsyncRequest(ClientSession session, Supplier<Reply<Grant>> enter) {
        this.session = session;
        this.enter = enter;
        driver = session.driver();
        result.whenComplete((grant, failure) -> onCompleted());
        demand = ClientSession.track(result, this::review);
    }

    static Reply<Grant> start(ClientSession session, Supplier<Reply<Grant>> enter) {
        AsyncRequest request = new AsyncRequest(session, enter);
        request.review();
        return request.result;
    }

    private synchronized void onCompleted() {
        if (!decided) {
            decided = true;
            leave();
        }
    }

    private void review() {
        Reply<Grant> entered;
        Reply<Grant> outcome;
        synchronized (this) {
            entered = decided ? null : update();
            outcome = decided ? attempt : null;
        }
        if (outcome != null) {
            LockQueue.forward(outcome, result);
        } else if (entered != null) {
            entered.whenComplete((grant, failure) -> {
                if (!entered.isCancelled()) {
                    review();
                }
            });
            checkLater();
        }
    }

    /** Returns the attempt if it has started one. */
    private @Nullable Reply<Grant> update() {
        long now = driver.nowMillis();
        long absentMillis = unwantedSinceMillis == WANTED ? 0 : now - unwantedSinceMillis;
        boolean answered = attempt != null && attempt.isDone();
        boolean failed = attempt != null && attempt.isCompletedExceptionally();
        if (!demand.isWanted() && !failed) {
            unwantedSinceMillis = now - absentMillis;
            if (absentMillis >= Math.max(keepGrantMillis, answered ? 0 : KEEP_PLACE_MILLIS)) {
                leave();
            }
            return null;
        }
        unwantedSinceMillis = WANTED;
        keepGrantMillis =
                Math.min(
                        Math.max(keepGrantMillis, 2 * absentMillis),
                        session.machine().timeoutMillis());
        if (attempt == null) {
            attempt = enter.get();
            return attempt;
        }
        decided = answered;
        return null;
    }

    private void leave() {
        Reply<Grant> left = attempt;
        attempt = null;
        if (left != null) {
            LockQueue.discard(left);
        }
    }

    private void checkLater() {
        synchronized (this) {
            if (checking
                    || decided
                    || (attempt == null
                            && driver.nowMillis() - unwantedSinceMillis > LOOK_FOR_WAITS_MILLIS)) {
                return;
            }
            checking = true;
        }
        driver.execute(() -> driver.schedule(CHECK_MILLIS, () -> driver.deliverReply(this::check)));
    }

    private void check() {
        synchronized (this) {
            checking = false;
            if (decided) {
                return;
            }
        }
        review();
        checkLater();
    }
}
