package zabra.bench.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutagesTest {
    private static final List<String> SERVERS = List.of("a", "b", "c");
    private static final History NONE = History.empty(false);

    private final StillHost host = new StillHost();
    private final List<String> events = new ArrayList<>();
    private final AwakeClock clock = new AwakeClock(host, NONE.span());
    private final Timeline timeline = new Timeline(NONE.timeline());
    private final Periods periods = new Periods(NONE.products(), SERVERS, clock, _ -> {});
    private boolean missesVoters;
    private final Outages outages =
            new Outages(
                    List.of(),
                    SERVERS,
                    clock,
                    timeline,
                    periods,
                    () -> missesVoters,
                    this::onEvent);
    private final Outages.Place a = outages.servers.get(0);
    private final Outages.Place b = outages.servers.get(1);
    private final Outages.Place c = outages.servers.get(2);

    private void onEvent(Event event) {
        if (event instanceof Event.Outage outage) {
            events.add(
                    (outage.place() + " " + outage.durationMillis() + " " + outage.reason())
                            .strip());
        }
    }

    private void run(long millis) {
        for (long end = host.nowMillis + millis; host.nowMillis < end; ) {
            host.nowMillis += 10;
            clock.advance();
            outages.onTick();
        }
    }

    private void acknowledge(Outages.Place place) {
        outages.onServed(place, 1, 0, 0);
    }

    @Test
    void serversThatWaitWhileAnotherWritesAreNoOutageOfTheEnsemble() {
        a.onAttempt();
        b.onAttempt();
        for (int i = 0; i < 3; i++) {
            run(1_000);
            long sentMicros = clock.awakeMicros();
            c.onAttempt();
            run(10);
            outages.onServed(c, 1, sentMicros, 1_000_000);
        }
        run(500);
        acknowledge(a);
        assertThat(events).containsExactly("a 3530");
        assertThat(b.summary()).isEqualTo(new Summary.Place("b", 0, 1, 3_530, 3_530, 0, 0, false));
    }

    @Test
    void anOutageOfTheEnsembleBeginsWithTheFirstAttemptAfterTheLastWrite() {
        a.onDisconnected("killed");
        run(1_000);
        acknowledge(b);
        run(100);
        b.onAttempt();
        run(100);
        c.onAttempt();
        run(2_000);
        acknowledge(c);
        assertThat(events).containsExactly("ensemble 2100", "c 2000");
    }

    @Test
    void theWaitForATurnIsNoOutage() {
        a.onDisconnected("moved");
        run(610);
        outages.onServed(a, 1, 600_000, 580_000);
        assertThat(events).containsExactly("a 30 disconnected: moved");
        assertThat(a.summary().outages()).isZero();
    }

    @Test
    void aPauseAndAJumpOfTheClockAreNoOutage() {
        outages.servers.forEach(Outages.Place::onAttempt);
        host.nowMillis += 60_000;
        assertThat(clock.advance()).isEqualTo(60_000_000);
        host.wallOffsetMillis += 3_600_000;
        assertThat(clock.advance()).isEqualTo(3_600_000_000L);
        host.wallOffsetMillis -= 7_200_000;
        run(20);
        acknowledge(a);
        assertThat(events).isEmpty();
    }

    @Test
    void theFirstReplyMayComeFromAServerThatHasWaitedOnlyBriefly() {
        a.onAttempt();
        run(100);
        b.onAttempt();
        c.onAttempt();
        run(180);
        acknowledge(c);
        assertThat(events).containsExactly("ensemble 280");
    }

    @Test
    void someServersDoNotSpeakForTheEnsemble() {
        missesVoters = true;
        outages.servers.forEach(Outages.Place::onAttempt);
        run(2_000);
        assertThat(outages.ensemble.summary().outages()).isZero();
        acknowledge(a);
        assertThat(events).containsExactly("a 2000");
        assertThat(outages.takeBlindTime()).isTrue();
    }

    private void fail(long millis) {
        outages.servers.forEach(Outages.Place::onAttempt);
        run(millis);
        outages.servers.forEach(this::acknowledge);
    }

    @Test
    void eachProductHasItsOwnOutages() {
        periods.onAnswers(List.of("old", "old", ""));
        fail(5_000);
        periods.onAnswers(List.of("new", "", "old"));
        run(1_000);
        periods.onAnswers(List.of("new", "new", "new"));
        fail(500);
        fail(600);
        assertThat(periods.summary(0, 0))
                .extracting("product", "watchedMillis", "ensemble")
                .containsExactly(
                        tuple("old", 5_000L, new Downtime(1, 5_000, 5_000)),
                        tuple("mixed", 1_000L, Downtime.NONE),
                        tuple("new", 1_100L, new Downtime(2, 1_100, 600)));
    }

    @Test
    void theTimeBeforeTheFirstAnswerBelongsToThatProduct() {
        periods.onAnswers(List.of("", "", ""));
        fail(30_000);
        periods.onAnswers(List.of("old", "old", "old"));
        assertThat(periods.summary(0, 0))
                .extracting("product", "ensemble")
                .containsExactly(tuple("old", new Downtime(1, 30_000, 30_000)));
    }

    @Test
    void aProductThatAnswersMuchLaterInheritsNoOutage() {
        fail(30_000);
        run(600_000);
        periods.onAnswers(List.of("new", "new", "new"));
        assertThat(periods.summary(0, 0))
                .extracting("product", "ensemble.outages")
                .containsExactly(tuple("unknown product", 1L), tuple("new", 0L));
    }

    @Test
    void aConnectedServerThatTellsNoProductIsAskedAgainLessAndLessOften() {
        ProductQuestion question = new ProductQuestion(SERVERS, clock);
        question.onConnected();
        List<Long> asked = new ArrayList<>();
        for (; host.nowMillis < 10_000; run(10)) {
            if (question.begin()) {
                asked.add(host.nowMillis);
                // Server c is down, and b answers the fourth question.
                List<String> told = List.of("old", asked.size() < 4 ? "" : "old", "");
                question.onAnswers(told, server -> !server.equals("c"));
            }
        }
        assertThat(asked).containsExactly(0L, 100L, 300L, 700L);
    }

    @Test
    void endlessUpgradesNeedBoundedSpace() {
        for (int i = 0; i < 1_000; i++) {
            periods.onAnswers(Collections.nCopies(3, "release " + i % 20));
            run(10);
        }
        History.Products stored = periods.stored(periods.summary(0, 0));
        assertThat(stored.changes()).hasSize(64);
        assertThat(stored.periods()).hasSize(13);
        assertThat(stored.periods().stream().mapToLong(History.Stored::watchedMillis).sum())
                .isEqualTo(10_000);
    }

    @Test
    void thePictureOfAYearHasFewColumnsAndKeepsTheLengthOfAnOutage() {
        timeline.mark("a", 0, 500_000);
        for (long hour = 0; hour < 365 * 24; hour++) {
            timeline.record(hour * 3_600_000_000L, hour % 2 == 0 ? 1_000 : 4_000);
        }
        History.Columns stored = timeline.stored(_ -> true);
        assertThat(stored.latencies()).hasSizeBetween(360, 720);
        assertThat(stored.latencies().getFirst().typicalMicros()).isBetween(1_900L, 2_100L);
        assertThat(stored.rows().getFirst().millis()).startsWith(500L, 0L);
        assertThat(new Timeline(stored).stored(_ -> true)).isEqualTo(stored);
    }
}
