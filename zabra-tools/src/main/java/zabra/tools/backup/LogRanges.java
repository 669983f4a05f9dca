package zabra.tools.backup;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The unbroken parts of a log. Pieces overlap after a repeated upload, and during a merge. */
final class LogRanges {
    /** From the zxid before each part to its last zxid. */
    private final NavigableMap<Long, Long> parts = new TreeMap<>();

    /** Returns false if the parts had all of its transactions. */
    boolean add(Piece piece) {
        long from = piece.from();
        long to = piece.to();
        if (reach(from) >= to) {
            return false;
        }
        for (var part = parts.floorEntry(to);
                part != null && part.getValue() >= from;
                part = parts.floorEntry(to)) {
            from = Math.min(from, part.getKey());
            to = Math.max(to, part.getValue());
            parts.remove(part.getKey());
        }
        parts.put(from, to);
        return true;
    }

    /** The last zxid to which the log leads from this one. */
    long reach(long zxid) {
        Map.Entry<Long, Long> part = parts.floorEntry(zxid);
        return part == null ? zxid : Math.max(zxid, part.getValue());
    }

    boolean covers(long zxid) {
        return reach(zxid - 1) >= zxid;
    }

    /** The zxid before the log; the largest number if there is no log. */
    long first() {
        return parts.isEmpty() ? Long.MAX_VALUE : parts.firstKey();
    }

    /** Where the log goes on after each hole that comes after a zxid. */
    List<Long> holesAfter(long zxid) {
        return List.copyOf(parts.tailMap(zxid, false).keySet());
    }
}
