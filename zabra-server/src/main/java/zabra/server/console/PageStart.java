package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.TreeSet;
import zabra.tree.ZnodeView;

/** Finds where a {@link ChildPage} must begin to have a given name near its middle. */
final class PageStart implements ZnodeView.ChildVisitor {
    private final byte[] name;
    private final TreeSet<byte[]> earlier = new TreeSet<>(Arrays::compareUnsigned);
    private byte[] after = {};
    private int bytes;

    PageStart(String name) {
        this.name = name.getBytes(StandardCharsets.UTF_8);
        bytes = this.name.length;
    }

    @Override
    public void child(byte[] utf8, int from, int to, boolean hasChildren) {
        if (Arrays.compareUnsigned(utf8, from, to, after, 0, after.length) <= 0
                || Arrays.compareUnsigned(utf8, from, to, name, 0, name.length) >= 0) {
            return;
        }
        earlier.add(Arrays.copyOfRange(utf8, from, to));
        bytes += to - from;
        while (earlier.size() > ChildPage.NAMES_MAX / 2
                || (bytes > ChildPage.BYTES_MAX / 2 && !earlier.isEmpty())) {
            after = earlier.removeFirst();
            bytes -= after.length;
        }
    }

    /** The last name before that page; empty for the first page. */
    String after() {
        return new String(after, StandardCharsets.UTF_8);
    }
}
