package zabra.bench.canary;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the checks, and keeps the first thing that is wrong. One fault often breaks several rules,
 * so the checks come in the order of their importance.
 */
final class Verdict {
    private final Map<Guarantee, Long> checks = new EnumMap<>(Guarantee.class);
    private @Nullable Event first;

    /** The last answer of the proof is the one that has shown the fault. */
    void check(Guarantee guarantee, boolean holds, String otherwise, Answer... proof) {
        count(guarantee, 1);
        if (!holds && first == null) {
            first =
                    new Event.Broken(
                            proof[proof.length - 1].origin().time(),
                            guarantee,
                            otherwise,
                            Stream.of(proof).map(Answer::evidence).toList());
        }
    }

    void count(Guarantee guarantee, long more) {
        checks.merge(guarantee, more, Long::sum);
    }

    /** Somebody else has changed the canary's znodes or its state file. */
    void disturbed(Gap gap, Answer sign, String message) {
        if (first == null) {
            first = new Event.Notice(sign.origin().time(), gap, message);
        }
    }

    /** Returns what is wrong, and forgets it. */
    Optional<Event> take() {
        Optional<Event> found = Optional.ofNullable(first);
        first = null;
        return found;
    }

    long checks(Guarantee guarantee) {
        return checks.getOrDefault(guarantee, 0L);
    }
}
