package zabra.bench.canary;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import zabra.bench.canary.Probe.Action;
import zabra.bench.load.LatencySummary;

/** Counts requests, latencies and findings. It reports a repeated finding less and less often. */
final class Tally {
    private static final long QUIET_MICROS_MIN = 5_000_000;
    private static final long QUIET_MICROS_MAX = 3_600_000_000L;

    private record Quiet(long untilMicros, long lengthMicros) {}

    private final AwakeClock clock;
    private final Timeline timeline;
    private final Consumer<Event> events;
    private final long startMillis;
    private final Histogram writes = new Histogram(2);
    private final Histogram reads = new Histogram(2);
    private final Map<Guarantee, Long> broken = new EnumMap<>(Guarantee.class);

    /** By guarantee or by message. A message contains nothing that changes during a run. */
    private final Map<Object, Quiet> quiet = new HashMap<>();

    private long requests;
    private long unanswered;
    private long refusals;
    private long notices;

    Tally(AwakeClock clock, Timeline timeline, Consumer<Event> events) {
        this.clock = clock;
        this.timeline = timeline;
        this.events = events;
        startMillis = clock.wallMillis();
    }

    void count(List<Answer> answers) {
        requests += answers.size();
        unanswered += answers.stream().filter(Answer::isUnanswered).count();
    }

    /** Only the first request of a round waits for no other one. */
    void measure(Answer first, long micros) {
        if (first.succeeded(Action.SET)) {
            writes.recordValue(1_000 * micros);
            timeline.record(clock.elapsedMicros(), 1_000 * micros);
        } else if (first.succeeded(Action.GET)) {
            reads.recordValue(1_000 * micros);
        }
    }

    void refusal(String message) {
        refusals++;
        report(new Event.Notice(clock.wallMillis(), message));
    }

    void report(Event finding) {
        Object key = "";
        if (finding instanceof Event.Broken accusation) {
            key = accusation.guarantee();
            broken.merge(accusation.guarantee(), 1L, Long::sum);
            timeline.mark(Timeline.BROKEN, clock.elapsedMicros(), clock.elapsedMicros());
        } else if (finding instanceof Event.Notice notice) {
            key = notice.message();
            notices++;
        }
        Quiet before = quiet.getOrDefault(key, new Quiet(0, QUIET_MICROS_MIN / 2));
        if (clock.elapsedMicros() >= before.untilMicros()) {
            long length = Math.min(2 * before.lengthMicros(), QUIET_MICROS_MAX);
            quiet.put(key, new Quiet(clock.elapsedMicros() + length, length));
            events.accept(finding);
        }
    }

    Summary summary(Verdict verdict, Outages outages, Checker checker) {
        return new Summary(
                startMillis,
                clock.elapsedMicros() / 1_000,
                clock.pausedMicros() / 1_000,
                new Summary.Requests(requests, unanswered, latency(writes), latency(reads)),
                new Summary.Disturbances(notices, refusals, checker.missesZnode()),
                Stream.of(Guarantee.values())
                        .map(each ->
                                new Summary.Checked(
                                        each, verdict.checks(each), broken.getOrDefault(each, 0L)))
                        .toList(),
                outages.ensemble.summary(),
                outages.application.summary(),
                outages.servers.stream().map(Outages.Place::summary).toList(),
                checker.lastWrites());
    }

    private static Summary.Latency latency(Histogram nanos) {
        return new Summary.Latency(
                LatencySummary.of(nanos),
                Summary.Latency.BOUNDS_MILLIS.stream()
                        .map(millis -> nanos.getCountBetweenValues(0, 1_000_000 * millis))
                        .toList());
    }
}
