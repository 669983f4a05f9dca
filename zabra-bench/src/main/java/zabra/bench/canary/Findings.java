package zabra.bench.canary;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps the first proof for each guarantee, and the first notice for each gap. It reports a
 * repeated finding less and less often.
 */
final class Findings {
    private static final long QUIET_MICROS_MIN = 5_000_000;
    private static final long QUIET_MICROS_MAX = 3_600_000_000L;

    private record Quiet(long untilMicros, long lengthMicros) {}

    private final AwakeClock clock;
    private final Verdict verdict;
    private final Runnable save;
    private final Consumer<Event> events;
    private final Map<Guarantee, Long> broken = new EnumMap<>(Guarantee.class);
    private final Map<Guarantee, Event.Broken> proofs = new EnumMap<>(Guarantee.class);
    private final Map<Gap, Event.Notice> gaps = new EnumMap<>(Gap.class);

    /** By guarantee or by message. A message contains nothing that changes during a run. */
    private final Map<Object, Quiet> quiet = new HashMap<>();

    private long notices;

    /**
     * @param save runs before the report of a finding that changes the result
     */
    Findings(
            History.Found past,
            AwakeClock clock,
            Verdict verdict,
            Runnable save,
            Consumer<Event> events) {
        this.clock = clock;
        this.verdict = verdict;
        this.save = save;
        this.events = events;
        for (Summary.Checked each : past.guarantees()) {
            verdict.count(each.guarantee(), each.checks());
            broken.put(each.guarantee(), each.broken());
        }
        past.proofs().forEach(proof -> proofs.put(proof.guarantee(), proof));
        past.gaps().forEach(notice -> gaps.putIfAbsent(notice.gap(), notice));
        notices = past.notices();
    }

    void report(Event finding) {
        Object key = "";
        boolean isFirst = false;
        if (finding instanceof Event.Broken proof) {
            key = proof.guarantee();
            broken.merge(proof.guarantee(), 1L, Long::sum);
            isFirst = proofs.putIfAbsent(proof.guarantee(), proof) == null;
        } else if (finding instanceof Event.Notice notice) {
            key = notice.message();
            notices++;
            isFirst = gaps.putIfAbsent(notice.gap(), notice) == null;
        }
        if (isFirst) {
            save.run();
        }
        Quiet before = quiet.getOrDefault(key, new Quiet(0, QUIET_MICROS_MIN / 2));
        if (clock.elapsedMicros() >= before.untilMicros()) {
            long length = Math.min(2 * before.lengthMicros(), QUIET_MICROS_MAX);
            quiet.put(key, new Quiet(clock.elapsedMicros() + length, length));
            events.accept(finding);
        }
    }

    History.Found stored(boolean seeksPredecessor) {
        return new History.Found(
                Stream.of(Guarantee.values())
                        .map(each ->
                                new Summary.Checked(
                                        each, verdict.checks(each), broken.getOrDefault(each, 0L)))
                        .toList(),
                List.copyOf(proofs.values()),
                List.copyOf(gaps.values()),
                notices,
                seeksPredecessor);
    }
}
