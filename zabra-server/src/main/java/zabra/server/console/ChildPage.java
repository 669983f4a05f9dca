package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import zabra.tree.ZnodeView;

/**
 * Collects the first names after a given one, in the order of their bytes. It keeps one page,
 * however many children it sees.
 */
final class ChildPage implements ZnodeView.ChildVisitor {
    static final int NAMES_MAX = 100;

    /** Very long names make a page shorter. */
    static final int BYTES_MAX = 64 << 10;

    private final NameFilter filter;
    private final byte[] after;
    private final TreeSet<byte[]> names = new TreeSet<>(Arrays::compareUnsigned);

    /** The lowest name that had no room; null if all had. */
    private byte[] end;

    private int bytes;
    private int matches;
    private int before;

    ChildPage(NameFilter filter, String after) {
        this.filter = filter;
        this.after = after.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void child(byte[] utf8, int from, int to, boolean hasChildren) {
        if (!filter.matches(utf8, from, to)) {
            return;
        }
        matches++;
        if (Arrays.compareUnsigned(utf8, from, to, after, 0, after.length) <= 0) {
            before++;
        } else if (end == null || Arrays.compareUnsigned(utf8, from, to, end, 0, end.length) < 0) {
            names.add(Arrays.copyOfRange(utf8, from, to));
            bytes += to - from;
            while (names.size() > NAMES_MAX || (bytes > BYTES_MAX && names.size() > 1)) {
                end = names.removeLast();
                bytes -= end.length;
            }
        }
    }

    List<String> names() {
        return names.stream().map(name -> new String(name, StandardCharsets.UTF_8)).toList();
    }

    /** The number of matching children on all pages. */
    int matches() {
        return matches;
    }

    /** The number of matching children on earlier pages. */
    int before() {
        return before;
    }
}
