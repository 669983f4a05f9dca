package zabra.interop.baddays;

import java.util.ArrayList;
import java.util.List;

/** The outcomes of both products in one run of a cell. */
record Attempt(Outcome zookeeper, Outcome zabra) {
    boolean ran() {
        return zookeeper.ran() && zabra.ran();
    }

    /**
     * Where Zabra did worse: {@code recovery}, {@code refused sessions}, or words such as {@code
     * affected reads} and {@code other latches}. A {@link Course} adds its own.
     */
    List<String> losses() {
        List<String> losses = new ArrayList<>();
        if (!zabra.recovered()) {
            losses.add("recovery");
        }
        if (zabra.refusedSessions() > zookeeper.refusedSessions()) {
            losses.add("refused sessions");
        }
        for (boolean harmed : List.of(true, false)) {
            for (Measure measure : Measure.values()) {
                if (measure.isWorse(measure.of(zabra, harmed), measure.of(zookeeper, harmed))) {
                    losses.add((harmed ? "affected " : "other ") + Cell.word(measure));
                }
            }
        }
        if (zabra.course() != null) {
            losses.addAll(zabra.course().lossesAgainst(zookeeper.course()));
        }
        return losses;
    }
}
