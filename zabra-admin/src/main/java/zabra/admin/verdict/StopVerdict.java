package zabra.admin.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import zabra.admin.findings.Finding;
import zabra.admin.findings.StopRule;

/**
 * Whether a server may stop.
 *
 * @param findings those that stand against the stop. A yes has a finding only if the stop
 *     interrupts the service at any moment
 */
public record StopVerdict(List<Finding> findings) {

    /** From the best to the worst. */
    public enum Answer {
        YES,
        UNKNOWN,
        NO;

        /** As in JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The answer if this finding concerns the stop. */
        public static Answer of(Finding found) {
            return switch (found.stop()) {
                case NONE, OUTAGE, DISCOUNTS -> YES;
                case UNKNOWN, DOUBTS -> UNKNOWN;
                case ENDANGERS, OVERLOADS, WAIT, FORBIDS, DISQUALIFIES, BLOCKS -> NO;
            };
        }
    }

    public Answer answer() {
        return findings.stream().map(Answer::of).max(Comparator.naturalOrder()).orElse(Answer.YES);
    }

    public boolean isYes() {
        return answer() == Answer.YES;
    }

    public Optional<Finding> first(StopRule rule) {
        return findings.stream().filter(found -> found.stop() == rule).findFirst();
    }
}
