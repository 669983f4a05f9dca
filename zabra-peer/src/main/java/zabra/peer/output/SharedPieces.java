package zabra.peer.output;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import zabra.peer.limits.Account;

/**
 * Pieces of replies that wait for sockets. Equal pieces are kept and charged once, so a thousand
 * reads of one large znode take the memory of one.
 *
 * <p>A cache keeps some pieces after their last use. It is not charged, because it lives in the
 * free room of the account, and gives that up when replies need it. Thread-safe.
 */
public final class SharedPieces {
    /** No piece is longer. */
    public static final int PIECE_BYTES = 64 << 10;

    private static final int OBJECT_BYTES = 112;
    private static final int REFERENCE_BYTES = 8;

    private final Account account;
    private final PieceCache cache;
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

        long heapBytes() {
            return OBJECT_BYTES + length();
        }

        private Piece retain() {
            if (users++ == 0) {
                byChecksum.put(key, this);
                account.add(heapBytes());
            }
            account.add(REFERENCE_BYTES);
            return this;
        }

        @Override
        public void release() {
            synchronized (SharedPieces.this) {
                account.add(-REFERENCE_BYTES);
                if (--users == 0) {
                    byChecksum.remove(key, this);
                    account.add(-heapBytes());
                }
            }
        }
    }

    public SharedPieces(Account account, long cacheBytesMax) {
        this.account = account;
        this.cache = new PieceCache(cacheBytesMax);
    }

    /**
     * The pieces that were cached under this key, which the caller must release. Empty if there are
     * none.
     */
    synchronized List<Piece> cached(Object key) {
        List<Piece> pieces = cache.get(key);
        pieces.forEach(Piece::retain);
        return pieces;
    }

    /** See {@link ReplyPieces#writeCached}. */
    synchronized void cache(Object key, int keyBytes, List<Piece> pieces) {
        cache.put(key, keyBytes, pieces);
        shrinkCache();
    }

    private void shrinkCache() {
        cache.shrinkTo(account.max() - account.used());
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
            shrinkCache();
            piece = new Piece(Arrays.copyOfRange(bytes, from, to), key);
        }
        return piece.retain();
    }
}
