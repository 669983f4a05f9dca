package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import zabra.tree.session.SessionTracker;

/**
 * Two lanes hear a session while the replica collects the active ones. The later time stays, and
 * this report or the next one has the session.
 */
final class HeardRace implements Race {
    private final SessionTracker tracker = new SessionTracker(2_000);
    private final SessionTracker.Session session = tracker.add(1, 30_000, 0);
    private boolean reported;

    HeardRace() {
        session.takeTouch();
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(session.getClass(), Race.load("zabra.tree.session.TouchedSessions"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(
                () -> session.touch(10),
                () -> session.touch(20),
                () -> reported = tracker.takeTouched().length > 0);
    }

    @Override
    public void check() {
        assertThat(session.isHeardSince(20)).as("the later time stays").isTrue();
        assertThat(reported || tracker.takeTouched().length > 0).as("it is reported").isTrue();
    }
}
