package zabra.storage;

import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Remembers where some of the records begin that this process has appended last. A reader can start
 * there, because a log file has no index and may have gigabytes. One thread at a time.
 */
final class RecordPositions {
    private static final int DISTANCE_BYTES = 1 << 20;
    private static final int POSITIONS_MAX = 4_096;

    /** The record of {@code zxid} begins at that offset of the file. */
    record Position(long zxid, String file, long offset) {}

    private final ArrayDeque<Position> positions = new ArrayDeque<>();

    /** A record is appended. The first one of each file is kept, and then one in each megabyte. */
    void appended(long zxid, String file, long offset) {
        Position last = positions.peekLast();
        if (last != null && offset - last.offset < DISTANCE_BYTES && last.file.equals(file)) {
            return;
        }
        if (positions.size() == POSITIONS_MAX) {
            positions.removeFirst();
        }
        positions.add(new Position(zxid, file, offset));
    }

    /** Files were cut or replaced. */
    void clear() {
        positions.clear();
    }

    /** The last known position at or before the record of {@code zxid}. */
    Optional<Position> before(long zxid) {
        return positions.reversed().stream().filter(each -> each.zxid <= zxid).findFirst();
    }
}
