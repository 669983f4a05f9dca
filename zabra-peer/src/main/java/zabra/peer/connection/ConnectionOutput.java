package zabra.peer.connection;

import java.util.List;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.output.Backlog;
import zabra.peer.port.Delivery;
import zabra.peer.port.Transport;

/**
 * Writes the output of a connection to its socket. The socket gets a limited amount at a time, and
 * nothing more until it has accepted that. The rest waits in a {@link Backlog}. Lane thread only.
 */
final class ConnectionOutput {
    private final LaneState lane;
    private final LaneMemory memory;
    private final Transport transport;
    private final Backlog backlog;
    private final Backlog.Sink sink = this::write;

    /** What the transport has, and the operating system has not accepted. */
    private long unread;

    private long writtenBytes;
    private long sentMillis;
    private boolean blocked;
    private long progressMillis;

    ConnectionOutput(LaneState lane, Transport transport) {
        this.lane = lane;
        this.memory = lane.memory;
        this.transport = transport;
        this.backlog = new Backlog(memory.pieces, lane.encodedEvents);
    }

    /** The caller may reuse the array when this returns. */
    void add(byte[] bytes, int offset, int length) {
        if (backlog.isEmpty() && !blocked && unread + length <= 2L * memory.writeBytes()) {
            write(bytes, offset, length);
        } else {
            backlog.add(bytes, offset, length);
        }
    }

    void add(List<Backlog.Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            backlog.add(entries.get(i));
        }
        fillTransport();
    }

    private void write(byte[] bytes, int offset, int length) {
        transport.send(bytes, offset, length);
        writtenBytes += length;
        sentMillis = lane.nowMillis();
        setUnread(unread + length);
        lane.queued(length);
        lane.stats.countBytesSent(length);
    }

    private void fillTransport() {
        while (!backlog.isEmpty() && !blocked) {
            long room = memory.writeBytes() - unread;
            if (room <= 0 || (backlog.length() > MemoryLimits.SMALL_BYTES && lane.isBusy())) {
                return;
            }
            backlog.writeNext(sink, (int) room);
        }
    }

    private void setUnread(long bytes) {
        memory.unread.add(bytes - unread);
        unread = bytes;
    }

    /** Writes the next part to the socket. Returns whether the socket has accepted any of it. */
    boolean flush() {
        if (blocked) {
            checkProgress();
        }
        fillTransport();
        long offered = unread;
        transport.flush();
        checkProgress();
        return unread < offered;
    }

    private void checkProgress() {
        long left = transport.pendingBytes();
        if (!blocked || left < unread) {
            progressMillis = lane.nowMillis();
        }
        setUnread(left);
        blocked = left > 0;
    }

    /** Whether the socket has not accepted what it got. */
    boolean isBlocked() {
        return blocked;
    }

    boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** All bytes that the operating system has not accepted. */
    long bytes() {
        return unread + backlog.length();
    }

    /** Without a report of the operating system, the bytes that it has accepted count as done. */
    Delivery delivery() {
        return transport
                .delivery()
                .orElseGet(() ->
                        new Delivery(
                                writtenBytes - unread,
                                blocked ? Delivery.State.UNDER_WAY : Delivery.State.DONE,
                                0));
    }

    /** When the socket last got output. */
    long sentMillis() {
        return sentMillis;
    }

    /** See {@link Backlog#eventBytes}. */
    long eventBytes() {
        return backlog.eventBytes();
    }

    /** For how long the client has read nothing although there is output. */
    long stalledMillis() {
        return blocked
                ? Math.min(lane.nowMillis() - progressMillis, transport.millisSinceSent())
                : 0;
    }

    /** The connection is closed. */
    void clear() {
        backlog.clear();
        setUnread(0);
        blocked = false;
    }
}
