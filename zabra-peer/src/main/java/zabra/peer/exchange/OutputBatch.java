package zabra.peer.exchange;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import zabra.peer.limits.Account;
import zabra.peer.limits.SharedLimit;
import zabra.peer.output.Backlog;
import zabra.peer.output.EventBlock;
import zabra.protocol.JuteWriter;
import zabra.tree.watch.EventType;

/**
 * The replica's output for the connections of one lane: frames one after the other, and for each
 * section its connection and its meaning. The replica thread fills a batch, the lane empties it,
 * and then it is reused.
 */
public final class OutputBatch {
    /** The meaning of a section. */
    public enum Kind {
        /** The reply to one ordered request. */
        REPLY,
        /** Watch events. */
        EVENT,
        /** The session is open: the connect response. */
        OPENED,
        /** Send, then close. */
        CLOSE,
        /** Close at once. */
        ABORT
    }

    /** A larger buffer is left to the collector after its use. */
    public static final int KEEP_BYTES_MAX = 128 << 10;

    private static final int KEEP_SECTIONS_MAX = 4096;

    private final SharedLimit.Part eventsOfLane;
    private final Account allEvents;

    public final JuteWriter frames = new JuteWriter(8192);
    private ClientHandle[] targets = new ClientHandle[64];
    private Kind[] kinds = new Kind[64];
    private int[] ends = new int[64];
    private int[] requestBytes = new int[64];
    private int[] latencies = new int[64];
    private int count;

    /** What follows the frames of a section. Few sections have any. */
    private record Rest(int section, List<Backlog.Entry> entries) {}

    private final ArrayDeque<Rest> rests = new ArrayDeque<>();

    /** Where the next events go; null if there were none. */
    private EventBlock events;

    private int firstSectionOfEvents;

    OutputBatch(SharedLimit.Part eventsOfLane, Account allEvents) {
        this.eventsOfLane = eventsOfLane;
        this.allEvents = allEvents;
    }

    /** Like the other method, for output that completes no request. */
    public void mark(ClientHandle target, Kind kind) {
        mark(target, kind, -1, 0, List.of());
    }

    /** Adds a watch event. Events of a connection that follow each other are one section. */
    void event(ClientHandle target, EventType type, String path, long zxid) {
        if (events == null || !events.accepts(type, path, zxid)) {
            sealEvents();
            events = new EventBlock(eventsOfLane);
            firstSectionOfEvents = count;
        }
        if (target.openEvents == null) {
            EventBlock.Selection selection = events.new Selection();
            mark(target, Kind.EVENT, -1, 0, List.of(selection));
            target.openEvents = selection;
        }
        target.openEvents.add(type, path, zxid);
    }

    /** Must be called before the lane gets the batch. */
    void sealEvents() {
        if (events != null) {
            events.seal(allEvents);
            events = null;
            for (int i = firstSectionOfEvents; i < count; i++) {
                targets[i].openEvents = null;
            }
        }
    }

    /** Whether the lane should get the batch before more is added. */
    public boolean isFull() {
        return frames.position() > KEEP_BYTES_MAX / 2;
    }

    /**
     * Assigns everything that was written to {@link #frames} since the last mark to {@code target}.
     *
     * @param completedBytes the size of the request that this completes; -1 if it completes none
     * @param rest what is sent after these frames
     */
    public void mark(
            ClientHandle target,
            Kind kind,
            int completedBytes,
            int latencyMillis,
            List<Backlog.Entry> rest) {
        if (events != null) {
            target.openEvents = null;
        }
        if (count == ends.length) {
            int size = count * 2;
            targets = Arrays.copyOf(targets, size);
            kinds = Arrays.copyOf(kinds, size);
            ends = Arrays.copyOf(ends, size);
            requestBytes = Arrays.copyOf(requestBytes, size);
            latencies = Arrays.copyOf(latencies, size);
        }
        targets[count] = target;
        if (kinds[count] != kind) {
            // Storing a reference costs more than comparing it.
            kinds[count] = kind;
        }
        ends[count] = frames.position();
        requestBytes[count] = completedBytes;
        latencies[count] = latencyMillis;
        if (!rest.isEmpty()) {
            rests.add(new Rest(count, rest));
        }
        count++;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /**
     * Passes the sections to their connections, in order. Consecutive replies to one connection go
     * as one piece. Lane thread.
     */
    void deliver() {
        int unsent = 0;
        for (int i = 0; i < count; i++) {
            ClientHandle.Connection connection = targets[i].connection;
            if (requestBytes[i] >= 0) {
                connection.completed(requestBytes[i]);
            }
            List<Backlog.Entry> rest =
                    rests.isEmpty() || rests.getFirst().section() != i
                            ? List.of()
                            : rests.removeFirst().entries();
            if (kinds[i] == Kind.REPLY) {
                int inline = ends[i] - (i == 0 ? 0 : ends[i - 1]);
                connection.countReply(inline + (int) Backlog.length(rest), latencies[i]);
                if (rest.isEmpty() && isReplyTo(targets[i], i + 1)) {
                    continue;
                }
            }
            connection.deliver(
                    kinds[i], frames.array(), unsent, ends[i] - unsent, latencies[i], rest);
            unsent = ends[i];
        }
    }

    private boolean isReplyTo(ClientHandle target, int section) {
        return section < count && kinds[section] == Kind.REPLY && targets[section].equals(target);
    }

    /** Empties the batch. Returns false if it is too large to be reused. */
    boolean recycle() {
        Arrays.fill(targets, 0, count, null);

        count = 0;
        boolean keep = frames.array().length <= KEEP_BYTES_MAX && ends.length <= KEEP_SECTIONS_MAX;
        frames.clear();
        return keep;
    }
}
