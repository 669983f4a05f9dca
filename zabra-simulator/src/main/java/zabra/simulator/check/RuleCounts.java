package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts how often each rule was checked, and how often an exemption excused it. A rule counts each
 * occasion on which it could fail, whether or not the servers behave. One thread uses an instance.
 */
public final class RuleCounts {
    /** The occasions of one rule. */
    public record Count(long checked, long excused) {}

    private static final class Counter {
        long checked;
        long excused;
    }

    private final Map<String, Counter> counters = new LinkedHashMap<>();

    public void checked(String rule) {
        counter(rule).checked++;
    }

    public void excused(String rule) {
        counter(rule).excused++;
    }

    /** Counts one occasion, and returns whether the caller must check the rule. */
    public boolean checkUnless(boolean isExcused, String rule) {
        if (isExcused) {
            excused(rule);
        } else {
            checked(rule);
        }
        return !isExcused;
    }

    /** Adds the counts of another run. */
    public void add(RuleCounts other) {
        other.counters.forEach((rule, more) -> {
            counter(rule).checked += more.checked;
            counter(rule).excused += more.excused;
        });
    }

    /** A rule that had no occasion is absent. */
    public SortedMap<String, Count> byRule() {
        SortedMap<String, Count> counts = new TreeMap<>();
        counters.forEach((rule, each) -> counts.put(rule, new Count(each.checked, each.excused)));
        return counts;
    }

    /** The rules that were excused more often than checked. */
    public List<String> mostlyExcused() {
        return byRule().entrySet().stream()
                .filter(each -> each.getValue().excused() > each.getValue().checked())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A table with one line for each rule. */
    public String table() {
        StringBuilder table = new StringBuilder("%12s %10s  rule".formatted("checked", "excused"));
        byRule().forEach((rule, count) ->
                table.append("\n%12s %10s  %s".formatted(count.checked(), count.excused(), rule)));
        return table.toString();
    }

    private Counter counter(String rule) {
        return counters.computeIfAbsent(rule, _ -> new Counter());
    }
}
