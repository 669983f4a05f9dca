package zabra.tools.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class JobPeriodTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private JobPeriod stored;
    private long runMillis;

    /** Returns whether the call runs the job. */
    private boolean call(long came, long gotLock, boolean succeeds) {
        JobPeriod next =
                stored == null ? JobPeriod.first(came, gotLock) : stored.after(came, gotLock, HOUR);
        stored =
                JobPeriod.parse((succeeds ? next.done(runMillis, HOUR) : next).bytes())
                        .orElseThrow();
        return !next.isDone();
    }

    private boolean call(long time) {
        return call(time, time, true);
    }

    private long runs(LongStream times) {
        return times.sorted().filter(this::call).count();
    }

    @Test
    void aCronWithJitterRunsOnceInEachPeriodAtAnyMinute() {
        Random random = new Random(1);
        for (int minute = 0; minute < 60; minute++) {
            stored = null;
            for (int hour = 0; hour < 100; hour++) {
                long due = hour * HOUR + minute * MINUTE;
                LongStream machines = random.longs(1 + minute % 3, due, due + 15 * MINUTE);
                assertThat(runs(machines)).as("%d:%d", hour, minute).isOne();
            }
        }
    }

    @Test
    void aFirstRunByHandAtAnyTimeLeavesNoBorderInTheJitter() {
        Random random = new Random(2);
        for (long byHand = 0; byHand < HOUR; byHand += 10_000) {
            stored = null;
            call(byHand);
            assertThat(runs(random.longs(3, HOUR, HOUR + MINUTE))).isLessThanOrEqualTo(1);
            for (long due = 2 * HOUR; due < 10 * HOUR; due += HOUR) {
                assertThat(runs(random.longs(3, due, due + MINUTE))).as("%d", byHand).isOne();
            }
        }
    }

    @Test
    void aCronThatFiresEachMinuteRunsOnceAnHourWithoutDrift() {
        call(0);
        for (long hour = 0; hour < 100; hour++) {
            LongStream minutes = LongStream.range(hour * 60, hour * 60 + 60);
            assertThat(runs(minutes.map(minute -> minute * MINUTE + 1))).isOne();
        }
    }

    @Test
    void aLongJobThatTurnsCallsAwayRunsOnceAnHour() {
        int runs = 0;
        for (long minute = 0; minute < 100 * 60 - 15; minute++) {
            runMillis = 50 * MINUTE;
            if (stored != null && stored.after(minute * MINUTE, minute * MINUTE, HOUR).isDone()) {
                runMillis = 0;
            }
            if (call(minute * MINUTE)) {
                runs++;
                minute += 50;
            }
        }
        assertThat(runs).isEqualTo(100);
    }

    @Test
    void aLateSuccessAfterAFailureDoesNotReplaceTheNextRun() {
        assertThat(call(0, 0, false)).isTrue();
        assertThat(call(5, 55 * MINUTE, false)).as("a waiter").isTrue();
        assertThat(call(40 * MINUTE, 56 * MINUTE, true)).as("a call by hand").isTrue();
        assertThat(call(HOUR)).isTrue();
    }

    @Test
    void aCallThatHasWaitedForALongJobBelongsToItsOwnPeriod() {
        call(0);
        assertThat(call(5, 70 * MINUTE, true)).isFalse();
        assertThat(call(HOUR, 70 * MINUTE, true)).isTrue();
    }

    @Test
    void oneRunServesAllCallsThatHaveWaitedForAHungJob() {
        call(0, 0, false);
        long freed = 5 * HOUR + 30 * MINUTE;
        assertThat(LongStream.rangeClosed(1, 5).filter(hour -> call(hour * HOUR, freed, true)))
                .containsExactly(1L);
        assertThat(call(6 * HOUR)).isTrue();
    }

    @Test
    void aClockThatGoesBackRepeatsTheJobOnlyAfterMoreThanAPeriod() {
        call(1_000 * HOUR);
        assertThat(call(1_000 * HOUR - MINUTE)).isFalse();
        assertThat(call(HOUR)).isTrue();
        assertThat(call(HOUR + 5)).isFalse();
    }
}
