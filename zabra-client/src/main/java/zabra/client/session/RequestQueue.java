package zabra.client.session;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.stream.Stream;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

/** The requests without a reply, in the order of the calls. The sent ones come first. */
final class RequestQueue {
    /** By default, a server closes the connection after a longer request. */
    private static final int SERVER_BYTES_MAX = 0xfffff;

    private static final int IDLE_REQUESTS_MAX = 3;
    private static final int IDLE_BYTES_MAX = 2048;

    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private final ArrayDeque<Request> sent = new ArrayDeque<>();
    private final Lease lease;
    private long sentBytes;
    private int xid;

    RequestQueue(Lease lease) {
        this.lease = lease;
    }

    void add(Request request, long now) {
        request.submittedMillis = now;
        waiting.add(request);
    }

    void sendTo(Connection connection, long now) {
        while (!waiting.isEmpty() && maySend(waiting.getFirst())) {
            Request request = waiting.removeFirst();
            if (request.onSend()) {
                request.number(request.op() == OpCode.AUTH ? RequestHeader.AUTH_XID : nextXid());
                request.stamp = lease.stamp(now);
                sent.add(request);
                sentBytes += request.length();
                connection.send(
                        request.frame,
                        sent.size() <= IDLE_REQUESTS_MAX && sentBytes <= IDLE_BYTES_MAX,
                        now);
            }
        }
    }

    /**
     * Credentials travel alone: their reply would overtake others, and nothing may follow a
     * refusal.
     */
    private boolean maySend(Request next) {
        return sent.isEmpty() || (next.op() != OpCode.AUTH && sent.getLast().op() != OpCode.AUTH);
    }

    private int nextXid() {
        xid = xid == Integer.MAX_VALUE ? 1 : xid + 1;
        return xid;
    }

    /** Passes a reply to its request, and returns the operation. */
    OpCode answer(ReplyHeader header, JuteReader body, long now) {
        Request request = sent.peek();
        if (request == null || request.xid != header.xid()) {
            throw new MarshallingException(
                    "the reply to request "
                            + header.xid()
                            + " came for "
                            + (request == null ? "none" : request.xid));
        }
        boolean succeeded = request.onReply(header.error(), body);
        sent.remove();
        sentBytes -= request.length();
        Lease.Stamp stamp = Objects.requireNonNull(request.stamp);
        if (succeeded && request.op() != OpCode.AUTH) {
            lease.onAnswer(stamp, now);
            lease.onSuccess(request.op(), stamp);
        }
        return request.op();
    }

    Stream<Request> stream() {
        return Stream.concat(sent.stream(), waiting.stream());
    }

    boolean hasSent(long submittedByMillis) {
        return startsBy(sent, submittedByMillis);
    }

    boolean hasWaiting(long submittedByMillis) {
        return startsBy(waiting, submittedByMillis);
    }

    private static boolean startsBy(ArrayDeque<Request> queue, long millis) {
        return !queue.isEmpty() && queue.getFirst().submittedMillis <= millis;
    }

    void failSent(long submittedByMillis, ErrorCode code, String reason) {
        while (hasSent(submittedByMillis)) {
            Request request = sent.remove();
            sentBytes -= request.length();
            String hint =
                    request.length() > SERVER_BYTES_MAX
                            ? "; the request has "
                                    + request.length()
                                    + " bytes, and servers take "
                                    + SERVER_BYTES_MAX
                                    + " unless their jute.maxbuffer says more"
                            : "";
            request.onFailure(code, reason + hint, true);
        }
    }

    void failWaiting(long submittedByMillis, ErrorCode code, String reason) {
        while (hasWaiting(submittedByMillis)) {
            waiting.remove().onFailure(code, reason, false);
        }
    }
}
