package zabra.tools.subtree;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import zabra.json.JsonObject;
import zabra.tools.subtree.Step.Action;

/** Sums up steps for a user. */
public final class Plan implements Step.Visitor {
    /** The plan holds its lines in memory, so it stops adding values after this many lines. */
    private static final int VALUE_LINES_MAX = 10_000;

    private final int examplesMax;
    private final boolean showsValues;
    private final Map<Action, Long> counts = new EnumMap<>(Action.class);
    private final Map<Action, List<Example>> examples = new EnumMap<>(Action.class);
    private final List<String> warnings = new ArrayList<>();
    private final AtomicLong made = new AtomicLong();
    private long raised;
    private int valueLines;

    private record Example(String path, String detail, List<String> values) {}

    /** Lists this many znodes for each action. */
    public Plan(int examplesMax) {
        this(examplesMax, false);
    }

    /** The same, and it can show the data and the ACL of each listed znode. */
    public Plan(int examplesMax, boolean showsValues) {
        this.examplesMax = examplesMax;
        this.showsValues = showsValues;
    }

    @Override
    public void visit(Step step) {
        raised += step.action() == Action.RAISE_SEQUENCE ? step.amount() : 0;
        if (counts.merge(step.action(), 1L, Long::sum) <= examplesMax) {
            examples.computeIfAbsent(step.action(), _ -> new ArrayList<>()).add(example(step));
        }
    }

    private Example example(Step step) {
        List<String> values =
                showsValues && valueLines < VALUE_LINES_MAX ? step.values() : List.of();
        valueLines += values.size();
        return new Example(
                step.path(),
                step.action() == Action.KEEP_SEQUENCE
                        ? " (the next is "
                                + step.amount()
                                + ", and was "
                                + Integer.toUnsignedString(step.wanted().sequence())
                                + ")"
                        : "",
                values);
    }

    void warn(String text) {
        warnings.add(text);
    }

    /** Why the plan may be wrong. */
    public List<String> warnings() {
        return warnings;
    }

    /** The first znodes of an action. */
    public List<String> paths(Action action) {
        return examples.getOrDefault(action, List.of()).stream().map(Example::path).toList();
    }

    public long count(Action action) {
        return counts.getOrDefault(action, 0L);
    }

    /** The sum by which the sequence numbers rise. */
    long raised() {
        return raised;
    }

    /** The number of writes, without those that only raise a sequence number. */
    public long changes() {
        return counts.keySet().stream()
                .filter(action -> action.writes() && action != Action.RAISE_SEQUENCE)
                .mapToLong(this::count)
                .sum();
    }

    /** How many of the {@link #changes} the servers have confirmed. Any thread may ask. */
    public long made() {
        return made.get();
    }

    void onMade(long count) {
        made.addAndGet(count);
    }

    public boolean writes() {
        return counts.keySet().stream().anyMatch(Action::writes);
    }

    /** Whether it overwrites or deletes anything. */
    public boolean discardsValues() {
        return counts.keySet().stream().anyMatch(Action::destroys);
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        counts.forEach((action, count) -> {
            lines.add(
                    action.text()
                            + ": "
                            + count
                            + (action == Action.RAISE_SEQUENCE
                                    ? " (by creating and deleting a child "
                                            + raised
                                            + " times; see --no-sequences)"
                                    : ""));
            for (Example example : examples.get(action)) {
                lines.add("  " + example.path() + example.detail());
                example.values().forEach(line -> lines.add("  " + line));
            }
            if (count > examplesMax) {
                lines.add("  and " + (count - examplesMax) + " more (see --verbose)");
            }
        });
        if (valueLines >= VALUE_LINES_MAX) {
            lines.add(
                    "The plan has no room for more values. zabra diff --values shows all of them.");
        }
        return lines;
    }

    public JsonObject json() {
        JsonObject json = new JsonObject();
        for (Action action : Action.values()) {
            json.put(
                    action.key(),
                    new JsonObject().put("count", count(action)).put("paths", paths(action)));
        }
        return json;
    }
}
