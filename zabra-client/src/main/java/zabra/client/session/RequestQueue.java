package zabra.client.session;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

/** The requests without a reply, in the order of the calls. Only urgent ones pass others. */
final class RequestQueue {
    /** By default, a server closes the connection after a longer request. */
    private static final int SERVER_BYTES_MAX = 0xfffff;

    private static final int IDLE_REQUESTS_MAX = 3;
    private static final int IDLE_BYTES_MAX = 2048;

    /** A request may itself be what breaks the connection. */
    private static final int SENDS_MAX = 4;

    private static final long ALL = Long.MAX_VALUE;

    private final ArrayDeque<Request> urgent = new ArrayDeque<>();
    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private final ArrayDeque<Request> sent = new ArrayDeque<>();
    private final AtomicLong misplacedReplies = new AtomicLong();
    private final Lease lease;
    private final SendWindow window;
    private long sentBytes;
    private int xid;

    /** Whether requests wait although the connection could take them. */
    private boolean holdsBack;

    RequestQueue(Lease lease, SendWindow window) {
        this.window = window;
        this.lease = lease;
    }

    void add(Request request, long now) {
        request.submittedMillis = now;
        (request.isUrgent() ? urgent : waiting).add(request);
    }

    /** {@code hasLocks} says whether the window applies. */
    void sendTo(Connection connection, boolean hasLocks, long now) {
        while (!urgent.isEmpty() && maySend(urgent.getFirst())) {
            Request request = urgent.removeFirst();
            if (!waiting.isEmpty()) {
                // The timeouts need the sent requests in the order of these times.
                request.submittedMillis =
                        Math.min(request.submittedMillis, waiting.getFirst().submittedMillis);
            }
            send(request, connection, now);
        }
        holdsBack = false;
        while (!waiting.isEmpty() && maySend(waiting.getFirst())) {
            Request next = waiting.getFirst();
            boolean fits =
                    !hasLocks
                            || sent.isEmpty()
                            || window.allows(sent.size() + 1, sentBytes + next.length(), now);
            if (!fits || !next.prepare()) {
                holdsBack = true;
                return;
            }
            send(waiting.removeFirst(), connection, now);
        }
    }

    private void send(Request request, Connection connection, long now) {
        if (request.sends++ > 0 || request.onSend()) {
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

    /** Any thread. */
    long misplacedReplies() {
        return misplacedReplies.get();
    }

    /** Passes a reply to its request, and returns the operation. */
    OpCode answer(ReplyHeader header, JuteReader body, long now) {
        Request request = sent.peek();
        if (request == null || request.xid != header.xid()) {
            misplacedReplies.incrementAndGet();
            throw new MarshallingException(
                    "the reply to request "
                            + header.xid()
                            + " came for "
                            + (request == null ? "none" : request.xid));
        }
        boolean succeeded = request.onReply(header.error(), body);
        sent.remove();
        sentBytes -= request.length();
        window.onAnswer(request.length(), now);
        Lease.Stamp stamp = Objects.requireNonNull(request.stamp);
        if (succeeded && request.op() != OpCode.AUTH) {
            lease.onAnswer(stamp, now);
            lease.onSuccess(request.op(), stamp);
        }
        return request.op();
    }

    Stream<Request> stream() {
        return Stream.of(sent, urgent, waiting).flatMap(ArrayDeque::stream);
    }

    int oldestSentBytes() {
        return sent.isEmpty() ? 0 : sent.getFirst().length();
    }

    boolean hasSent(long submittedByMillis) {
        return startsBy(sent, submittedByMillis);
    }

    boolean hasWaiting(long submittedByMillis) {
        return startsBy(urgent, submittedByMillis) || startsBy(waiting, submittedByMillis);
    }

    private static boolean startsBy(ArrayDeque<Request> queue, long millis) {
        return !queue.isEmpty() && queue.getFirst().submittedMillis <= millis;
    }

    /**
     * Requests that were held back fail with the sent ones. Otherwise a series of writes would
     * continue after a gap.
     */
    void onConnectionLost(String reason) {
        failOrRepeat(ErrorCode.CONNECTIONLOSS, reason, holdsBack);
    }

    /** The requests behind the one with the long reply lose their replies, too. */
    void onReplyTooLong() {
        sent.forEach(request -> request.replyTooLong = true);
    }

    /** No write moves to the next session, because it may rely on a lock of this one. */
    void onSessionReplaced(String reason) {
        failOrRepeat(ErrorCode.SESSIONEXPIRED, reason, true);
    }

    private void failOrRepeat(ErrorCode code, String reason, boolean failsUnsent) {
        Predicate<Request> repeats = request -> request.isRepeatable() && request.sends < SENDS_MAX;
        List<Request> kept =
                Stream.concat(
                                sent.stream().filter(repeats),
                                waiting.stream().filter(repeats.or(request -> !failsUnsent)))
                        .toList();
        sent.removeIf(repeats);
        failSent(ALL, code, reason);
        sentBytes = 0;
        if (failsUnsent) {
            waiting.removeIf(repeats);
            failWaiting(ALL, code, reason);
        }
        waiting.clear();
        waiting.addAll(kept);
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
            (startsBy(urgent, submittedByMillis) ? urgent : waiting)
                    .remove()
                    .onFailure(code, reason, false);
        }
    }
}
