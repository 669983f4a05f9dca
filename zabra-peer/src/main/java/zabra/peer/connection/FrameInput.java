package zabra.peer.connection;

import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.txn.RequestRecord;

/**
 * Splits a client's bytes into frames. It keeps incomplete frames, and frames that are not wanted
 * yet. Each call handles one batch of input: the caller reads the lane's clock before it, and the
 * read side of the tree lock, if a frame took it, is released after it. Lane thread only.
 */
final class FrameInput {
    /** Gets the frames. */
    interface Owner {
        /** Whether the next frame may be passed on now. */
        boolean wantsFrame();

        /** Whether the remaining bytes are still needed. */
        boolean isOpen();

        /** The longest frame that may come now. */
        long frameBytesMax();

        /** A frame of this length has begun. Returns false if it has to wait. */
        boolean admit(int length);

        /**
         * One complete frame. The reader stands at its first byte, and is only valid during the
         * call.
         *
         * @return false if it has to wait, and must be passed on again
         */
        boolean frame(JuteReader in, int length);

        /** A frame announces an invalid length, or one that is too large. */
        void badLength(int length);
    }

    /** What is read ahead from a socket while memory is short. */
    private static final int SCARCE_READ_BYTES = 1024;

    /** What is read behind a waiting request, to find pings. The longest usual write fits twice. */
    private static final int READ_AHEAD_BYTES = 2 << 20;

    private final LaneState lane;
    private final InputBuffer kept = new InputBuffer();
    private boolean busy;

    /** The size of the admitted frame that the kept bytes begin with; 0 if there is none. */
    private int expected;

    private int charged;
    private boolean laterFrames;

    /** Whether the frame that is being passed on is the only one in an array of this object. */
    private boolean frameOwnsArray;

    private long receivedBytes;
    private long consumedBytes;

    /** The last kept bytes, in which {@link #removePings} has not searched yet. */
    private int unsearchedBytes;

    FrameInput(LaneState lane) {
        this.lane = lane;
    }

    /** Whether no bytes are left, not even a part of a frame. */
    boolean isEmpty() {
        return kept.isEmpty();
    }

    /** Whether more has arrived behind the frame that is being passed on. */
    boolean hasLaterFrames() {
        return laterFrames;
    }

    /** All bytes that the client has sent. */
    long receivedBytes() {
        return receivedBytes;
    }

    /** Where the frame that is being passed on ends among those. */
    long frameEnd() {
        return consumedBytes + expected;
    }

    /**
     * Whether it keeps so little that a paused connection may read on. The search for pings may use
     * half of the memory for input, so that other connections keep the other half.
     */
    boolean hasRoom(boolean searchesPings) {
        long bytes = receivedBytes - consumedBytes;
        if (bytes <= MemoryLimits.SMALL_BYTES) {
            return !lane.memory.input.isReached();
        }
        Account all = lane.memory.budget.of(MemoryKind.INPUT);
        return searchesPings && bytes <= READ_AHEAD_BYTES && all.used() < all.max() / 2;
    }

    /** Whether the first kept frame has arrived completely. */
    boolean hasWholeFrame() {
        int bytes = kept.length() - Integer.BYTES;
        return bytes >= 0
                && new JuteReader().wrap(kept.array(), kept.start(), Integer.BYTES).readInt()
                        <= bytes;
    }

    /** Whether frames are being passed on at this moment. */
    boolean isBusy() {
        return busy;
    }

    /**
     * New bytes from the client. The caller may reuse the array when this returns.
     *
     * @return whether there was a complete frame
     */
    boolean take(byte[] bytes, int offset, int length, Owner owner) {
        receivedBytes += length;
        unsearchedBytes = Math.min(unsearchedBytes, kept.length()) + length;
        int missing = expected - kept.length();
        if (expected <= MemoryLimits.SMALL_BYTES || missing <= 0 || missing >= length) {
            return takePart(bytes, offset, length, owner);
        }
        // The next frame stays out of the array of a long one.
        boolean complete = takePart(bytes, offset, missing, owner);
        return (owner.isOpen() && takePart(bytes, offset + missing, length - missing, owner))
                || complete;
    }

    private boolean takePart(byte[] bytes, int offset, int length, Owner owner) {
        if (!kept.isEmpty() || !owner.wantsFrame()) {
            kept.append(bytes, offset, length, expected);
            charge();
            return owner.wantsFrame() && takeKept(owner);
        }
        int end = offset + length;
        int consumed = process(bytes, offset, end, owner);
        if (owner.isOpen()) {
            kept.append(bytes, consumed, end - consumed, expected);
            charge();
        }
        return consumed > offset;
    }

    /** Continues with the bytes that were kept; otherwise like {@link #take}. */
    boolean takeKept(Owner owner) {
        int start = kept.start();
        int end = start + kept.length();
        frameOwnsArray = kept.length() == expected;
        byte[] bytes = kept.take();
        int consumed = process(bytes, start, end, owner);
        if (owner.isOpen()) {
            kept.keepRest(bytes, consumed, end);
            charge();
        }
        return consumed > start;
    }

    /**
     * Removes the new pings behind the first kept frame, and returns their number.
     *
     * @param remove false to leave these pings in their places, for good
     */
    int removePings(boolean remove) {
        byte[] bytes = kept.array();
        int end = kept.start() + kept.length();
        int from = end - Math.min(unsearchedBytes, kept.length());
        int to = from;
        int pings = 0;
        JuteReader in = new JuteReader();
        while (end - from >= Integer.BYTES + RequestHeader.LENGTH) {
            int length = in.wrap(bytes, from, end - from).readInt();
            if (length < RequestHeader.LENGTH || length > in.remaining()) {
                break;
            }
            in.readInt();
            int code = in.readInt();
            int size = Integer.BYTES + length;
            if (remove && code == OpCode.PING.code() && from > kept.start()) {
                pings++;
                lane.stats.countReceived(length);
            } else {
                move(bytes, from, to, size);
                to += size;
            }
            from += size;
        }
        move(bytes, from, to, end - from);
        unsearchedBytes = end - from;
        kept.shorten(from - to);
        consumedBytes += from - to;
        return pings;
    }

    private static void move(byte[] bytes, int from, int to, int length) {
        if (from != to) {
            System.arraycopy(bytes, from, bytes, to, length);
        }
    }

    /**
     * The rest of the reader's bytes, for another thread. The frame must not be passed on again.
     */
    RequestRecord record(JuteReader in) {
        return frameOwnsArray
                ? RequestRecord.adopt(in.array(), in.position(), in.remaining())
                : RequestRecord.copyOf(in.array(), in.position(), in.remaining());
    }

    void clear() {
        kept.clear();
        charge();
    }

    /** An admitted frame is charged as a request. */
    private void charge() {
        int bytes = Math.max(0, kept.capacity() - expected);
        lane.memory.input.add(bytes - charged);
        charged = bytes;
    }

    /** How much to read from the socket at once. It has to be kept if the connection pauses. */
    int readBytesMax() {
        return lane.memory.input.isReached()
                ? Math.max(SCARCE_READ_BYTES, expected - kept.length())
                : Integer.MAX_VALUE;
    }

    /** Passes on complete frames. Returns the position of the first one that was not accepted. */
    private int process(byte[] bytes, int start, int end, Owner owner) {
        int position = start;
        busy = true;
        try {
            lane.beginBatch();
            while (owner.wantsFrame() && end - position >= 4) {
                int length = lane.in.wrap(bytes, position, 4).readInt();
                if (length < 0 || (expected == 0 && length > owner.frameBytesMax())) {
                    owner.badLength(length);
                    break;
                }
                laterFrames = receivedBytes - consumedBytes - 4 > length;
                if (!owner.admit(length)) {
                    break;
                }
                expected = 4 + length;
                if (end - position - 4 < length
                        || !owner.frame(lane.in.wrap(bytes, position + 4, length), length)) {
                    break;
                }
                expected = 0;
                lane.stats.countReceived(length);
                position += 4 + length;
                consumedBytes += 4 + length;
            }
        } finally {
            busy = false;
            frameOwnsArray = false;
            lane.endBatch();
        }
        return position;
    }
}
