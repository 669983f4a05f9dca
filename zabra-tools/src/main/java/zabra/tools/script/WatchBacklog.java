package zabra.tools.script;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import zabra.client.Znode;
import zabra.tools.script.WatchLine.Change;
import zabra.tools.script.WatchLine.Event;
import zabra.tools.script.WatchLine.Gap;

/**
 * The lines that wait for a slow reader. When too many wait, it keeps only the last change of each
 * znode, so the size of the subtree bounds its memory. Not thread-safe.
 */
final class WatchBacklog {
    static final int LINES_MAX = 1_000;
    static final long BYTES_MAX = 16 << 20;

    private final ArrayDeque<WatchLine> queue = new ArrayDeque<>();
    private long queuedBytes;

    /** The lines behind the queue: one for each path, and one of each other type. */
    private final SequencedMap<Object, Merged> overflow = new LinkedHashMap<>();

    /**
     * @param isKnown whether the reader has the znode from the lines before this one
     */
    private record Merged(WatchLine line, boolean isKnown) {}

    void add(WatchLine line) {
        if (hasRoom()) {
            queue.add(line);
            queuedBytes += bytes(line);
        } else if (line instanceof WatchLine.Unreadable) {
            add(new Gap("you may not read some znodes"));
        } else {
            overflow.putIfAbsent(line.getClass(), new Merged(line, false));
        }
    }

    /** {@code existed} says whether the earlier lines have left the znode in existence. */
    void add(Change change, boolean existed) {
        if (hasRoom()) {
            add(change);
            return;
        }
        Merged earlier = overflow.get(change.path());
        boolean isKnown = earlier == null ? existed : earlier.isKnown();
        if (change.znode() == null && !isKnown) {
            // Drops a znode that came and went unseen, because their number has no bound.
            overflow.remove(change.path());
            add(new Gap("the output or the command was too slow for znodes that came and went"));
        } else if (earlier != null && earlier.line() instanceof Change first) {
            overflow.put(change.path(), new Merged(merge(first, change), isKnown));
        } else {
            overflow.put(change.path(), new Merged(change, isKnown));
        }
    }

    private boolean hasRoom() {
        return overflow.isEmpty() && queue.size() < LINES_MAX && queuedBytes < BYTES_MAX;
    }

    private static Change merge(Change first, Change second) {
        return new Change(
                second.event() == Event.CHANGED ? first.event() : second.event(),
                second.path(),
                second.znode(),
                first.skipped() + 1 + second.skipped());
    }

    boolean isEmpty() {
        return queue.isEmpty() && overflow.isEmpty();
    }

    /** Removes the oldest line; null if there is none. */
    @Nullable WatchLine poll() {
        WatchLine line = queue.poll();
        if (line != null) {
            queuedBytes -= bytes(line);
            return line;
        }
        return overflow.isEmpty() ? null : overflow.pollFirstEntry().getValue().line();
    }

    private static int bytes(WatchLine line) {
        Znode znode = line instanceof Change change ? change.znode() : null;
        return znode == null ? 0 : znode.stat().dataLength();
    }
}
