package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;

/** Tells a series whose server has nothing new from one that nobody writes any more. */
record IdleMarks(PieceStore store) {
    private static final Duration QUIET = Duration.ofMinutes(1);

    /**
     * Records that the end of the series was the server's last transaction at this time.
     *
     * @param deletes whether to delete the earlier marks
     */
    void write(SeriesWriter end, Instant now, boolean deletes) throws IOException {
        if (end.timeMillis() > now.minus(QUIET).toEpochMilli()) {
            return;
        }
        store.write(
                end.series(),
                Piece.IDLE,
                end.zxid(),
                end.zxid(),
                now.toEpochMilli(),
                ByteBuffer.allocate(0));
        if (deletes) {
            store.objects()
                    .scan(
                            Piece.keyPrefix(end.series()) + Piece.IDLE,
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
