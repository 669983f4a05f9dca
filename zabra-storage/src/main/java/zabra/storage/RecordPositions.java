package zabra.storage;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers where some of the latest records begin. A reader can start there, because a log file
 * has no index and may have gigabytes. One thread at a time.
 */
final class RecordPositions {
    /** The record of {@code zxid} begins at that offset of the file. */
    record Position(long zxid, String file, long offset) {}

    private final int distanceBytes;
    private final int positionsMax;
    private final NavigableMap<Long, Position> positions = new TreeMap<>();
    private String lastFile = "";
    private long lastOffset;

    RecordPositions(int distanceBytes, int positionsMax) {
        this.distanceBytes = distanceBytes;
        this.positionsMax = positionsMax;
    }

    /**
     * Notes a record with a greater zxid than all before. The first record of each file is kept,
     * and then one record in each distance.
     */
    void appended(long zxid, String file, long offset) {
        if (offset - lastOffset < distanceBytes && lastFile.equals(file)) {
            return;
        }
        if (positions.size() == positionsMax) {
            positions.pollFirstEntry();
        }
        positions.put(zxid, new Position(zxid, file, offset));
        lastFile = file;
        lastOffset = offset;
    }

    /** Files were cut or replaced. */
    void clear() {
        positions.clear();
        lastFile = "";
    }

    /** The last known position at or before the record of {@code zxid}. */
    Optional<Position> before(long zxid) {
        return Optional.ofNullable(positions.floorEntry(zxid)).map(Map.Entry::getValue);
    }
}
