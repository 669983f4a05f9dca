package zabra.peer.connection;

import java.util.List;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.output.Backlog;
import zabra.peer.output.EventBlock;
import zabra.peer.output.ReplyFrames;
import zabra.protocol.ErrorCode;

/**
 * Puts the output of one connection in order, counts it, and decides when it is sent. Replies that
 * the lane makes begin in the lane's buffer. Replies and events of the replica come through the
 * mailbox. Lane thread only.
 */
final class ReplySender {
    private final ClientConnection connection;
    private final Lane scheduler;
    private final LaneState lane;
    private final ConnectionOutput output;
    private final LeaseGate gate;

    ReplySender(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.scheduler = scheduler;
        this.lane = scheduler.state;
        this.output = connection.output;
        this.gate =
                new LeaseGate(
                        scheduler.context.shared.lease(),
                        scheduler.context.clock,
                        scheduler.mailbox(),
                        connection.waits,
                        connection.place::flushSoon);
    }

    /** See {@link LeaseGate#setSessionTimeout}. */
    void setSessionTimeout(int millis) {
        gate.setSessionTimeout(millis);
    }

    /** Writes a reply without a body into the lane's buffer, and counts it. */
    void reply(int xid, long zxid, ErrorCode error) {
        ReplyFrames.writeReply(lane.out, xid, zxid, error);
        countSent(0);
    }

    /** Moves what this connection wrote into the lane's buffer to its own output. */
    void takeLaneBuffer() {
        int length = lane.out.position();
        if (length > 0) {
            // Cleared first: if sending fails, the next connection must not send these bytes.
            byte[] bytes = lane.out.array();
            lane.out.clearAndShrink(LaneState.OUT_BYTES_MAX);
            add(bytes, 0, length);
        }
    }

    /** The same, if the buffer may have replies of this connection. They must be sent first. */
    void takeEarlierReplies() {
        if (connection.input.isBusy()) {
            takeLaneBuffer();
        }
    }

    private void add(byte[] bytes, int offset, int length) {
        if (connection.isOpen()) {
            output.add(bytes, offset, length);
            connection.place.flushSoon();
        }
    }

    void add(List<Backlog.Entry> entries) {
        output.add(entries);
        connection.place.flushSoon();
    }

    /** Output of the replica: the bytes, and then {@code rest}. */
    void deliver(
            OutputBatch.Kind kind,
            byte[] bytes,
            int offset,
            int length,
            int latencyMillis,
            List<Backlog.Entry> rest) {
        takeEarlierReplies();
        if (length > 0) {
            add(bytes, offset, length);
        }
        if (!rest.isEmpty()) {
            add(rest);
        }
        if (kind != OutputBatch.Kind.REPLY) {
            countOther(kind, length + Backlog.length(rest), rest, latencyMillis);
        }
    }

    /** Writes the next part of the output to the socket, if the lease allows it. */
    void flush() {
        if (connection.state() == ConnectionState.CLOSED) {
            return;
        }
        if (!gate.isOpen(connection.handle)) {
            scheduler.slow.add(connection);
            return;
        }
        try {
            if (output.flush()) {
                connection.renewIfPaused(true);
            }
            if (output.isBlocked() || output.hasBacklog()) {
                scheduler.slow.add(connection);
            }
            connection.closeIfDone();
            if (!output.isBlocked()
                    && (output.hasBacklog()
                            || (connection.isOpen() && connection.flow().mayResume()))) {
                connection.place.defer();
            }
        } catch (RuntimeException | Error e) {
            connection.fail(e);
        }
    }

    void countSent(long latencyMillis) {
        countFrame(-1, latencyMillis);
    }

    /**
     * @param bytes the length of a reply of the replica; -1 for any other frame
     */
    void countFrame(int bytes, long latencyMillis) {
        lane.stats.countSent(bytes);
        connection
                .stats()
                .onSent(scheduler.context.replica.lastZxid(), latencyMillis, lane.nowMillis());
    }

    private void countOther(
            OutputBatch.Kind kind, long bytes, List<Backlog.Entry> rest, int latencyMillis) {
        int frames = bytes > 0 ? 1 : 0;
        if (kind == OutputBatch.Kind.EVENT) {
            frames = ((EventBlock.Selection) rest.getFirst()).events();
            lane.stats.countEventBytes((int) bytes);
            connection.load.events((int) bytes);
        }
        for (int i = 0; i < frames; i++) {
            countSent(latencyMillis);
        }
    }
}
