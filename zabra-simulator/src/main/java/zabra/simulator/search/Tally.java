package zabra.simulator.search;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import zabra.peer.ensemble.RareBranch;

/** What some schedules have shown. */
public final class Tally {
    private final Map<RareBranch, Long> branches = new EnumMap<>(RareBranch.class);

    /** For each rule, the first schedule that breaks it. */
    private final Map<String, Schedule> first = new LinkedHashMap<>();

    private long schedules;
    private long broken;

    void add(Schedule schedule, Replay.Result result) {
        schedules++;
        result.branches().forEach(branch -> branches.merge(branch, 1L, Long::sum));
        if (result.violation() != null) {
            broken++;
            first.putIfAbsent(result.violation().rule(), schedule);
        }
    }

    void add(Tally other) {
        schedules += other.schedules;
        broken += other.broken;
        other.branches.forEach((branch, count) -> branches.merge(branch, count, Long::sum));
        other.first.forEach(first::putIfAbsent);
    }

    Map<String, Schedule> firstBroken() {
        return first;
    }

    public long schedules() {
        return schedules;
    }

    /** The number of schedules that break a rule. */
    public long broken() {
        return broken;
    }

    /** The number of schedules that reach each rare branch. */
    public Map<RareBranch, Long> branches() {
        return branches;
    }
}
