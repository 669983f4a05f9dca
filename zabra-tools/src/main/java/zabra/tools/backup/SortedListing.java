package zabra.tools.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.tools.backup.ObjectStore.Entry;
import zabra.tools.backup.ObjectStore.Visitor;

/**
 * Passes on a listing with the keys of each series in ascending order, although some stores sort by
 * time or not at all. A long listing that begins in order is not held in memory. One thread.
 */
final class SortedListing {
    /** These entries take about 4 MB. */
    static final int HELD = 20_000;

    private final String name;
    private final int held;
    private final Visitor<Entry> visitor;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, String> lastOfSeries = new HashMap<>();
    private boolean inOrder = true;
    private boolean passing;

    /** After {@code held} entries in order, it trusts the order of the store. */
    SortedListing(String name, int held, Visitor<Entry> visitor) {
        this.name = name;
        this.held = held;
        this.visitor = visitor;
    }

    void add(Entry entry) throws IOException {
        String key = entry.key();
        String before = lastOfSeries.put(key.substring(0, key.indexOf('/') + 1), key);
        inOrder &= before == null || before.compareTo(key) <= 0;
        if (passing && !inOrder) {
            throw new IOException(
                    name
                            + ": the store lists "
                            + key
                            + " out of order. Copy the objects into a directory, and use that");
        }
        entries.add(entry);
        passing |= inOrder && entries.size() >= held;
        if (passing) {
            finish();
        }
    }

    /** Passes on the entries that it holds. */
    void finish() throws IOException {
        entries.sort(Comparator.comparing(Entry::key));
        for (Entry entry : entries) {
            visitor.visit(entry);
        }
        entries.clear();
    }
}
