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
    private final int examplesMax;
    private final Map<Action, Long> counts = new EnumMap<>(Action.class);
    private final Map<Action, List<Example>> examples = new EnumMap<>(Action.class);
    private final List<String> warnings = new ArrayList<>();
    private final AtomicLong made = new AtomicLong();
    private long raised;

    private record Example(String path, String detail) {}

    /** Lists this many znodes for each action. */
    public Plan(int examplesMax) {
        this.examplesMax = examplesMax;
    }

    @Override
    public void visit(Step step) {
        raised += step.action() == Action.RAISE_SEQUENCE ? step.amount() : 0;
        if (counts.merge(step.action(), 1L, Long::sum) <= examplesMax) {
            examples.computeIfAbsent(step.action(), _ -> new ArrayList<>()).add(example(step));
        }
    }

    private static Example example(Step step) {
        return new Example(
                step.path(),
                step.action() == Action.KEEP_SEQUENCE
                        ? " (the next is "
                                + step.amount()
                                + ", and was "
                                + Integer.toUnsignedString(step.wanted().sequence())
                                + ")"
                        : "");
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
            examples.get(action)
                    .forEach(example -> lines.add("  " + example.path() + example.detail()));
            if (count > examplesMax) {
                lines.add("  and " + (count - examplesMax) + " more (see --verbose)");
            }
        });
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
