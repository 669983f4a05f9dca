package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import zabra.tree.session.SessionTracker;

/**
 * A lane touches an extended session while the replica finds that the session is due. At its new
 * deadline, the session must still get a full allowance.
 */
final class AllowanceRace implements Race {
    private static final int TICK = 100;
    private static final int TIMEOUT = 1_000;
    private static final long DEADLINE = TIMEOUT + TICK;

    private final SessionTracker tracker = new SessionTracker(TICK);
    private final SessionTracker.Session session = tracker.add(1, TIMEOUT, 0);
    private long now;
    private boolean expired;

    AllowanceRace() {
        extendUntil(DEADLINE - TICK / 2);
    }

    private void extendUntil(long endMillis) {
        while (now < endMillis) {
            session.extend(now);
            now += TICK / 2;
            tracker.countWork(now, TICK);
            tracker.expire(now, _ -> expired = true);
        }
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(session.getClass());
    }

    @Override
    public List<Runnable> threads() {
        return List.of(() -> extendUntil(DEADLINE), () -> session.touch(DEADLINE));
    }

    @Override
    public void check() {
        extendUntil(DEADLINE + 2 * TIMEOUT);
        assertThat(expired).as("the session has expired early").isFalse();
    }
}
