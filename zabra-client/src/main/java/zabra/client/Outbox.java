package zabra.client;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

/**
 * The requests that have no reply yet: some wait for a connection, the others are on one.
 * Thread-safe. Nobody's code is called under its lock.
 */
final class Outbox {
    /** A longer request makes a server close the connection, unless it was told otherwise. */
    private static final int SERVERS_TAKE = 0xfffff;

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final Queue<Call<?>> sent = new ArrayDeque<>();

    /** Their replies overtake the others. */
    private final Queue<Call<?>> auths = new ArrayDeque<>();

    private JuteWriter bytes = new JuteWriter();
    private FrameSocket wire;
    private int xid;

    /** Why no request is taken any more; null as long as they are. */
    private End end;

    private record Waiting(Call<?> call, long since) {}

    private record End(ErrorCode code, String why) {}

    /** Takes a request; it fails at once where the session is over. */
    void submit(Call<?> call) {
        End refusal = accept(call);
        if (refusal != null) {
            call.fail(refusal.code(), refusal.why());
        }
    }

    private synchronized End accept(Call<?> call) {
        if (end == null) {
            if (wire == null) {
                waiting.add(new Waiting(call, System.nanoTime()));
            } else {
                send(call);
            }
        }
        return end;
    }

    private void send(Call<?> call) {
        if (call.op() == OpCode.AUTH) {
            call.writeTo(bytes, RequestHeader.AUTH_XID);
            auths.add(call);
        } else {
            xid = xid == Integer.MAX_VALUE ? 1 : xid + 1;
            call.writeTo(bytes, xid);
            sent.add(call);
        }
        notifyAll();
    }

    /** From now on requests go there, those that waited first. */
    synchronized void open(FrameSocket next) {
        wire = next;
        waiting.forEach(each -> send(each.call()));
        waiting.clear();
    }

    /** Whether there is a connection. */
    synchronized boolean isOpen() {
        return wire != null;
    }

    /**
     * Waits for something to send.
     *
     * @param from where it is to be sent
     * @param spare empty, becomes what the next requests are written to
     * @return requests; none after {@code idleMillis} without any; null where {@code from} is not
     *     in use any more
     */
    synchronized JuteWriter take(FrameSocket from, JuteWriter spare, long idleMillis)
            throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(idleMillis);
        while (wire == from && bytes.position() == 0) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                return spare;
            }
            wait(left);
        }
        if (wire != from) {
            return null;
        }
        JuteWriter full = bytes;
        bytes = spare;
        return full;
    }

    /** The request that a reply is for. */
    synchronized Call<?> answered(int number) throws IOException {
        Call<?> call = number == RequestHeader.AUTH_XID ? auths.poll() : sent.poll();
        if (call == null || call.xid() != number) {
            throw new IOException(
                    "the reply to request "
                            + number
                            + " came for "
                            + (call == null ? "none" : call.xid()));
        }
        return call;
    }

    /** The connection is gone, and nobody knows what became of the requests on it. */
    void close(String why) {
        for (Call<?> call : lose()) {
            String length =
                    call.length() > SERVERS_TAKE
                            ? "; the request has "
                                    + call.length()
                                    + " bytes, and servers take "
                                    + SERVERS_TAKE
                                    + " unless their jute.maxbuffer says more"
                            : "";
            call.fail(
                    ErrorCode.CONNECTIONLOSS,
                    "the connection broke before the reply: " + why + length);
        }
    }

    private synchronized Collection<Call<?>> lose() {
        List<Call<?>> lost = new ArrayList<>(auths);
        lost.addAll(sent);
        auths.clear();
        sent.clear();
        bytes.clear();
        wire = null;
        notifyAll();
        return lost;
    }

    /** Fails the requests that wait for a connection since {@code millis} or longer. */
    void giveUp(long millis, String why) {
        for (Call<?> call : removeOlder(millis)) {
            call.fail(ErrorCode.CONNECTIONLOSS, why);
        }
    }

    private synchronized Collection<Call<?>> removeOlder(long millis) {
        long now = System.nanoTime();
        List<Call<?>> old = new ArrayList<>();
        while (!waiting.isEmpty()
                && now - waiting.peek().since() >= TimeUnit.MILLISECONDS.toNanos(millis)) {
            old.add(waiting.poll().call());
        }
        return old;
    }

    /** Waits a while, or until the session is over. */
    synchronized void pause(long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (long left = millis;
                end == null && left > 0;
                left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())) {
            wait(left);
        }
    }

    /** The session is over: all requests fail, also those to come. */
    void end(ErrorCode code, String why) {
        Collection<Call<?>> lost;
        synchronized (this) {
            if (end != null) {
                return;
            }
            end = new End(code, why);
            lost = lose();
            waiting.forEach(each -> lost.add(each.call()));
            waiting.clear();
        }
        lost.forEach(call -> call.fail(code, why));
    }
}
