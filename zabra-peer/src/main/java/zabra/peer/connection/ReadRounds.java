package zabra.peer.connection;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.limits.Limit;
import zabra.peer.load.ClientInfo;
import zabra.peer.output.Backlog;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.ReplyHeader;
import zabra.protocol.txn.RequestRecord;

/**
 * Makes reads linearizable. All reads that wait on a lane share one round: a sync that the lane
 * sends after they have arrived. When it is answered, the tree has every transaction that was
 * committed before. No clock is involved.
 *
 * <p>The replica treats the lane like a client, so a round survives an election as any sync does.
 * Lane thread only.
 */
final class ReadRounds implements ClientHandle.Connection {
    private static final byte[] SYNC_BODY = new JuteWriter().writeString(Paths.ROOT).toByteArray();

    private final Lane lane;
    private ClientHandle handle;
    private boolean ending;
    private List<Ticket> waiting = new ArrayList<>();
    private List<Ticket> running = new ArrayList<>();

    /** The connection that reports name if the round is slow. */
    private volatile ClientConnection first;

    /** How much of one connection's input had arrived before its last round. */
    final class Ticket {
        private final ClientConnection connection;
        private long coveredBytes;
        private ErrorCode result;

        Ticket(ClientConnection connection) {
            this.connection = connection;
        }

        /**
         * The result of the round that covers the current frame. Null if the connection pauses for
         * the next round.
         */
        ErrorCode await() {
            if (connection.input.frameEnd() <= coveredBytes) {
                return result;
            }
            connection.waits.begin(WaitReason.READ_ROUND);
            connection.flow().pauseBriefly();
            waiting.add(this);
            return null;
        }

        private void answered(ErrorCode error) {
            result = error;
            connection.waits.end(WaitReason.READ_ROUND);
            connection.resumeSoon();
        }
    }

    ReadRounds(Lane lane) {
        this.lane = lane;
        handle = new ClientHandle(this, lane.mailbox());
    }

    /** Begins a round if reads wait and none is running. The caller must hold no lock. */
    void start() {
        if (waiting.isEmpty() || !running.isEmpty()) {
            return;
        }
        List<Ticket> empty = running;
        running = waiting;
        waiting = empty;
        for (Ticket ticket : running) {
            ticket.coveredBytes = ticket.connection.input.receivedBytes();
        }
        first = running.getFirst().connection;
        lane.context.replica.enqueue(
                new ClientRequest(
                        handle,
                        first.sessionId(),
                        0,
                        OpCode.SYNC,
                        RequestRecord.copyOf(SYNC_BODY),
                        List.of(),
                        lane.context.clock.monotonicMicros(),
                        0));
        lane.context.replica.help();
    }

    /** An abort can be delivered twice. Only the delivery after this call ends the round. */
    @Override
    public void completed(int requestBytes) {
        ending = true;
    }

    @Override
    public void countReply(int bytes, int latencyMillis) {}

    @Override
    public void deliver(
            OutputBatch.Kind kind,
            byte[] bytes,
            int offset,
            int length,
            int latencyMillis,
            List<Backlog.Entry> rest) {
        if (!ending) {
            return;
        }
        ending = false;
        if (kind == OutputBatch.Kind.REPLY) {
            ErrorCode result =
                    ErrorCode.of(
                            ReplyHeader.read(
                                            new JuteReader()
                                                    .wrap(
                                                            bytes,
                                                            offset + Integer.BYTES,
                                                            ReplyHeader.LENGTH))
                                    .error());
            for (Ticket ticket : running) {
                ticket.answered(result);
            }
        } else {
            running.forEach(ticket -> ticket.connection.close(CloseReason.ABORTED));
            // The replica refuses all requests of a handle that it has aborted.
            handle = new ClientHandle(this, lane.mailbox());
        }
        running.clear();
    }

    @Override
    public void disconnect(Limit limit) {
        throw new IllegalStateException("a round has reached the limit " + limit);
    }

    @Override
    public List<Id> identities() {
        return List.of();
    }

    @Override
    public String remoteAddress() {
        return first.remoteAddress();
    }

    @Override
    public ClientInfo info() {
        return first.info();
    }
}
