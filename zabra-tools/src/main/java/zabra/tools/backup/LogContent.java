package zabra.tools.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import zabra.protocol.JuteReader;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;

/** The content of a piece of the log, which can be cut between its transactions. */
final class LogContent {
    interface Reader {
        LogContent read(Piece piece) throws IOException;
    }

    private final byte[] bytes;
    private final long[] zxids;

    /** Where each record begins, and then where the last one ends. */
    private final int[] offsets;

    /**
     * Checks each record.
     *
     * @param name for messages
     */
    LogContent(Piece piece, byte[] bytes, String name) throws IOException {
        this.bytes = bytes;
        LongStream.Builder found = LongStream.builder();
        IntStream.Builder starts = IntStream.builder();
        long reached = piece.from();
        try (LogRecords records =
                new LogRecords(new ByteArrayInputStream(bytes), name, bytes.length)) {
            while (records.next()) {
                if (!records.isIntact()) {
                    throw new StorageException(name + " has a damaged record");
                }
                long zxid = LoggedTxn.read(new JuteReader(records.payload())).zxid();
                if (zxid <= reached) {
                    throw new StorageException(name + " has transactions out of order");
                }
                reached = zxid;
                found.add(zxid);
                starts.add((int) records.position());
            }
        }
        if (reached != piece.to() || reached == piece.from()) {
            throw new StorageException(name + " does not end with " + Zxid.toString(piece.to()));
        }
        zxids = found.build().toArray();
        offsets = starts.add(bytes.length).build().toArray();
    }

    /** One log file from pieces without a hole between them. */
    static byte[] join(List<Piece> pieces, long after, Reader reader) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        LogRecords.begin(file);
        long reached = after;
        for (Piece piece : pieces.stream().sorted(Piece.LONGEST_FIRST).toList()) {
            if (piece.to() > reached) {
                LogContent content = reader.read(piece);
                ByteBuffer records = content.records(reached, piece.to());
                file.write(content.bytes, records.position(), records.remaining());
                reached = piece.to();
            }
        }
        return file.toByteArray();
    }

    /** The records after one zxid, up to and with another. */
    ByteBuffer records(long after, long upTo) {
        int start = endOf(after);
        return ByteBuffer.wrap(bytes, start, endOf(upTo) - start);
    }

    /** The same as a log file. */
    byte[] file(long after, long upTo) throws IOException {
        ByteBuffer records = records(after, upTo);
        ByteArrayOutputStream file = new ByteArrayOutputStream(offsets[0] + records.remaining());
        LogRecords.begin(file);
        file.write(bytes, records.position(), records.remaining());
        return file.toByteArray();
    }

    private int endOf(long zxid) {
        int index = Arrays.binarySearch(zxids, zxid);
        return offsets[index >= 0 ? index + 1 : -index - 1];
    }
}
