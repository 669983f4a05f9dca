package zabra.network.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import zabra.peer.network.LinkEncoder;
import zabra.peer.network.Outgoing;
import zabra.peer.network.Piece;
import zabra.peer.network.Transfer;
import zabra.protocol.JuteWriter;
import zabra.protocol.Slice;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumMessage;

/**
 * Turns what was queued in one turn into buffers of many messages each. Followers mostly get the
 * very same messages: what was encoded for the link before is then used again. Loop only.
 */
final class BufferEncoder implements LinkEncoder {
    private static final int PIECE_BYTES = 256 << 10;
    private static final int LONG_PAYLOAD_BYTES = 16 << 10;
    private static final int KEPT_BYTES_MAX = 768 << 10;

    private final ByteBufAllocator allocator = ByteBufAllocator.DEFAULT;
    private final JuteWriter out = new JuteWriter(64 << 10);
    private final BiConsumer<JuteWriter, Slice> payload = this::writePayload;
    private List<Object> items = List.of();
    private List<Outgoing> encoded = List.of();

    @Override
    public List<Outgoing> encode(List<Object> queued) {
        if (!isSame(queued)) {
            release();
            items = queued;
            encoded = new ArrayList<>();
            for (Object item : queued) {
                switch (item) {
                    case QuorumMessage message -> {
                        QuorumCodec.write(out, message, payload);
                        if (out.position() >= PIECE_BYTES) {
                            endPiece();
                        }
                    }
                    case Transfer transfer -> {
                        endPiece();
                        encoded.add(transfer);
                    }
                    default -> throw new IllegalStateException("queued on a link: " + item);
                }
            }
            endPiece();
        }
        List<Outgoing> result = new ArrayList<>(encoded.size());
        for (Outgoing each : encoded) {
            result.add(
                    each instanceof BufferPiece(ByteBuf bytes)
                            ? new BufferPiece(bytes.retainedDuplicate())
                            : each);
        }
        return result;
    }

    /** The very same, not equal ones: that costs no look inside. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isSame(List<Object> queued) {
        if (queued.size() != items.size()) {
            return false;
        }
        for (int i = 0; i < queued.size(); i++) {
            if (queued.get(i) != items.get(i)) {
                return false;
            }
        }
        return true;
    }

    /** A long payload goes straight into buffers, which are small enough for Netty to reuse. */
    private void writePayload(JuteWriter writer, Slice bytes) {
        if (bytes.length() < LONG_PAYLOAD_BYTES) {
            writer.writeBytes(bytes);
            return;
        }
        endPiece();
        for (int from = bytes.offset(); from < bytes.end(); from += PIECE_BYTES) {
            addPiece(bytes.array(), from, Math.min(PIECE_BYTES, bytes.end() - from));
        }
    }

    private void endPiece() {
        if (out.position() > 0) {
            addPiece(out.array(), 0, out.position());
            out.clearAndShrink(KEPT_BYTES_MAX);
        }
    }

    private void addPiece(byte[] bytes, int offset, int length) {
        encoded.add(
                new BufferPiece(allocator.directBuffer(length).writeBytes(bytes, offset, length)));
    }

    @Override
    public void release() {
        for (Outgoing each : encoded) {
            if (each instanceof Piece piece) {
                piece.release();
            }
        }
        items = List.of();
        encoded = List.of();
    }
}
