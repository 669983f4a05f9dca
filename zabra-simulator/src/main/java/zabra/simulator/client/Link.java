package zabra.simulator.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.WatcherEvent;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Connection;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Frames;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.World;

/**
 * The client's end of one connection. It frames requests, matches replies with them, pings, and
 * tells the checks all that it sees.
 */
final class Link implements Network.Receiver {
    private static final String IN_ORDER = "replies are in the order of requests";

    /** The client. It hears nothing of a link that it has left. */
    interface Owner {
        void welcomed(ConnectResponse response);

        void sawZxid(long zxid);

        void completed(Operation operation);

        /** The connection broke or fell silent, and is closed. */
        void lost();
    }

    private record Sent(Operation operation, long micros) {}

    private final World world;
    private final Checks checks;
    private final Incarnation life;
    private final Socket socket;
    private final Connection connection;
    private final Owner owner;
    private final boolean pingsWhileWaiting;
    private final Frames frames = new Frames();
    private final JuteWriter out = new JuteWriter();
    private final ArrayDeque<Sent> outstanding = new ArrayDeque<>();

    /** When the pings were sent that may have no reply yet. */
    private final ArrayDeque<Long> pings = new ArrayDeque<>();

    private int requests;
    private long heardMicros;

    /** The zxid of the last reply to a request. */
    private long answeredZxid;

    /** When the client last began to read again; the largest value while it reads nothing. */
    private long readsSinceMicros = Long.MIN_VALUE;

    Link(
            World world,
            Checks checks,
            Incarnation life,
            Socket socket,
            Connection connection,
            Owner owner,
            boolean pingsWhileWaiting) {
        this.world = world;
        this.checks = checks;
        this.life = life;
        this.socket = socket;
        this.connection = connection;
        this.owner = owner;
        this.pingsWhileWaiting = pingsWhileWaiting;
        this.heardMicros = now();
    }

    private long now() {
        return world.time().nowMicros();
    }

    Connection connection() {
        return connection;
    }

    int outstanding() {
        return outstanding.size();
    }

    /** Counts a request of this connection, from 1. */
    int nextNumber() {
        return ++requests;
    }

    /** Whether the client believes in this connection, and nothing has delayed its input. */
    boolean seemsAlive() {
        long lately = 2_000L * connection.timeoutMillis();
        return !timesOutWithin(world.network().delayMaxMicros())
                && readsSinceMicros < now() - lately
                && !world.network().wasCut(life.host(), connection.server(), lately);
    }

    /** Whether the client gives up the connection within that time, unless it hears something. */
    private boolean timesOutWithin(long moreMicros) {
        return now() + moreMicros - heardMicros >= connection.timeoutMillis() * 2000L / 3;
    }

    // ---- sending. Nothing leaves before flush

    void connect(ConnectRequest request) {
        int frame = out.beginFrame();
        request.write(out);
        out.endFrame(frame);
        checks.connecting(connection);
        watchSilence(false);
    }

    void login(String userAndPassword) {
        int frame = begin(RequestHeader.AUTH_XID, OpCode.AUTH);
        out.writeInt(0)
                .writeString("digest")
                .writeBuffer(userAndPassword.getBytes(StandardCharsets.UTF_8));
        out.endFrame(frame);
        connection.addLogin(userAndPassword);
    }

    Operation ask(int xid, Script.Request request) {
        byte[] body = request.body();
        Operation operation = new Operation(connection, xid, request.op(), request.path(), body);
        outstanding.add(new Sent(operation, now()));
        checks.invoked(operation);
        int frame = begin(xid, request.op());
        out.writeBytes(body, 0, body.length);
        out.endFrame(frame);
        return operation;
    }

    private int begin(int xid, OpCode op) {
        int frame = out.beginFrame();
        out.writeInt(xid).writeInt(op.code());
        return frame;
    }

    void flush() {
        socket.send(out.toByteArray());
        out.clear();
    }

    /** Pings after a third of the timeout, and gives up after two thirds of silence. */
    private void watchSilence(boolean accepted) {
        life.after(
                connection.timeoutMillis() * 1000L / 3,
                () -> {
                    if (connection.isClosed() || accepted != connection.isAccepted()) {
                        return;
                    }
                    if (timesOutWithin(0)) {
                        fail("hears nothing");
                        return;
                    }
                    if (accepted && (pingsWhileWaiting || outstanding.isEmpty())) {
                        out.endFrame(begin(RequestHeader.PING_XID, OpCode.PING));
                        pings.add(now());
                        flush();
                    }
                    watchSilence(accepted);
                });
    }

    /** The client reads nothing for so long, but still sends. */
    void stopReading(long micros) {
        if (readsSinceMicros != Long.MAX_VALUE) {
            readsSinceMicros = Long.MAX_VALUE;
            connection.setSlow();
            socket.reading(false);
            life.after(
                    micros,
                    () -> {
                        readsSinceMicros = now();
                        socket.reading(true);
                    });
        }
    }

    /** The client gives up all open requests at once, and closes the socket after that time. */
    void close(long afterMicros) {
        connection.setClosed();
        outstanding.forEach(sent -> sent.operation.lost());
        outstanding.clear();
        if (afterMicros == 0) {
            socket.close();
        } else {
            life.after(afterMicros, socket::closeOrReset);
        }
    }

    private void fail(String why) {
        world.trace().line(life.name(), why);
        checks.disconnected(connection, why);
        owner.lost();
    }

    // ---- receiving

    @Override
    public void bytes(byte[] bytes) {
        if (connection.isClosed()) {
            return;
        }
        if (timesOutWithin(0)) {
            fail("hears nothing");
            return;
        }
        heardMicros = now();
        for (JuteReader frame : frames.take(bytes)) {
            if (connection.isClosed()) {
                return;
            }
            if (connection.isAccepted()) {
                reply(frame);
            } else {
                owner.welcomed(ConnectResponse.read(frame));
                watchSilence(true);
            }
        }
    }

    @Override
    public void closed() {
        if (!connection.isClosed()) {
            fail("lost its connection");
        }
    }

    private void reply(JuteReader in) {
        ReplyHeader header = ReplyHeader.read(in);
        switch (header.xid()) {
            case ReplyHeader.NOTIFICATION_XID -> event(header, WatcherEvent.read(in));
            case RequestHeader.PING_XID -> pinged(header, in);
            case RequestHeader.AUTH_XID -> requireEmpty(OpCode.AUTH, header, in);
            default -> answer(header, in);
        }
    }

    private void requireEmpty(OpCode op, ReplyHeader header, JuteReader in) {
        if (header.error() != 0 || in.remaining() > 0) {
            throw new Violation("a reply belongs to its request", connection + " got " + header);
        }
        world.trace()
                .line(
                        life.name(),
                        header.zxid(),
                        () -> connection + " xid " + header.xid() + " " + op + " -> OK");
    }

    private void pinged(ReplyHeader header, JuteReader in) {
        requireEmpty(OpCode.PING, header, in);
        heard(header);
        if (outstanding.isEmpty() && !pings.isEmpty()) {
            checks.answered(connection, pings.remove());
        }
    }

    private void heard(ReplyHeader header) {
        checks.heard(connection, header.zxid());
        owner.sawZxid(header.zxid());
    }

    private void event(ReplyHeader header, WatcherEvent event) {
        world.trace()
                .line(
                        life.name(),
                        header.zxid(),
                        () -> "is told " + event.type() + " of " + event.path());
        checks.event(connection, event.path(), event.type(), header.zxid());
        connection.session().fired(event.path(), event.type());
    }

    private void answer(ReplyHeader header, JuteReader in) {
        checks.counts().checked(IN_ORDER);
        Sent sent = outstanding.poll();
        if (sent == null || sent.operation.xid() != header.xid()) {
            throw new Violation(
                    IN_ORDER,
                    connection + " got " + header + " to " + (sent == null ? "nothing" : sent));
        }
        Operation operation = sent.operation;
        operation.answered(header.zxid(), checks.errorOf(operation, header, in, answeredZxid), in);
        answeredZxid = header.zxid();
        world.trace().line(life.name(), 31 * header.zxid() + header.error(), operation::toString);
        while (!pings.isEmpty() && pings.element() < sent.micros) {
            pings.remove();
        }
        heard(header);
        checks.completed(operation);
        checks.answered(connection, sent.micros);
        connection.session().updateWatches(operation);
        owner.completed(operation);
    }
}
