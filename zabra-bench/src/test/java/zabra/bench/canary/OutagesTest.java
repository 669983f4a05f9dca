package zabra.bench.canary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;

final class OutagesTest implements Host {
    private long nowMillis;
    private long wallOffsetMillis;
    private final List<String> events = new ArrayList<>();
    private final AwakeClock clock = new AwakeClock(this);
    private final Timeline timeline = new Timeline();
    private final Outages outages =
            new Outages(List.of("a", "b", "c"), clock, timeline, this::onEvent);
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
        for (long end = nowMillis + millis; nowMillis < end; ) {
            nowMillis += 10;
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
            c.onAttempt();
            run(10);
            acknowledge(c);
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
        nowMillis += 60_000;
        assertThat(clock.advance()).isEqualTo(60_000_000);
        wallOffsetMillis += 3_600_000;
        assertThat(clock.advance()).isEqualTo(3_600_000_000L);
        wallOffsetMillis -= 7_200_000;
        run(20);
        acknowledge(a);
        assertThat(events).isEmpty();
    }

    @Test
    void thePictureOfAYearHasFewColumnsAndKeepsTheShortestOutage() {
        timeline.mark("a", 0, 1);
        for (long hour = 0; hour < 365 * 24; hour++) {
            timeline.record(hour * 3_600_000_000L, 1_000_000);
        }
        assertThat(timeline.latencies()).hasSizeBetween(360, 720);
        assertThat(timeline.marks("a").stream()).containsExactly(0);
    }

    @Override
    public long nowMicros() {
        return 1_000 * nowMillis;
    }

    @Override
    public long wallMillis() {
        return nowMillis + wallOffsetMillis;
    }

    @Override
    public void schedule(long delayMicros, Runnable task) {
        throw new AssertionError("measuring needs only the clocks");
    }

    @Override
    public ZabraClient connect(String servers, SessionListener listener) {
        throw new AssertionError("measuring needs only the clocks");
    }
}
