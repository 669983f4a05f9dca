package zabra.tree.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.ErrorCode;

class SessionTrackerTest {
    private static final int TICK = 100;

    private final SessionTracker tracker = new SessionTracker(TICK);
    private final List<Long> expired = new ArrayList<>();
    private long now;

    /** Calls expire often, as a server that runs well does, up to {@code untilMillis}. */
    private void runTo(long untilMillis) {
        while (now < untilMillis) {
            now = Math.min(untilMillis, now + TICK / 2);
            tracker.expire(now, expired::add);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0,200,300",
        "99,200,300",
        "100,200,400",
        "150,200,400",
        "0,250,300",
        "0,30000,30100"
    })
    void expiresAtTheTickAfterItsTimeout(long heard, int timeout, long deadline) {
        now = heard;
        tracker.add(7, timeout, heard);
        runTo(deadline - 1);
        assertThat(expired).isEmpty();
        runTo(deadline);
        assertThat(expired).containsExactly(7L);
    }

    /** Extends the session all the time. */
    private void extendTo(long untilMillis, boolean works) {
        while (now < untilMillis && expired.isEmpty()) {
            tracker.get(7).extend(now);
            tracker.countWork(now + TICK / 2, works ? TICK : 0);
            runTo(now + TICK / 2);
        }
    }

    @Test
    void oneExtensionGivesOneTimeout() {
        tracker.add(7, 1_000, 0);
        runTo(500);
        tracker.get(7).extend(now);
        assertThat(tracker.deadlines()).containsOnlyKeys(1_600L);
        runTo(1_599);
        assertThat(expired).isEmpty();
        runTo(1_600);
        assertThat(expired).containsExactly(7L);
    }

    @Test
    void extensionsEndAfterOneMoreTimeoutOfWork() {
        tracker.add(7, 1_000, 0);
        extendTo(1_600, true);
        extendTo(11_600, false);
        extendTo(20_000, true);
        assertThat(now).isEqualTo(12_100);
    }

    @Test
    void theWaitInWhichAnAllowanceBeginsTakesNothingFromIt() {
        tracker.add(7, 1_000, 0);
        tracker.countWork(0, 700);
        while (now < 3_000) {
            tracker.get(7).extend(now);
            runTo(now + TICK);
        }
        tracker.countWork(now, 700);
        extendTo(20_000, true);
        assertThat(now).isEqualTo(4_000);
    }

    @Test
    void aTouchRefillsTheAllowance() {
        tracker.add(7, 1_000, 0);
        extendTo(2_000, true);
        tracker.get(7).touch(now);
        extendTo(20_000, true);
        assertThat(now).isEqualTo(4_100);
    }

    @Test
    void anExtensionBeforeAStallIsNoticedDoesNotLastForThatStall() {
        tracker.add(7, 1_000, 0);
        runTo(500);
        now += 60_000;
        tracker.get(7).extend(now);
        runTo(now + 2_000);
        assertThat(expired).containsExactly(7L);
    }

    @Test
    void aClosedSessionIsNotReportedAsExtended() {
        SessionTracker.Session session = tracker.add(7, 1_000, 0);
        session.extend(0);
        assertThat(tracker.takeExtended()).containsExactly(7L);
        session.extend(0);
        tracker.remove(7);
        session.extend(0);
        assertThat(tracker.takeExtended()).isEmpty();
    }

    @Test
    void worksBelowZeroToo() {
        now = -1000;
        tracker.add(7, 200, now);
        runTo(-701);
        assertThat(expired).isEmpty();
        runTo(-700);
        assertThat(expired).containsExactly(7L);
    }

    @Test
    void aTouchPutsTheDeadlineOff() {
        SessionTracker.Session session = tracker.add(7, 200, 0);
        for (int i = 1; i <= 20; i++) {
            runTo(i * 200L);
            session.touch(now);
        }
        assertThat(expired).isEmpty();
        runTo(4299);
        assertThat(expired).isEmpty();
        runTo(4300);
        assertThat(expired).containsExactly(7L);
    }

    @Test
    void anOldTouchNeverMovesTheDeadlineBack() {
        SessionTracker.Session session = tracker.add(7, 200, 0);
        session.touch(150);
        session.touch(20);
        runTo(399);
        assertThat(expired).isEmpty();
    }

    @Test
    void handsOutOnceAndMarksAsClosing() {
        SessionTracker.Session session = tracker.add(7, 200, 0);
        runTo(5000);
        assertThat(expired).containsExactly(7L);
        assertThat(session.isClosing()).isTrue();
        assertThat(tracker.get(7)).as("until it is removed").isSameAs(session);
        session.touch(now);
        runTo(9000);
        assertThat(expired).hasSize(1);
        tracker.remove(7);
        assertThat(tracker.get(7)).isNull();
        assertThat(tracker.count()).isZero();
    }

    @Test
    void whatIsClosingOrRemovedIsNotHandedOut() {
        tracker.add(1, 200, 0);
        tracker.add(2, 200, 0);
        tracker.add(3, 200, 0);
        tracker.setClosing(1);
        tracker.remove(2);
        runTo(1000);
        assertThat(expired).containsExactly(3L);
    }

    @Test
    void theReceiverMayRemoveAnySession() {
        for (long id = 1; id <= 5; id++) {
            tracker.add(id, 200, 0);
        }
        tracker.expire(0, expired::add);
        for (now = 100; now <= 300; now += 100) {
            tracker.expire(
                    now,
                    id -> {
                        expired.add(id);
                        for (long each = 1; each <= 5; each++) {
                            tracker.remove(each);
                        }
                    });
        }
        assertThat(expired).hasSize(1);
        assertThat(tracker.count()).isZero();
    }

    @Test
    void attachingNegotiatesTheTimeoutAnew() {
        Object connection = new Object();
        tracker.add(7, 10_000, 0);
        tracker.attach(7, connection, 200, 50);
        assertThat(tracker.get(7).timeoutMillis()).isEqualTo(200);
        runTo(299);
        assertThat(expired).isEmpty();
        runTo(300);
        assertThat(expired).containsExactly(7L);
    }

    @Test
    void attachingAnUnknownSessionIsABug() {
        assertThatThrownBy(() -> tracker.attach(7, new Object(), 200, 0))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void onlyTheConnectionAttachedLastMayWrite() {
        Object first = new Object();
        Object second = new Object();
        assertThat(tracker.check(7, first)).isEqualTo(ErrorCode.SESSIONEXPIRED);
        assertThat(tracker.check(7, null)).as("the server's own").isEqualTo(ErrorCode.OK);

        tracker.add(7, 200, 0);
        assertThat(tracker.check(7, first)).as("before any attach").isEqualTo(ErrorCode.OK);
        tracker.attach(7, first, 200, 0);
        assertThat(tracker.check(7, first)).isEqualTo(ErrorCode.OK);
        tracker.attach(7, second, 200, 0);
        assertThat(tracker.check(7, first)).isEqualTo(ErrorCode.SESSIONMOVED);
        assertThat(tracker.check(7, second)).isEqualTo(ErrorCode.OK);

        tracker.disown(7, 300, 0);
        assertThat(tracker.get(7).timeoutMillis()).isEqualTo(300);
        assertThat(tracker.check(7, second)).as("the first that writes").isEqualTo(ErrorCode.OK);
        assertThat(tracker.check(7, first)).isEqualTo(ErrorCode.SESSIONMOVED);

        tracker.setClosing(7);
        assertThat(tracker.check(7, second)).isEqualTo(ErrorCode.SESSIONEXPIRED);
        tracker.remove(7);
        tracker.add(7, 200, 0);
        assertThat(tracker.check(7, first)).as("one that is new").isEqualTo(ErrorCode.OK);
    }

    @Test
    void aStallOfTheServerExpiresNobody() {
        SessionTracker.Session pinging = tracker.add(1, 300, 0);
        tracker.add(2, 300, 0);
        runTo(250);
        now += 60_000;
        tracker.expire(now, expired::add);
        assertThat(expired).as("before anything waiting was read").isEmpty();
        pinging.touch(now);
        runTo(60_250 + 149);
        assertThat(expired).as("150 ms were left").isEmpty();
        runTo(60_250 + 250);
        assertThat(expired).as("the silent one").containsExactly(2L);
        runTo(60_250 + 300);
        assertThat(expired).hasSize(1);
        runTo(60_250 + 500);
        assertThat(expired).containsExactly(2L, 1L);
    }

    @Test
    void aCallALittleLateMovesTimeOnByOneTickOnly() {
        tracker.add(1, 200, 0);
        tracker.expire(0, expired::add);
        tracker.expire(150, expired::add);
        tracker.expire(340, expired::add);
        assertThat(expired).as("heard by us for 200 ms").isEmpty();
        tracker.expire(439, expired::add);
        assertThat(expired).isEmpty();
        tracker.expire(440, expired::add);
        assertThat(expired).containsExactly(1L);
    }

    @Test
    void aServerThatIsAlwaysLateStillExpiresTheSilent() {
        tracker.add(1, 200, 0);
        tracker.expire(0, expired::add);
        for (now = 1000; now <= 3000; now += 1000) {
            tracker.expire(now, expired::add);
        }
        assertThat(expired).as("0, 100, 200 ms of own time").isEmpty();
        tracker.expire(now, expired::add);
        assertThat(expired).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(longs = {50, 150, 201, 500, 3_000, 60_000})
    void aTouchBeforeAStallIsNoticedGivesOnlyOneTimeout(long stallMillis) {
        SessionTracker.Session session = tracker.add(1, 3_000, 0);
        runTo(100);
        now += stallMillis;
        long touched = now;
        session.touch(touched);
        tracker.expire(now, expired::add);
        runTo(touched + 3_000);
        assertThat(expired).isEmpty();
        runTo(touched + 3_000 + 3 * TICK);
        assertThat(expired).containsExactly(1L);
    }

    /** A turn of the replica reads its time once, and may make the server the leader much later. */
    @ParameterizedTest
    @ValueSource(longs = {1, 150, 500, 60_000})
    void aTimeFromBeforeTheRestartDelaysNoExpiry(long turnMillis) {
        tracker.add(1, 3_000, 0);
        now = turnMillis;
        tracker.restart(now);
        tracker.expire(0, expired::add);
        runTo(turnMillis + 3_000);
        assertThat(expired).isEmpty();
        runTo(turnMillis + 3_000 + TICK);
        assertThat(expired).containsExactly(1L);
    }

    @Test
    void restartingGivesEveryoneAFullTimeoutAndUndoesClosing() {
        tracker.add(1, 300, 0);
        tracker.add(2, 500, 0);
        tracker.add(3, 30_000, 0);
        tracker.setClosing(2);
        runTo(400);
        assertThat(expired).containsExactly(1L);
        now = 7000;
        tracker.restart(now);
        assertThat(tracker.get(1).isClosing()).isFalse();
        runTo(7399);
        assertThat(expired).containsExactly(1L);
        runTo(7400);
        assertThat(expired).containsExactly(1L, 1L);
        runTo(7600);
        assertThat(expired).containsExactly(1L, 1L, 2L);
    }

    @Test
    void deadlinesTellWhoExpiresWhen() {
        tracker.add(5, 200, 0);
        tracker.add(4, 250, 0);
        tracker.add(6, 1000, 0).touch(30);
        tracker.add(9, 1000, 0);
        tracker.setClosing(9);
        assertThat(tracker.deadlines()).containsOnlyKeys(300L, 1100L);
        assertThat(tracker.deadlines().get(300L)).containsExactly(4, 5);
        assertThat(tracker.deadlines().get(1100L)).containsExactly(6);
    }

    @Test
    void tenThousandSessionsLiveAndEndTogether() {
        for (long id = 0; id < 10_000; id++) {
            tracker.add(id, 10_000, 0);
        }
        runTo(9_900);
        for (long id = 0; id < 10_000; id++) {
            tracker.get(id).touch(now);
        }
        runTo(19_900);
        assertThat(expired).isEmpty();
        runTo(20_000);
        assertThat(expired).hasSize(10_000);
    }

    /** Against the formula, with timeouts beyond the buckets, and a clock that never stalls. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void expiresExactlyWhenTheFormulaSays(long seed) {
        Random random = new Random(seed);
        Map<Long, long[]> model = new HashMap<>(); // id to heard, timeout
        List<Long> due = new ArrayList<>();
        long nextId = 0;
        for (int step = 0; step < 5_000; step++) {
            now += random.nextInt(TICK);
            tracker.expire(now, expired::add);
            due.clear();
            for (var entry : model.entrySet()) {
                long[] s = entry.getValue();
                if (now >= (s[0] + s[1]) / TICK * TICK + TICK) {
                    due.add(entry.getKey());
                }
            }
            assertThat(expired).containsExactlyInAnyOrderElementsOf(due);
            expired.forEach(model::remove);
            expired.forEach(tracker::remove);
            expired.clear();
            int timeout = 1 + random.nextInt(random.nextInt(10) == 0 ? 60_000 : 2_000);
            switch (random.nextInt(4)) {
                case 0 -> {
                    model.put(nextId, new long[] {now, timeout});
                    tracker.add(nextId++, timeout, now);
                }
                case 1 -> {
                    long id = random.nextLong(nextId + 1);
                    if (model.containsKey(id)) {
                        model.put(id, new long[] {now, timeout});
                        tracker.attach(id, this, timeout, now);
                    }
                }
                default -> {
                    long id = random.nextLong(nextId + 1);
                    if (model.containsKey(id)) {
                        model.get(id)[0] = now;
                        tracker.get(id).touch(now);
                    }
                }
            }
        }
        assertThat(tracker.count()).isEqualTo(model.size());
    }

    @Test
    void reportsEveryTouchAfterAStall() {
        SessionTracker stalled = new SessionTracker(100);
        SessionTracker.Session session = stalled.add(1, 1_000, 0);
        session.touch(60_000);
        stalled.expire(60_000, _ -> {});
        assertThat(session.takeTouch()).isTrue();
        assertThat(session.takeTouch()).isFalse();
        session.touch(60_100);
        assertThat(session.takeTouch()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"300, 1400", "1000, 1100"})
    void countsFromTheLastReportOfAServerThatFellSilent(long lastReport, long expiry) {
        SessionTracker leader = new SessionTracker(100);
        SessionReporter learner = new SessionReporter();
        SessionTracker.Session session = leader.add(1, 1_000, 0);
        session.reportedBy(learner);
        long now = 0;
        while (!session.isClosing()) {
            now += 100;
            learner.reported(Math.min(now, lastReport), Math.min(now, lastReport));
            leader.expire(now, _ -> {});
        }
        assertThat(now).isEqualTo(expiry);
    }

    @Test
    void aLateReportOfAnOldConnectionDoesNotHideTheServerOfTheNewOne() {
        SessionTracker leader = new SessionTracker(100);
        SessionReporter old = new SessionReporter();
        SessionReporter older = new SessionReporter();
        SessionReporter present = new SessionReporter();
        SessionTracker.Session session = leader.add(1, 1_000, 0);
        for (SessionReporter server : List.of(present, old, older)) {
            server.reported(0, 0);
            session.reportedBy(server);
        }
        long now = 0;
        while (!session.isClosing()) {
            now += 100;
            old.reported(now, now);
            older.reported(now, now);
            present.reported(Math.min(now, 300), Math.min(now, 300));
            leader.expire(now, _ -> {});
        }
        assertThat(now).isGreaterThan(300 + 1_000);
    }

    @Test
    void addingAKnownSessionOrAReportRenewsIt() {
        tracker.add(1, 300, 0);
        tracker.add(2, 300, 0);
        runTo(200);
        tracker.add(1, 300, now);
        SessionReporter learner = new SessionReporter();
        learner.reported(now, now);
        tracker.get(2).reportedBy(learner);
        List<Boolean> heard = new ArrayList<>();
        tracker.forEach(session -> heard.add(session.isHeardSince(200)));
        assertThat(heard).containsExactly(true, true);
        assertThat(tracker.deadlines()).containsOnlyKeys(600L);
    }

    @Test
    void deadlinesIncludeAStall() {
        tracker.add(1, 300, 0);
        tracker.expire(10_000, expired::add);
        assertThat(tracker.deadlines()).containsOnlyKeys(10_400L);
    }

    @Test
    void aTickMustHaveALength() {
        assertThatIllegalArgumentException().isThrownBy(() -> new SessionTracker(0));
    }

    @Test
    void takesOnlyTheTouchedSessionsThatStillLive() {
        SessionTracker sessions = new SessionTracker(2_000);
        SessionTracker.Session active = sessions.add(1, 30_000, 0);
        SessionTracker.Session closed = sessions.add(2, 30_000, 0);
        sessions.add(3, 30_000, 0);
        assertThat(sessions.takeTouched()).containsExactly(1, 2, 3);
        sessions.remove(2);
        closed.touch(5);
        active.touch(5);
        active.touch(6);
        assertThat(sessions.takeTouched()).containsExactly(1);
        assertThat(sessions.takeTouched()).isEmpty();
    }

    @Test
    void aSessionThatIsHeardBeforeAStallIsNoticedDoesNotOutliveItsClientByTheStall() {
        SessionTracker stalled = new SessionTracker(100);
        SessionTracker.Session old = stalled.add(1, 1000, 0);
        long woken = 3_600_000;
        old.touch(woken);
        stalled.add(2, 1000, woken);

        List<Long> silences = new ArrayList<>();
        for (long now = woken; now < woken + 60_000; now += 100) {
            long silence = now - woken;
            stalled.expire(now, _ -> silences.add(silence));
        }

        assertThat(silences).hasSize(2).allMatch(silence -> silence > 1000 && silence <= 2600);
    }
}
