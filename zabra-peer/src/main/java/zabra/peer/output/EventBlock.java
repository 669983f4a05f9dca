package zabra.peer.output;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.peer.limits.Account;
import zabra.peer.limits.SharedLimit;
import zabra.protocol.HeapBytes;
import zabra.protocol.JuteWriter;
import zabra.protocol.ReplyHeader;
import zabra.protocol.WatcherEvent;
import zabra.tree.watch.EventType;

/**
 * Watch events for the connections of one lane. Each event is kept once, however many connections
 * get it, and is encoded only when a socket has room for it. A connection has a {@link Selection}
 * of them.
 *
 * <p>The replica thread fills and {@linkplain #seal seals} a block. After that only the lane uses
 * it.
 */
public final class EventBlock {
    private static final int EVENTS_MAX = 4096;

    /** A connection that waits for one event keeps the whole block. */
    private static final int HEAP_BYTES_MAX = 384 << 10;

    private static final int BLOCK_BYTES = 200;
    private static final int EVENT_BYTES = 20;
    private static final int SELECTION_BYTES = 80;

    /** The length, the header, and the fields of an event without its path. */
    public static final int FRAME_BYTES = 32;

    private final SharedLimit.Part lane;
    private EventType[] types = new EventType[4];
    private String[] paths = new String[4];
    private long[] zxids = new long[4];
    private int count;
    private long heapBytes = BLOCK_BYTES;
    private int users;
    private final List<Selection> withGaps = new ArrayList<>();

    /**
     * @param lane the lane's part of the account that {@link #seal} charges
     */
    public EventBlock(SharedLimit.Part lane) {
        this.lane = lane;
    }

    /** Encodes one event. */
    public static void writeFrame(JuteWriter out, EventType type, String path, long zxid) {
        int frame = out.beginFrame();
        ReplyHeader.write(out, ReplyHeader.NOTIFICATION_XID, zxid, 0);
        WatcherEvent.write(out, type.code(), WatcherEvent.SYNC_CONNECTED, path);
        out.endFrame(frame);
    }

    /** Whether this event may be added. If not, it needs a new block. */
    public boolean accepts(EventType type, String path, long zxid) {
        return (count < EVENTS_MAX && heapBytes < HEAP_BYTES_MAX) || isLast(type, path, zxid);
    }

    private boolean isLast(EventType type, String path, long zxid) {
        int last = count - 1;
        return last >= 0 && zxids[last] == zxid && types[last] == type && paths[last].equals(path);
    }

    private void append(EventType type, String path, long zxid) {
        if (count == paths.length) {
            types = Arrays.copyOf(types, 2 * count);
            paths = Arrays.copyOf(paths, 2 * count);
            zxids = Arrays.copyOf(zxids, 2 * count);
        }
        types[count] = type;
        paths[count] = intern(path);
        zxids[count] = zxid;
        count++;
        heapBytes += EVENT_BYTES;
    }

    /** When many children change, the path of their parent comes again and again. */
    private String intern(String path) {
        for (int i = Math.max(0, count - 2); i < count; i++) {
            if (paths[i].equals(path)) {
                return paths[i];
            }
        }
        heapBytes += HeapBytes.of(path);
        return path;
    }

    /** Nothing more is added. Connections with the same events share one set of them. */
    public void seal(Account account) {
        if (!withGaps.isEmpty()) {
            Map<BitSet, BitSet> distinct = new HashMap<>();
            for (Selection each : withGaps) {
                each.chosen = distinct.computeIfAbsent(each.chosen, set -> set);
            }
            heapBytes += (long) distinct.size() * (SELECTION_BYTES + count / Byte.SIZE);
            withGaps.clear();
        }
        account.add(heapBytes + (long) SELECTION_BYTES * users);
    }

    /** The events of this block that one connection gets, in order. */
    public final class Selection implements Backlog.Entry {
        private int next;
        private int end;

        /** Null while the connection gets all events from {@link #next} to {@link #end}. */
        private BitSet chosen;

        private int events;
        private long length;

        public Selection() {
            users++;
        }

        public void add(EventType type, String path, long zxid) {
            if (end == count || !isLast(type, path, zxid)) {
                append(type, path, zxid);
            }
            int index = count - 1;
            if (events == 0) {
                next = index;
            } else if (index != end && chosen == null) {
                chosen = new BitSet();
                chosen.set(next, end);
                withGaps.add(this);
            }
            if (chosen != null) {
                chosen.set(index);
            }
            end = count;
            events++;
            length += FRAME_BYTES + path.length();
        }

        /** How many events were added. */
        public int events() {
            return events;
        }

        /** Exact for paths in ASCII. */
        @Override
        public long length() {
            return length;
        }

        /** The heap that cannot be freed before these events are sent. */
        long keptBytes() {
            return heapBytes + SELECTION_BYTES;
        }

        /**
         * Encodes the next events, until the writer has {@code bytes}. Returns whether all are
         * encoded.
         */
        boolean writeTo(JuteWriter out, int bytes) {
            while (next < end && out.position() < bytes) {
                writeFrame(out, types[next], paths[next], zxids[next]);
                next++;
                if (chosen != null && next < end) {
                    next = chosen.nextSetBit(next);
                }
            }
            return next == end;
        }

        @Override
        public void release() {
            users--;
            lane.add(users == 0 ? -keptBytes() : -SELECTION_BYTES);
        }
    }
}
