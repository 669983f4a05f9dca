package zabra.peer.output;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import zabra.peer.limits.Account;

/**
 * Pieces of replies that wait for sockets. Equal pieces are kept and charged once, so a thousand
 * reads of one large znode take the memory of one. Thread-safe.
 */
public final class SharedPieces {
    /** No piece is longer. */
    public static final int PIECE_BYTES = 64 << 10;

    private static final int OBJECT_BYTES = 112;
    private static final int REFERENCE_BYTES = 8;

    private final Account account;
    private final Map<Long, Piece> byChecksum = new HashMap<>();

    /** Bytes that do not change. Each user releases them once. */
    public final class Piece implements Backlog.Entry {
        final byte[] bytes;
        private final long key;
        private int users;

        private Piece(byte[] bytes, long key) {
            this.bytes = bytes;
            this.key = key;
        }

        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public void release() {
            synchronized (SharedPieces.this) {
                account.add(-REFERENCE_BYTES);
                if (--users == 0) {
                    byChecksum.remove(key, this);
                    account.add(-OBJECT_BYTES - (long) bytes.length);
                }
            }
        }
    }

    public SharedPieces(Account account) {
        this.account = account;
    }

    /** Cuts the bytes into pieces, and passes them on in order. The caller may reuse the array. */
    public void cut(byte[] bytes, int offset, int length, Consumer<Piece> pieces) {
        CRC32C checksum = new CRC32C();
        for (int done = 0; done < length; done += PIECE_BYTES) {
            int from = offset + done;
            int count = Math.min(PIECE_BYTES, length - done);
            checksum.reset();
            checksum.update(bytes, from, count);
            pieces.accept(
                    share(
                            (long) count << Integer.SIZE | checksum.getValue(),
                            bytes,
                            from,
                            from + count));
        }
    }

    private synchronized Piece share(long key, byte[] bytes, int from, int to) {
        Piece piece = byChecksum.get(key);
        if (piece == null || !Arrays.equals(piece.bytes, 0, to - from, bytes, from, to)) {
            piece = new Piece(Arrays.copyOfRange(bytes, from, to), key);
            byChecksum.put(key, piece);
            account.add(OBJECT_BYTES + piece.length());
        }
        piece.users++;
        account.add(REFERENCE_BYTES);
        return piece;
    }
}
