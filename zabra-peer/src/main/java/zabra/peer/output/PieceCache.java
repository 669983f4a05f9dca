package zabra.peer.output;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * The pieces of recent replies, by a key for their content. The least recently used leave first.
 * Not thread-safe.
 */
final class PieceCache {
    private static final int ENTRY_BYTES = 192;

    private record Entry(List<SharedPieces.Piece> pieces, long heapBytes) {}

    private final long bytesMax;
    private final LinkedHashMap<Object, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    PieceCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Empty if the key is unknown. */
    List<SharedPieces.Piece> get(Object key) {
        Entry entry = entries.get(key);
        return entry == null ? List.of() : entry.pieces;
    }

    void put(Object key, int keyBytes, List<SharedPieces.Piece> pieces) {
        long heapBytes = ENTRY_BYTES + (long) keyBytes;
        for (SharedPieces.Piece piece : pieces) {
            heapBytes += piece.heapBytes();
        }
        if (heapBytes <= bytesMax
                && entries.putIfAbsent(key, new Entry(List.copyOf(pieces), heapBytes)) == null) {
            bytes += heapBytes;
        }
    }

    /** Drops entries until the rest is within this size, and within the cache's own limit. */
    void shrinkTo(long room) {
        while (bytes > Math.clamp(room, 0, bytesMax)) {
            bytes -= entries.pollFirstEntry().getValue().heapBytes;
        }
    }
}
