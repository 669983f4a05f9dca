package zabra.client.session;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.WatcherEvent;

/** One connection to a server. It splits the input into frames, sends pings and notices silence. */
final class Connection implements Driver.Receiver {
    private static final JuteWriter PING =
            Frames.request(RequestHeader.PING_XID, OpCode.PING, out -> {});

    private final SessionMachine session;
    private final Driver driver;
    private final Address address;
    private final Timeouts timeouts;
    private final Lease lease;
    private final Driver.Channel channel;
    private final Frames input = new Frames();
    private final ArrayDeque<Lease.Stamp> pings = new ArrayDeque<>();
    private final Lease.Stamp opened;
    private boolean attached;
    private boolean closed;
    private int unanswered;
    private long heardMillis;
    private long pingedMillis;
    private long tickedMillis;

    /** Since when the server owes an answer and has sent nothing. */
    private long silentSinceMillis;

    Connection(
            SessionMachine session,
            Driver driver,
            Address address,
            Timeouts timeouts,
            Lease lease) {
        this.session = session;
        this.driver = driver;
        this.address = address;
        this.timeouts = timeouts;
        this.lease = lease;
        long openedMillis = driver.nowMillis();
        opened = lease.stamp(openedMillis);
        pingedMillis = openedMillis;
        tickedMillis = openedMillis;
        channel = driver.connect(address, this);
    }

    Address address() {
        return address;
    }

    boolean isClosed() {
        return closed;
    }

    void send(JuteWriter frame, boolean idle, long now) {
        if (unanswered++ == 0) {
            silentSinceMillis = now;
        }
        channel.send(frame.array(), frame.position(), idle);
    }

    @Override
    public void onBytes(byte[] bytes, int length) {
        long now = driver.nowMillis();
        heardMillis = now;
        input.add(bytes, length);
        try {
            for (JuteReader frame = input.next(); frame != null && !closed; frame = input.next()) {
                onFrame(frame, now);
            }
        } catch (MarshallingException e) {
            if (input.wasTooLong()) {
                session.onReplyTooLong();
            }
            session.disconnect(
                    address.name() + " does not speak ZooKeeper's protocol: " + e.getMessage());
        }
        if (attached && !closed) {
            silentSinceMillis = now;
            session.onHeard(now);
        }
    }

    private void onFrame(JuteReader frame, long now) {
        if (!attached) {
            ConnectResponse response = ConnectResponse.read(frame);
            attached = true;
            unanswered--;
            session.onConnectResponse(this, response, opened.sentMillis());
            return;
        }
        ReplyHeader header = ReplyHeader.read(frame);
        if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
            session.onWatchEvent(WatcherEvent.read(frame), header.zxid());
        } else if (header.xid() != RequestHeader.PING_XID) {
            unanswered--;
            session.onReply(this, header, frame, now);
        } else if (!pings.isEmpty()) {
            unanswered--;
            Lease.Stamp stamp = pings.remove();
            if (header.error() == 0) {
                lease.onAnswer(stamp, now);
            }
        }
    }

    /**
     * Checks the timeouts. {@code ready} says whether the handshake is over. {@code requestBytes}
     * is the size of the oldest unanswered request.
     */
    void onTick(long now, boolean ready, int requestBytes) {
        // A pause of this process is not silence of the server.
        long late = Math.max(0, now - tickedMillis - 2 * timeouts.tickMillis());
        silentSinceMillis = Math.min(now, silentSinceMillis + late);
        tickedMillis = now;
        long silence = unanswered == 0 ? 0 : now - silentSinceMillis;
        long allowed = timeouts.silenceMillis() + timeouts.uploadMillis(requestBytes);
        if (!attached) {
            if (silence >= timeouts.connectMillis()) {
                session.onSilence("cannot connect to " + noAnswer(timeouts.connectMillis()));
            }
        } else if (now + timeouts.tickMillis() - heardMillis >= timeouts.silenceMillisMax()) {
            session.onSilence(noAnswer(timeouts.silenceMillisMax()));
        } else if (silence >= allowed) {
            session.onSilence(noAnswer(allowed));
        } else if (ready && now - pingedMillis >= timeouts.pingMillis()) {
            pingedMillis = now;
            pings.add(lease.stamp(now));
            send(PING, false, now);
        }
    }

    private String noAnswer(long millis) {
        return address.name() + ": no answer for " + millis + " ms";
    }

    @Override
    public void onConnectFailed(String reason) {
        session.disconnect("cannot connect to " + address.name() + ": " + reason);
    }

    @Override
    public void onClosed(@Nullable String reason) {
        if (attached) {
            session.disconnect(
                    address.name() + ": " + (reason == null ? "it closed the connection" : reason));
        } else {
            session.disconnect(
                    reason != null
                            ? address.name() + ": " + reason
                            : "the server closed the connection: it has no quorum, accepts no more"
                                    + " clients, has older data than this client has seen, or"
                                    + " requires TLS or a client certificate from an authority that"
                                    + " it trusts");
        }
    }

    void close() {
        closed = true;
        channel.close();
    }
}
