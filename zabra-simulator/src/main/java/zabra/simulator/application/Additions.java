package zabra.simulator.application;

import java.util.Set;
import java.util.TreeSet;
import zabra.client.ClientException;
import zabra.protocol.JuteReader;
import zabra.protocol.Slice;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;

/** Checks that each addition of 1 counts once, and an uncertain one at most once. */
final class Additions {
    private static final String RULE = "an addition counts once";

    private final RuleCounts counts;

    private final Set<Long> sums = new TreeSet<>();
    private long possible;

    Additions(RuleCounts counts) {
        this.counts = counts;
    }

    void onStarted() {
        possible++;
    }

    void onResult(Long sum, Throwable failure) {
        counts.checked(RULE);
        if (failure instanceof ClientException refusal && !refusal.isUncertain()) {
            possible--;
        } else if (failure == null && !sums.add(sum)) {
            throw new Violation(RULE, "two additions returned " + sum);
        }
    }

    void check(Slice stored) {
        long value = stored == null ? 0 : new JuteReader(stored).readLong();
        if (value < sums.size() || value > possible) {
            throw new Violation(
                    RULE, value + " is not between " + sums.size() + " and " + possible);
        }
    }
}
