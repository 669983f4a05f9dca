package zabra.tools.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Chooses the objects of one server that no moment after a cutoff needs. */
final class Retention {
    private Retention() {}

    /**
     * Snapshots come before the logs that they need, so an interrupted deletion leaves no gap.
     *
     * @param current the series that is being written; it must be whole
     */
    static List<Piece> expired(List<Series> all, Series current, String server, Instant cutoff) {
        long time = cutoff.toEpochMilli();
        List<Piece> expired = new ArrayList<>();
        for (int i = 0; i + 1 < all.size(); i++) {
            Series old = all.get(i);
            boolean replacedLongAgo =
                    all.subList(i + 1, all.size()).stream()
                            .anyMatch(next ->
                                    next.name().compareTo(Series.nameOf(server, cutoff)) < 0
                                            && next.isWhole()
                                            && next.lastZxid() >= old.lastZxid());
            // Higher zxids may be the only copy of data that the ensemble has lost.
            if (!old.equals(current)
                    && replacedLongAgo
                    && old.lastTimeMillis() < time
                    && old.lastZxid() <= current.lastZxid()) {
                expired.addAll(old.pieces());
            }
        }
        List<Long> before =
                current.snapshots().stream()
                        .map(List::getFirst)
                        .filter(piece -> piece.timeMillis() < time)
                        .map(Piece::zxid)
                        .distinct()
                        .toList();
        // The second snapshot stays in case the first is damaged.
        if (before.size() >= 2) {
            long kept = before.get(before.size() - 2);
            current.pieces().stream().filter(piece -> piece.zxid() < kept).forEach(expired::add);
        }
        expired.sort(Comparator.comparing(Piece::isLog).thenComparingLong(Piece::zxid));
        return expired;
    }
}
