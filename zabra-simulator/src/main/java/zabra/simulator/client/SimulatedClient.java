package zabra.simulator.client;

import java.util.ArrayDeque;
import java.util.List;
import zabra.consensus.quorum.Member;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.WatcherEvent;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Session;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.Trace;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;

/**
 * A client as ZooKeeper's own behaves: keeps a session, over one server after the other, sets its
 * watches anew when it comes back, and asks for something all the time. Now and then it changes its
 * server, closes its session, or walks away from it. Some choose other xids, or return with another
 * timeout.
 */
public final class SimulatedClient {
    private static final int OUTSTANDING_MAX = 8;

    /** How a client numbers its requests. */
    public enum Xids {
        /** From 1 in each session, as ZooKeeper's Java client does. */
        RISING,
        /** From 1 on each connection, as Kazoo does. */
        RESTARTING,
        ZERO,
        /** Downwards on each connection, below the numbers that the protocol reserves. */
        NEGATIVE;

        private int of(int inSession, int onConnection) {
            return switch (this) {
                case RISING -> inSession;
                case RESTARTING -> onConnection;
                case ZERO -> 0;
                case NEGATIVE -> -100 - onConnection;
            };
        }
    }

    /** A request that was sent, null for one about watches, and whether it may leave a watch. */
    private record Sent(Operation operation, boolean watch) {}

    private final String name;
    private final VirtualTime time;
    private final Trace trace;
    private final Dice dice;
    private final Network network;
    private final Checks checks;
    private final Incarnation life;
    private final Script script;
    private final long thinkMicrosMax;
    private final boolean acceptsReadOnly;

    private final ArrayDeque<Sent> outstanding = new ArrayDeque<>();
    private List<String> servers;
    private int timeoutMillis;
    private Xids xids = Xids.RISING;

    /** The client asks for a random timeout up to this on each connection; 0 if it keeps one. */
    private int timeoutMillisMax;

    private Socket socket;
    private Frames frames;
    private boolean connected;
    private boolean resting;
    private Session session;
    private byte[] password = new byte[ConnectResponse.PASSWORD_LENGTH];
    private long lastZxid;
    private int requestsInSession;
    private int requestsOnConnection;
    private int grantedMillis;
    private long heardMicros;
    private long dials;
    private long answered;
    private long acknowledged;
    private int parents;

    /**
     * @param servers addresses to dial
     * @param timeoutMillis of the session, as asked for
     * @param thinkMicrosMax the usual most between two requests
     * @param acceptsReadOnly whether a server without a leader will do, for a while
     * @param candidates the servers that it makes members; empty for a membership that stays
     */
    public SimulatedClient(
            String name,
            World world,
            Checks checks,
            List<String> servers,
            int timeoutMillis,
            long thinkMicrosMax,
            boolean acceptsReadOnly,
            List<Member> candidates) {
        this.name = name;
        this.time = world.time();
        this.trace = world.trace();
        this.dice = world.dice().named(name);
        this.network = world.network();
        this.checks = checks;
        this.servers = servers;
        this.timeoutMillis = timeoutMillis;
        this.thinkMicrosMax = thinkMicrosMax;
        this.acceptsReadOnly = acceptsReadOnly;
        this.life = new Incarnation(time, name, name, SimulatedClient::failed);
        this.script = new Script(name, this.dice, candidates);
    }

    private static void failed(Throwable cause) {
        if (cause instanceof Violation violation) {
            throw violation;
        }
        throw new Violation("a client understands what it is sent", cause.toString(), cause);
    }

    public String name() {
        return name;
    }

    /** Requests that were answered. */
    public long answered() {
        return answered;
    }

    /** Writes that were answered without an error. */
    public long acknowledged() {
        return acknowledged;
    }

    public boolean isConnected() {
        return connected;
    }

    private boolean seemsConnected(Session asked) {
        return connected
                && asked == session
                && !timesOutWithin(network.delayMaxMicros())
                && !network.wasCut(name, socket.remoteHost(), 2_000L * grantedMillis);
    }

    /** Whether the client gives up its connection within that time, unless it hears something. */
    private boolean timesOutWithin(long moreMicros) {
        return time.nowMicros() + moreMicros - heardMicros >= grantedMillis * 2000L / 3;
    }

    private void giveUp() {
        trace.line(name, "hears nothing");
        leave();
        redial();
    }

    public void start() {
        Dice habits = dice.named("habits");
        if (habits.oneIn(2)) {
            xids = habits.pick(List.of(Xids.RESTARTING, Xids.RESTARTING, Xids.ZERO, Xids.NEGATIVE));
        }
        if (habits.oneIn(4)) {
            timeoutMillisMax = timeoutMillis;
        }
        life.after(dice.between(0L, 1_000_000L), this::dial);
        life.after(thinkMicrosMax, this::think);
    }

    /** Asks for nothing any more and gives up its session without a word. */
    public void walkAway() {
        resting = true;
        leave();
        session = null;
    }

    /** Starts again without a session, and forgets what it has seen. */
    public void restart() {
        leave();
        forgetSession();
        parents = 0;
        redial();
    }

    void setXids(Xids chosen) {
        xids = chosen;
    }

    /** Closes the connection, and returns to the session at that address. */
    void moveTo(String server, int askedMillis) {
        leave();
        servers = List.of(server);
        timeoutMillis = askedMillis;
        dial();
    }

    // ---- the connection

    void dial() {
        if (socket != null || (resting && session == null)) {
            return;
        }
        String server = dice.pick(servers);
        long dial = ++dials;
        network.dial(
                life,
                server,
                made -> {
                    Receiver receiver = new Receiver(made);
                    if (dial == dials && socket == null) {
                        established(made);
                    } else {
                        made.close();
                    }
                    return receiver;
                },
                () -> {
                    if (dial == dials) {
                        redial();
                    }
                });
    }

    private void redial() {
        long dial = dials;
        life.after(
                dice.between(1_000L, 300_000L),
                () -> {
                    if (dial == dials) {
                        dial();
                    }
                });
    }

    private void established(Socket made) {
        socket = made;
        frames = new Frames();
        heardMicros = time.nowMicros();
        requestsOnConnection = 0;
        if (timeoutMillisMax > 0) {
            timeoutMillis = dice.between(timeoutMillisMax / 8, timeoutMillisMax);
        }
        grantedMillis = timeoutMillis;
        JuteWriter out = new JuteWriter();
        new ConnectRequest(
                        0,
                        lastZxid,
                        timeoutMillis,
                        session == null ? 0 : session.id(),
                        password,
                        true,
                        acceptsReadOnly)
                .write(out);
        send(out);
        watchSilence(made);
    }

    /**
     * Pings after a third of the timeout, and gives a connection up after two thirds of silence.
     */
    private void watchSilence(Socket watched) {
        life.after(
                grantedMillis * 1000L / 3,
                () -> {
                    if (socket != watched) {
                        return;
                    }
                    if (timesOutWithin(0)) {
                        giveUp();
                        return;
                    }
                    if (connected) {
                        send(
                                new JuteWriter()
                                        .writeInt(RequestHeader.PING_XID)
                                        .writeInt(OpCode.PING.code()));
                    }
                    watchSilence(watched);
                });
    }

    void leave() {
        if (socket != null) {
            socket.close();
        }
        lost();
    }

    private void lost() {
        socket = null;
        connected = false;
        dials++;
        outstanding.forEach(sent -> {
            if (sent.operation != null) {
                sent.operation.lost();
            }
        });
        outstanding.clear();
        if (session != null && session.isReadOnly()) {
            forgetSession();
            parents = 0;
        }
    }

    private void send(JuteWriter content) {
        JuteWriter out = new JuteWriter(content.position() + 4);
        int frame = out.beginFrame();
        out.writeBytes(content.array(), 0, content.position());
        out.endFrame(frame);
        socket.send(out.toByteArray());
    }

    /** One connection's other end. */
    private final class Receiver implements Network.Receiver {
        private final Socket mine;

        Receiver(Socket mine) {
            this.mine = mine;
        }

        @Override
        public void bytes(byte[] bytes) {
            if (socket == mine && timesOutWithin(0)) {
                giveUp();
            } else if (socket == mine) {
                heardMicros = time.nowMicros();
                for (JuteReader frame : frames.take(bytes)) {
                    if (socket == mine) {
                        received(frame);
                    }
                }
            }
        }

        @Override
        public void closed() {
            if (socket == mine) {
                trace.line(name, "lost its connection");
                lost();
                redial();
            }
        }
    }

    private void received(JuteReader in) {
        if (connected) {
            reply(in);
        } else {
            welcome(ConnectResponse.read(in));
        }
    }

    private void welcome(ConnectResponse response) {
        if (response.isRefused()) {
            trace.line(name, "lost its session");
            forgetSession();
            leave();
            redial();
            return;
        }
        if (session == null) {
            session = new Session(name, response.sessionId(), this::seemsConnected);
            password = response.password();
            requestsInSession = 0;
        } else if (session.id() != response.sessionId()) {
            throw new Violation(
                    "a session comes back as itself",
                    session + " became 0x" + Long.toHexString(response.sessionId()));
        }
        if (response.readOnly()) {
            session.onlyReads();
        }
        grantedMillis = response.timeoutMillis();
        connected = true;
        trace.line(
                name,
                "has session 0x%x%s"
                        .formatted(session.id(), session.isReadOnly() ? ", only to read" : ""));
        if (session.isReadOnly()) {
            seekLeader(socket);
        }
        if (!session.watches().isEmpty()) {
            setWatches();
        }
    }

    /** A session to read is for one connection; ZooKeeper's own client looks for a better one. */
    private void seekLeader(Socket readOnly) {
        life.after(
                dice.between(10_000L, 3_000_000L),
                () -> {
                    if (socket == readOnly) {
                        leave();
                        redial();
                    }
                });
    }

    private void forgetSession() {
        session = null;
        lastZxid = 0;
        password = new byte[ConnectResponse.PASSWORD_LENGTH];
    }

    private void setWatches() {
        outstanding.add(new Sent(null, false));
        send(Results.rearming(session, lastZxid));
    }

    // ---- requests

    private void think() {
        life.after(dice.between(100L, thinkMicrosMax), this::think);
        if (!connected || resting || outstanding.size() >= OUTSTANDING_MAX) {
            return;
        }
        if (parents < Script.PARENTS.size()) {
            ask(script.createParent(Script.PARENTS.get(parents++)));
        } else if (dice.oneIn(300)) {
            ask(Script.closeSession());
        } else if (dice.oneIn(300)) {
            trace.line(name, "walks away from its session");
            leave();
            forgetSession();
            redial();
        } else if (dice.oneIn(200)) {
            trace.line(name, "leaves its server");
            leave();
            dial();
        } else {
            ask(script.next());
        }
    }

    Operation ask(Script.Request request) {
        int xid = xids.of(++requestsInSession, ++requestsOnConnection);
        Operation operation =
                new Operation(session, xid, request.op(), request.path(), request.data());
        outstanding.add(new Sent(operation, request.watch()));
        checks.invoked(operation);
        send(
                new JuteWriter()
                        .writeInt(xid)
                        .writeInt(request.op().code())
                        .writeBytes(request.body(), 0, request.body().length));
        return operation;
    }

    // ---- replies

    private void reply(JuteReader in) {
        ReplyHeader header = ReplyHeader.read(in);
        switch (header.xid()) {
            case ReplyHeader.NOTIFICATION_XID -> event(header, WatcherEvent.read(in));
            case RequestHeader.PING_XID -> heard(header);
            case RequestHeader.SET_WATCHES_XID -> {
                next(header, null);
                checks.rearmed(session, header.zxid());
                heard(header);
            }
            default -> answer(header, in);
        }
    }

    private void heard(ReplyHeader header) {
        checks.heard(session, header.zxid());
        lastZxid = Math.max(lastZxid, header.zxid());
    }

    private void event(ReplyHeader header, WatcherEvent event) {
        trace.line(name, "is told " + event.type() + " of " + event.path());
        checks.event(session, event.path(), event.type(), header.zxid());
        session.fired(event.path(), event.type());
    }

    private Sent next(ReplyHeader header, Integer expectedXid) {
        Sent sent = outstanding.poll();
        boolean fits =
                sent != null
                        && (sent.operation == null
                                ? expectedXid == null
                                : Integer.valueOf(sent.operation.xid()).equals(expectedXid));
        if (!fits) {
            throw new Violation(
                    "replies are in the order of requests",
                    name + " got " + header + " to " + (sent == null ? "nothing" : sent));
        }
        return sent;
    }

    private void answer(ReplyHeader header, JuteReader in) {
        Sent sent = next(header, header.xid());
        Operation operation = sent.operation;
        operation.answered(header.zxid(), header.error());
        if (header.error() == 0) {
            Results.read(operation, in);
        }
        trace.line(name, operation.toString());
        heard(header);
        checks.completed(operation);
        answered++;
        if (operation.isWrite() && operation.isOk()) {
            acknowledged++;
        }
        if (operation.op() == OpCode.CLOSE_SESSION) {
            leave();
            forgetSession();
            redial();
        } else if (sent.watch) {
            Session.WatchKind kind = Results.watch(operation);
            if (kind != null) {
                session.watches()
                        .putIfAbsent(new Session.Watch(kind, operation.path()), header.zxid());
            }
        }
    }
}
