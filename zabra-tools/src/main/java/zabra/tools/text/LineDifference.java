package zabra.tools.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.protocol.Printable;

/**
 * Shows how two texts differ, in a few short lines that cannot control a terminal. A line begins
 * with {@code -} if it is old, with {@code +} if it is new, and with a space if it has not changed.
 */
public final class LineDifference {
    /** The cost of a comparison grows with the square of this number. */
    private static final int COMPARED_MAX = 500;

    private static final int LINES_MAX = 40;

    /** Leaves room for the new lines after many old ones. */
    private static final int BLOCK_MAX = 15;

    private static final int WIDTH_MAX = 160;
    private static final int CONTEXT_LINES = 2;
    private static final int CONTEXT_CHARS = 40;
    private static final String GAP = "...";

    private final List<String> before;
    private final List<String> shown = new ArrayList<>();
    private boolean shortened;

    private LineDifference(List<String> before) {
        this.before = before;
    }

    /** Empty if the texts are equal. The last line says so if a change may be left out. */
    public static List<String> of(List<String> before, List<String> after) {
        LineDifference difference = new LineDifference(before);
        if (!before.equals(after)) {
            difference.compare(after);
        }
        if (difference.shortened) {
            difference.shown.add("(shortened: zabra log and diff print whole values with --json)");
        }
        return difference.shown;
    }

    private void compare(List<String> after) {
        int start = equalLines(before, after);
        int tail =
                Math.min(
                        equalLines(before.reversed(), after.reversed()),
                        Math.min(before.size(), after.size()) - start);
        List<AbstractDelta<String>> deltas =
                DiffUtils.diff(
                                first(COMPARED_MAX, before.subList(start, before.size() - tail)),
                                first(COMPARED_MAX, after.subList(start, after.size() - tail)))
                        .getDeltas();
        boolean cut = shortened;
        // The cut itself can look like a last change.
        int count = cut ? Math.max(1, deltas.size() - 1) : deltas.size();
        int next = 0;
        for (AbstractDelta<String> delta : deltas.subList(0, count)) {
            int position = start + delta.getSource().getPosition();
            addUnchanged(next, position, shown.isEmpty() ? 0 : CONTEXT_LINES, CONTEXT_LINES);
            addChanged("- ", delta.getSource().getLines(), delta.getTarget().getLines());
            addChanged("+ ", delta.getTarget().getLines(), delta.getSource().getLines());
            next = position + delta.getSource().size();
        }
        if (!cut) {
            addUnchanged(next, before.size(), CONTEXT_LINES, 0);
        }
    }

    private static int equalLines(List<String> one, List<String> other) {
        int count = 0;
        while (count < Math.min(one.size(), other.size())
                && one.get(count).equals(other.get(count))) {
            count++;
        }
        return count;
    }

    private List<String> first(int count, List<String> lines) {
        shortened |= lines.size() > count;
        return lines.subList(0, Math.min(count, lines.size()));
    }

    private void addUnchanged(int from, int to, int head, int tail) {
        for (int i = from; i < to; i++) {
            if (i < from + head || i >= to - tail) {
                add("  ", before.get(i), 0);
            } else if (i == from + head) {
                add("", GAP, 0);
            }
        }
    }

    /** A long line is shown from shortly before its first change. */
    private void addChanged(String sign, List<String> lines, List<String> others) {
        List<String> block = first(BLOCK_MAX, lines);
        for (int i = 0; i < block.size(); i++) {
            String line = block.get(i);
            String other = i < others.size() ? others.get(i) : "";
            int change = Arrays.mismatch(line.toCharArray(), other.toCharArray());
            boolean fits = Math.max(line.length(), other.length()) <= WIDTH_MAX;
            add(sign, line, fits ? 0 : Math.max(0, change - CONTEXT_CHARS));
        }
        if (block.size() < lines.size()) {
            add("", GAP, 0);
        }
    }

    private void add(String sign, String line, int from) {
        if (shown.size() == LINES_MAX) {
            shortened = true;
            return;
        }
        int to = Math.min(line.length(), from + WIDTH_MAX);
        shortened |= to - from < line.length();
        StringBuilder text = new StringBuilder(sign).append(from > 0 ? GAP : "");
        text.append(
                Stream.of(line.substring(from, to).split("\t", -1))
                        .map(Printable::line)
                        .collect(Collectors.joining("\t")));
        shown.add(text.append(to < line.length() ? GAP : "").toString());
    }
}
