package zabra.simulator.scoreboard;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The scores of many incidents, with both timings. */
public final class Scoreboard {
    private static final String ROW = "%-56s%15s%20s";

    private final List<Score> scores = new ArrayList<>();

    public void add(Score score) {
        scores.add(score);
    }

    /** Empty if no incident has measured that figure. A time may be {@link Score#NEVER}. */
    public OptionalLong figure(Figure figure, Timing timing) {
        return figure.of(scores.stream().filter(each -> each.timing() == timing).toList());
    }

    public String table() {
        List<String> rows = new ArrayList<>();
        rows.add(ROW.formatted("", Timing.FAST_FAILOVER.title(), Timing.ZOOKEEPER.title()));
        for (Figure figure : Figure.values()) {
            if (figure(figure, Timing.FAST_FAILOVER).isPresent()) {
                rows.add(
                        ROW.formatted(
                                figure.title(),
                                cell(figure, Timing.FAST_FAILOVER),
                                cell(figure, Timing.ZOOKEEPER)));
            }
        }
        return String.join("\n", rows);
    }

    private String cell(Figure figure, Timing timing) {
        OptionalLong value = figure(figure, timing);
        return value.isPresent() ? figure.text(value.getAsLong()) : "";
    }
}
