package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;

/**
 * Tells a series whose server has nothing new from one that nobody writes any more. It runs on the
 * thread that copies, because the upkeep can be busy for hours.
 */
final class IdleMarks {
    private static final Duration QUIET = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration RETRY = Duration.ofSeconds(30);

    private final PieceStore store;
    private final boolean deletes;
    private String series = "";
    private Instant next = Instant.MIN;

    /** {@code deletes} says whether to delete the earlier marks. */
    IdleMarks(PieceStore store, boolean deletes) {
        this.store = store;
        this.deletes = deletes;
    }

    /** The time of the last transaction is from the leader's clock, and can lie in the future. */
    boolean isDue(SeriesWriter end, Instant now) {
        return Math.abs(now.toEpochMilli() - end.timeMillis()) >= QUIET.toMillis()
                && !(end.series().equals(series) && now.isBefore(next));
    }

    /** Records that the end of the series was the server's last transaction at this time. */
    void write(SeriesWriter end, Instant now) throws IOException {
        series = end.series();
        next = now.plus(RETRY);
        store.write(
                series,
                Piece.IDLE,
                end.zxid(),
                end.zxid(),
                now.toEpochMilli(),
                ByteBuffer.allocate(0));
        next = now.plus(INTERVAL);
        if (deletes) {
            store.objects()
                    .scan(
                            Piece.keyPrefix(series) + Piece.IDLE,
                            key -> {
                                if (Piece.parse(key)
                                        .filter(mark -> mark.timeMillis() < now.toEpochMilli())
                                        .isPresent()) {
                                    store.objects().delete(key);
                                }
                            });
        }
    }
}
