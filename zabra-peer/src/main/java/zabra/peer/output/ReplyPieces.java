package zabra.peer.output;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.JuteWriter;

/**
 * Moves the body of a large reply out of a writer while it is written, so that no array grows with
 * the reply. A small reply stays in the writer. The pieces follow what stays. One thread.
 */
public final class ReplyPieces {
    private final SharedPieces shared;
    private final List<SharedPieces.Piece> pieces = new ArrayList<>();
    private int inlineMax = SharedPieces.PIECE_BYTES;
    private int start;
    private int movedBytes;

    public ReplyPieces(SharedPieces shared) {
        this.shared = shared;
    }

    /** Bodies up to this length stay in the writer. */
    public void setInlineMax(int bytes) {
        inlineMax = bytes;
    }

    /** The body begins at the writer's position. */
    public void begin(JuteWriter out) {
        start = out.position();
        movedBytes = 0;
    }

    /** Like {@link JuteWriter#writeBuffer(byte[], int, int)}. */
    public void writeBuffer(JuteWriter out, byte[] bytes, int offset, int length) {
        if (length <= inlineMax) {
            out.writeBuffer(bytes, offset, length);
            moveIfLong(out);
        } else {
            move(out.writeInt(length));
            add(bytes, offset, length);
        }
    }

    /** Whether a body of this length is moved out of the writer in any case. */
    public boolean isLong(long length) {
        return length > Math.max(inlineMax, SharedPieces.PIECE_BYTES);
    }

    /**
     * Appends the pieces that an earlier reply had for this key, or else runs {@code content}.
     *
     * @param key equal keys must stand for equal content, for ever
     * @param keyBytes the length of the arrays in the key
     * @param content writes to {@code out}, or through this object
     */
    public void writeCached(JuteWriter out, Object key, int keyBytes, Runnable content) {
        move(out);
        int first = pieces.size();
        shared.cached(key).forEach(this::add);
        if (pieces.size() == first) {
            content.run();
            move(out);
            shared.cache(key, keyBytes, pieces.subList(first, pieces.size()));
        }
    }

    /** Call this between the items of a list. */
    public void moveIfLong(JuteWriter out) {
        if (isLong(out.position() - start)) {
            move(out);
        }
    }

    /** The body is complete. */
    public void end(JuteWriter out) {
        if (movedBytes > 0 || out.position() - start > inlineMax) {
            move(out);
        }
    }

    private void move(JuteWriter out) {
        add(out.array(), start, out.position() - start);
        out.truncate(start);
    }

    private void add(byte[] bytes, int offset, int length) {
        shared.cut(bytes, offset, length, this::add);
    }

    private void add(SharedPieces.Piece piece) {
        pieces.add(piece);
        movedBytes = Math.addExact(movedBytes, piece.bytes.length);
    }

    /** The length of all pieces. */
    public int length() {
        return movedBytes;
    }

    /** Removes and returns the pieces. The caller must release them. */
    public List<Backlog.Entry> take() {
        if (pieces.isEmpty()) {
            return List.of();
        }
        List<Backlog.Entry> taken = List.copyOf(pieces);
        pieces.clear();
        movedBytes = 0;
        return taken;
    }

    /** The body is not sent. */
    public void discard() {
        take().forEach(Backlog.Entry::release);
    }
}
