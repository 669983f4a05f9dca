package zabra.bench.canary;

import java.util.List;
import org.HdrHistogram.Histogram;
import zabra.bench.canary.Probe.Action;
import zabra.bench.load.LatencySummary;

/** Counts the requests, and their latencies. */
final class Tally {
    private final AwakeClock clock;
    private final Timeline timeline;
    private final Periods periods;
    private final Histogram writes;
    private final Histogram reads;
    private long requests;
    private long unanswered;

    Tally(History.Traffic past, AwakeClock clock, Timeline timeline, Periods periods) {
        this.clock = clock;
        this.timeline = timeline;
        this.periods = periods;
        requests = past.requests();
        unanswered = past.unanswered();
        writes = Latencies.decode(past.writes());
        reads = Latencies.decode(past.reads());
    }

    void count(List<Answer> answers) {
        requests += answers.size();
        unanswered += answers.stream().filter(Answer::isUnanswered).count();
    }

    /** Only the first request of a round waits for no other one. */
    void measure(Answer first, long micros) {
        if (first.succeeded(Action.SET)) {
            writes.recordValue(1_000 * micros);
            periods.present().writes.recordValue(1_000 * micros);
            timeline.record(clock.elapsedMicros(), micros);
        } else if (first.succeeded(Action.GET)) {
            reads.recordValue(1_000 * micros);
        }
    }

    Summary.Requests summary() {
        return new Summary.Requests(requests, unanswered, latency(writes), latency(reads));
    }

    History.Traffic stored() {
        return new History.Traffic(
                requests, unanswered, Latencies.encode(writes), Latencies.encode(reads));
    }

    private static Summary.Latency latency(Histogram nanos) {
        return new Summary.Latency(
                LatencySummary.of(nanos),
                Summary.Latency.BOUNDS_MILLIS.stream()
                        .map(millis -> nanos.getCountBetweenValues(0, 1_000_000 * millis))
                        .toList());
    }
}
