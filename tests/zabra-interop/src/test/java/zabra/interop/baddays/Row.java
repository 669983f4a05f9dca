package zabra.interop.baddays;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The runs of one cell with one build of Zabra. The last run decides.
 *
 * @param build a commit, or another name for the build
 */
record Row(String cell, String build, String date, List<Attempt> attempts) {
    Attempt last() {
        return attempts.getLast();
    }

    /** Whether the last run took place, and each of its losses has an explanation. */
    boolean passes(List<Explanation> explanations) {
        return last().ran()
                && last().losses().stream()
                        .allMatch(loss ->
                                explanations.stream().anyMatch(each -> each.covers(cell, loss)));
    }

    /** Whether the cell needs no further run: it passes, or ZooKeeper did better twice. */
    boolean decided(List<Explanation> explanations) {
        return passes(explanations) || attempts.stream().filter(Attempt::ran).count() >= 2;
    }

    String verdict(List<Explanation> explanations) {
        if (!last().ran()) {
            return "**not run**";
        }
        List<String> losses = last().losses();
        if (losses.isEmpty()) {
            return "no worse";
        }
        if (!passes(explanations)) {
            return "**worse**: " + String.join(", ", losses);
        }
        return explanations.stream()
                .filter(each -> losses.stream().anyMatch(loss -> each.covers(cell, loss)))
                .map(Explanation::reason)
                .collect(Collectors.joining(" ", "worse: " + String.join(", ", losses) + ". ", ""));
    }
}
