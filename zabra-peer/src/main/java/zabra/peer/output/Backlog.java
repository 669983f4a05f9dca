package zabra.peer.output;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/** The output of one connection that waits in the heap, in order. Lane thread only. */
public final class Backlog {
    /** A part of the output. It is charged to the budget until it is released. */
    public sealed interface Entry permits SharedPieces.Piece, EventBlock.Selection {
        /** Its bytes on the wire. */
        long length();

        void release();
    }

    /** Takes bytes, and copies them before it returns. */
    public interface Sink {
        void write(byte[] bytes, int offset, int length);
    }

    private final SharedPieces pieces;
    private final JuteWriter scratch;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(2);

    /** How much of the first entry is written, if it is a piece. */
    private int offset;

    private long length;
    private long eventBytes;

    /**
     * @param scratch for encoding events; the connections of a lane share it
     */
    public Backlog(SharedPieces pieces, JuteWriter scratch) {
        this.pieces = pieces;
        this.scratch = scratch;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    /** About the bytes that wait. */
    public long length() {
        return length - offset;
    }

    /** The bytes that these entries will write. */
    public static long length(List<Entry> entries) {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).length();
        }
        return bytes;
    }

    /** The heap that this connection keeps in use by its events. */
    public long eventBytes() {
        return eventBytes;
    }

    /** Adds a copy of the bytes. */
    public void add(byte[] bytes, int from, int count) {
        pieces.cut(bytes, from, count, this::add);
    }

    /** Adds an entry, and releases it later. */
    public void add(Entry entry) {
        entries.addLast(entry);
        count(entry, 1);
    }

    private void count(Entry entry, int sign) {
        length += sign * entry.length();
        if (entry instanceof EventBlock.Selection events) {
            eventBytes += sign * events.keptBytes();
        }
    }

    /**
     * Passes on the next bytes: about {@code bytesMax} or fewer, perhaps none. Not if it is empty.
     */
    public void writeNext(Sink sink, int bytesMax) {
        switch (entries.getFirst()) {
            case SharedPieces.Piece piece -> {
                int count = Math.min(bytesMax, piece.bytes.length - offset);
                sink.write(piece.bytes, offset, count);
                offset += count;
                if (offset == piece.bytes.length) {
                    removeFirst();
                }
            }
            case EventBlock.Selection events ->
                    writeEvents(events, sink, Math.min(bytesMax, SharedPieces.PIECE_BYTES));
        }
    }

    private void writeEvents(EventBlock.Selection events, Sink sink, int bytesMax) {
        scratch.clear();
        if (events.writeTo(scratch, bytesMax)) {
            removeFirst();
        }
        if (scratch.position() <= bytesMax + MemoryLimits.SMALL_BYTES) {
            sink.write(scratch.array(), 0, scratch.position());
            return;
        }
        // The last event has a very long path. It is cut by itself, so that connections share its
        // pieces.
        int last = 0;
        JuteReader frames = new JuteReader().wrap(scratch.array(), 0, scratch.position());
        while (frames.remaining() > 0) {
            last = frames.position();
            frames.skip(frames.readInt());
        }
        sink.write(scratch.array(), 0, last);
        List<Entry> cut = new ArrayList<>();
        pieces.cut(scratch.array(), last, scratch.position() - last, cut::add);
        for (Entry piece : cut.reversed()) {
            entries.addFirst(piece);
            count(piece, 1);
        }
    }

    private void removeFirst() {
        Entry first = entries.removeFirst();
        count(first, -1);
        first.release();
        offset = 0;
    }

    /** Drops everything. */
    public void clear() {
        while (!entries.isEmpty()) {
            removeFirst();
        }
    }
}
