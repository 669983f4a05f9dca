package zabra.simulator.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.consensus.quorum.Member;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.KeeperFlags;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Connection;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Permissions;
import zabra.simulator.check.Session;
import zabra.simulator.check.Violation;
import zabra.simulator.check.Watch;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.World;

/**
 * A client library. It keeps a session over one server after the other, and restores its logins and
 * watches on each. Its {@link Habits} say which real client it resembles, and its {@link Activity}
 * makes the requests.
 */
public final class SimulatedClient {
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

    private final String name;
    private final World world;
    private final Dice dice;
    private final Dice knocks;
    private final Checks checks;
    private final Incarnation life;
    private final long thinkMicrosMax;
    private final boolean acceptsReadOnly;
    private final List<Member> candidates;
    private final List<String> logins = new ArrayList<>();

    private List<String> servers;
    private int timeoutMillis;
    private Habits habits = Habits.PLAIN;
    private Xids xids = Xids.RISING;

    /** Null unless it was started. */
    private Activity activity;

    /** Null between two connections. */
    private Link link;

    /** The last read of Keeper's feature flags; null for none. */
    private Operation flagsRead;

    private boolean resting;
    private Session session;
    private byte[] password = new byte[ConnectResponse.PASSWORD_LENGTH];
    private long lastZxid;
    private int requestsInSession;
    private long dials;
    private long answered;
    private long acknowledged;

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
        this.world = world;
        this.dice = world.dice().named(name);
        this.knocks = dice.named("knocks");
        this.checks = checks;
        this.servers = servers;
        this.timeoutMillis = timeoutMillis;
        this.thinkMicrosMax = thinkMicrosMax;
        this.acceptsReadOnly = acceptsReadOnly;
        this.candidates = candidates;
        this.life = new Incarnation(world.time(), name, name, SimulatedClient::failed);
        if (checks.isLoginRequired()) {
            logins.add(dice.pick(Script.LOGINS));
        }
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

    /** Writes that went through the leader and were answered, also with a refusal. */
    public long acknowledged() {
        return acknowledged;
    }

    /** 0 while it has no session. */
    long sessionId() {
        return session == null ? 0 : session.id();
    }

    /** The watches that it has set, and that have not fired. */
    Set<Watch> watches() {
        return session == null ? Set.of() : session.watches();
    }

    public boolean isConnected() {
        return link != null && link.connection().isAccepted();
    }

    @SuppressWarnings("ReferenceEquality") // A session is itself.
    private boolean seemsConnected(Session asked) {
        return isConnected() && asked == session && link.seemsAlive();
    }

    /** Draws its habits, connects, and begins to make random requests. */
    public void start(int valueBytesMax) {
        habits = Habits.draw(dice.named("habits"));
        xids = habits.xids();
        if (dice.oneIn(3) && logins.isEmpty()) {
            logins.add(dice.pick(Script.LOGINS));
        }
        activity = new Activity(this, life, dice, habits, thinkMicrosMax, candidates);
        life.after(dice.between(0L, 1_000_000L), this::dial);
        activity.start(valueBytesMax);
    }

    /** Asks for nothing any more and gives up its session without a word. */
    public void walkAway() {
        resting = true;
        leave();
        session = null;
    }

    /** Walks away. Sometimes it still asks for its session, in a way that never succeeds. */
    public void dieOrKnock() {
        knockSometimes();
        walkAway();
    }

    /** Walks away, but asks for its session in that way until the session has ended. */
    void walkAway(Knock knock) {
        keepKnocking(knock);
        walkAway();
    }

    private void knockSometimes() {
        if (session != null && !knocks.oneIn(3)) {
            keepKnocking(Knock.draw(knocks, checks.isLoginRequired()));
        }
    }

    private void keepKnocking(Knock knock) {
        long id = session.id();
        world.trace().line(name, "knocks for session 0x" + Long.toHexString(id) + ": " + knock);
        new Knocker(
                        world.network(),
                        life,
                        knocks,
                        servers,
                        knock.frame(id, password, timeoutMillis))
                .knockWhile(() -> checks.history().model().isOpen(id));
    }

    /** Starts again without a session, and forgets what it has seen. */
    public void restart() {
        leave();
        forgetAll();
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

    void changeServer() {
        world.trace().line(name, "leaves its server");
        leave();
        dial();
    }

    void abandonSession() {
        world.trace().line(name, "walks away from its session");
        knockSometimes();
        endSession();
    }

    // ---- connections

    void dial() {
        if (link != null || resting) {
            return;
        }
        long dial = ++dials;
        world.network()
                .dial(
                        life,
                        dice.pick(servers),
                        Network.Dial.OF_CLIENT,
                        made -> dial == dials ? established(made) : discard(made),
                        _ -> {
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

    /** A closed socket needs no receiver. */
    private static Network.Receiver discard(Socket unwanted) {
        unwanted.close();
        return null;
    }

    private Link established(Socket socket) {
        int asked =
                habits.changesTimeout()
                        ? dice.between(timeoutMillis / 8, timeoutMillis)
                        : timeoutMillis;
        long nowMicros = world.time().nowMicros();
        var connection = new Connection(socket.remoteHost(), session, asked, lastZxid, nowMicros);
        link =
                new Link(
                        world,
                        checks,
                        life,
                        socket,
                        connection,
                        new Replies(),
                        habits.pingsWhileWaiting());
        link.connect(
                new ConnectRequest(
                        0, lastZxid, asked, sessionId(), password, true, acceptsReadOnly));
        if (habits.isEager()) {
            restore();
            activity.connecting(link);
        }
        link.flush();
        return link;
    }

    /** Writes what a client sends first on each connection. */
    private void restore() {
        logins.forEach(link::login);
        if (habits.isClickHouse()) {
            link.connection().setKeeperForm();
            flagsRead = write(Requests.read(OpCode.GET_DATA, KeeperFlags.PATH, false));
        }
        if (session != null && !session.watches().isEmpty()) {
            link.ask(RequestHeader.SET_WATCHES_XID, Requests.setWatches(session, lastZxid));
        }
    }

    void leave() {
        dials++;
        if (link != null) {
            link.close(habits.lingers() && dice.oneIn(2) ? dice.between(1L, 10_000_000L) : 0);
            link = null;
        }
        if (session != null && session.isReadOnly()) {
            forgetAll();
        } else if (habits.isClickHouse()) {
            forgetSession();
        }
    }

    private void endSession() {
        leave();
        forgetSession();
        redial();
    }

    /** ClickHouse keeps its last zxid for the next session. */
    private void forgetSession() {
        session = null;
        lastZxid = habits.isClickHouse() ? lastZxid : 0;
        password = new byte[ConnectResponse.PASSWORD_LENGTH];
        requestsInSession = 0;
    }

    private void forgetAll() {
        forgetSession();
        lastZxid = 0;
        if (activity != null) {
            activity.createParentsAgain();
        }
    }

    // ---- requests

    /** The connection that takes requests; null for none. */
    Link activeLink() {
        return isConnected() ? link : null;
    }

    /** Sends a request at once. */
    Operation ask(Script.Request request) {
        Operation operation = write(request);
        link.flush();
        return operation;
    }

    /** Adds a request to the link's next packet. */
    Operation write(Script.Request request) {
        return link.ask(xids.of(++requestsInSession, link.nextNumber()), request);
    }

    /** The client stays the super user until this connection ends. */
    Operation askAsSuperUser(Script.Request request) {
        if (!link.connection().isSuper()) {
            link.login(Permissions.SUPER_LOGIN);
        }
        return ask(request);
    }

    /** Logs in on this connection, and on all later ones. */
    void login(String userAndPassword) {
        if (!logins.contains(userAndPassword)) {
            logins.add(userAndPassword);
        }
        link.login(userAndPassword);
        link.flush();
    }

    /** What the present link receives. */
    private final class Replies implements Link.Owner {
        @Override
        public void welcomed(ConnectResponse response) {
            if (response.isRefused()) {
                world.trace().line(name, "lost its session");
                checks.refused(link.connection());
                endSession();
                return;
            }
            if (session == null) {
                session =
                        new Session(
                                name,
                                response.sessionId(),
                                world.time()::nowMicros,
                                SimulatedClient.this::seemsConnected);
                password = response.password();
            } else if (session.id() != response.sessionId()) {
                throw new Violation(
                        "a session comes back as itself",
                        session + " became 0x" + Long.toHexString(response.sessionId()));
            }
            if (response.readOnly()) {
                session.onlyReads();
                seekLeader(dials);
            }
            link.connection().setAccepted(session, response.timeoutMillis());
            world.trace()
                    .line(
                            name,
                            "has session 0x"
                                    + Long.toHexString(session.id())
                                    + " for "
                                    + response.timeoutMillis()
                                    + (session.isReadOnly() ? " ms, only to read" : " ms"));
            checks.connected(link.connection());
            if (!habits.isEager()) {
                restore();
                link.flush();
            }
        }

        /** ZooKeeper's own client leaves a read-only server when it finds a better one. */
        private void seekLeader(long dial) {
            life.after(
                    dice.between(10_000L, 3_000_000L),
                    () -> {
                        if (dial == dials) {
                            lost();
                        }
                    });
        }

        @Override
        public void sawZxid(long zxid) {
            lastZxid = Math.max(lastZxid, zxid);
        }

        @Override
        public void completed(Operation operation) {
            answered++;
            if (operation.isWrite() && (operation.isOk() || checks.isRefusedInHistory(operation))) {
                acknowledged++;
            }
            if (operation.op() == OpCode.CLOSE_SESSION || lacksFeatureFlags(operation)) {
                endSession();
            }
        }

        /** ClickHouse gives a session up if it cannot read the flags that choose Keeper's form. */
        private boolean lacksFeatureFlags(Operation operation) {
            return operation == flagsRead && operation.error() == ErrorCode.THROTTLEDOP.code();
        }

        @Override
        public void lost() {
            leave();
            redial();
        }
    }
}
