package zabra.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.WatcherEvent;

/**
 * A session, and the connections that carry it, one after the other. Its thread connects and reads;
 * each connection has a second one, which writes and pings.
 */
final class Session {
    private static final int PAUSE_MIN_MILLIS = 50;
    private static final int PAUSE_MAX_MILLIS = 1_000;
    private static final int CONNECT_MIN_MILLIS = 1_000;

    private static final String NO_PROTOCOL = " does not speak ZooKeeper's protocol: ";

    /** A server that lets us go sooner is not asked again at once. */
    private static final long BRIEF_NANOS = 1_000_000_000;

    private final SessionOptions options;
    private final List<InetSocketAddress> servers;
    private final Outbox outbox;
    private final WatchRegistry watches;
    private final UnaryOperator<String> absolute;
    private final UnaryOperator<String> relative;
    private final List<Auth> auths = new CopyOnWriteArrayList<>();

    /** Begins its thread with the first event, and drops what comes after the end. */
    private final ExecutorService eventThread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("zabra-client-events").factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    private final Executor events;

    private byte[] password = new byte[ConnectResponse.PASSWORD_LENGTH];
    private long lastZxid;
    private int next;
    private volatile long id;
    private volatile int timeoutMillis;
    private volatile SessionState state = SessionState.CONNECTING;
    private volatile InetSocketAddress server;
    private volatile FrameSocket wire;

    /**
     * @param absolute makes the path of a client that of the server; {@code relative} undoes it
     */
    Session(
            SessionOptions options,
            Outbox outbox,
            WatchRegistry watches,
            UnaryOperator<String> absolute,
            UnaryOperator<String> relative) {
        this.options = options;
        this.outbox = outbox;
        this.watches = watches;
        this.absolute = absolute;
        this.relative = relative;
        servers = new ArrayList<>(options.servers().servers());
        events = options.events().orElse(eventThread);
        // So that many clients with the same list spread over it.
        Collections.shuffle(servers);
        timeoutMillis = (int) Math.min(options.timeout().toMillis(), Integer.MAX_VALUE);
    }

    void start() {
        Reply.reader("zabra-client-session", this::run).start();
    }

    private void run() {
        try {
            int pause = PAUSE_MIN_MILLIS;
            while (!state.isFinal()) {
                long begun = System.nanoTime();
                String problem = tryAll();
                if (!problem.isEmpty()) {
                    outbox.giveUp(options.connectionWait().toMillis(), problem);
                } else if (System.nanoTime() - begun > BRIEF_NANOS) {
                    pause = PAUSE_MIN_MILLIS;
                    continue;
                }
                outbox.pause(pause);
                pause = Math.min(2 * pause, PAUSE_MAX_MILLIS);
            }
        } catch (InterruptedException e) {
            end(SessionState.CLOSED, ErrorCode.CONNECTIONLOSS, "the client's thread was stopped");
        } catch (RuntimeException | Error e) {
            end(SessionState.CLOSED, ErrorCode.SYSTEMERROR, "a fault in the client: " + e);
            throw e;
        }
    }

    /**
     * Tries each server until one has carried the session for a while.
     *
     * @return why none did; empty where one did, or the session is over
     */
    private String tryAll() throws InterruptedException {
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            InetSocketAddress named = servers.get(next++ % servers.size());
            try {
                for (InetAddress address : InetAddress.getAllByName(named.getHostString())) {
                    String problem = tryOne(new InetSocketAddress(address, named.getPort()));
                    if (problem.isEmpty()) {
                        return "";
                    }
                    problems.add(problem);
                }
            } catch (UnknownHostException e) {
                problems.add("unknown host " + named.getHostString());
            }
        }
        return String.join("; ", problems.stream().distinct().toList());
    }

    /** Why this one does not carry the session; empty where it did, or the session is over. */
    private String tryOne(InetSocketAddress address) throws InterruptedException {
        if (state.isFinal()) {
            return "";
        }
        try (FrameSocket connection = connect(address)) {
            // First this, then the question: whoever ends the session closes what it finds here.
            wire = connection;
            if (!state.isFinal() && attach(connection, address)) {
                serve(connection, address);
            }
            return "";
        } catch (IOException e) {
            return e.getMessage() == null ? e.toString() : e.getMessage();
        } catch (MarshallingException e) {
            return ConnectString.name(address) + NO_PROTOCOL + e.getMessage();
        } catch (ClientException e) {
            end(SessionState.AUTH_FAILED, ErrorCode.AUTHFAILED, e.getMessage());
            return "";
        } finally {
            wire = null;
        }
    }

    private FrameSocket connect(InetSocketAddress address) throws IOException {
        int share = timeoutMillis / Math.max(1, servers.size());
        int connectMillis = Math.max(CONNECT_MIN_MILLIS, share);
        return FrameSocket.to(address, connectMillis, options.sockets(), options.replyMax());
    }

    /** Whether the server has the session. */
    private boolean attach(FrameSocket connection, InetSocketAddress address) throws IOException {
        int wanted = (int) Math.min(options.timeout().toMillis(), Integer.MAX_VALUE);
        connection.send(out ->
                new ConnectRequest(0, lastZxid, wanted, id, password, true, options.readOnly())
                        .write(out));
        ConnectResponse response = ConnectResponse.read(connection.readFirst());
        if (response.isRefused()) {
            if (id == 0) {
                throw new IOException(ConnectString.name(address) + " refuses a session");
            }
            end(SessionState.EXPIRED, ErrorCode.SESSIONEXPIRED, "the session has expired");
            return false;
        }
        id = response.sessionId();
        password = response.password();
        timeoutMillis = response.timeoutMillis();
        server = address;
        connection.readTimeout(Math.max(1, timeoutMillis / 3 * 2));
        Handshake handshake = new Handshake(connection, this::onEvent);
        if (options.login().isPresent()) {
            handshake.logIn(options.login().get(), address);
        }
        handshake.authenticate(auths);
        handshake.watch(watches.requests(lastZxid, absolute));
        become(response.readOnly() ? SessionState.READ_ONLY : SessionState.CONNECTED, "");
        return true;
    }

    /** Carries the session until the connection breaks. */
    private void serve(FrameSocket connection, InetSocketAddress address) {
        outbox.open(connection);
        Thread.ofPlatform().daemon().name("zabra-client-writer").start(() -> write(connection));
        if (state == SessionState.READ_ONLY) {
            new WriterSearch(options, () -> wire == connection, () -> close(connection)).start();
        }
        String why = "";
        try {
            while (true) {
                receive(connection.read());
            }
        } catch (SocketTimeoutException e) {
            why = "no answer for " + timeoutMillis / 3 * 2 + " ms";
        } catch (IOException e) {
            why = e.getMessage() == null ? "it closed the connection" : e.getMessage();
        } catch (MarshallingException e) {
            why = NO_PROTOCOL + e.getMessage();
        }
        String whole = ConnectString.name(address) + ": " + why;
        become(SessionState.CONNECTING, whole);
        outbox.close(whole);
    }

    private void write(FrameSocket connection) {
        JuteWriter ping = new JuteWriter();
        int mark = ping.beginFrame();
        new RequestHeader(RequestHeader.PING_XID, OpCode.PING.code()).write(ping);
        ping.endFrame(mark);
        try {
            JuteWriter spare = new JuteWriter();
            while (true) {
                JuteWriter full = outbox.take(connection, spare, timeoutMillis / 3);
                if (full == null) {
                    return;
                }
                connection.write(full.position() == 0 ? ping : full);
                full.clear();
                spare = full;
            }
        } catch (IOException | InterruptedException e) {
            close(connection);
        }
    }

    /** The reading thread notices, and does the rest. */
    private static void close(FrameSocket connection) {
        try {
            connection.close();
        } catch (IOException e) {
            // It is of no more use either way.
        }
    }

    private void receive(JuteReader in) throws IOException {
        ReplyHeader header = ReplyHeader.read(in);
        switch (header.xid()) {
            case ReplyHeader.NOTIFICATION_XID -> onEvent(header, in);
            case RequestHeader.PING_XID -> {}
            default -> {
                if (header.zxid() > 0) {
                    lastZxid = header.zxid();
                }
                Call<?> call = outbox.answered(header.xid());
                if (call.op() == OpCode.CLOSE_SESSION) {
                    end(SessionState.CLOSED, ErrorCode.SESSIONEXPIRED, "the client is closed");
                }
                call.answer(header.error(), in);
            }
        }
    }

    private void onEvent(ReplyHeader header, JuteReader in) {
        WatcherEvent told = WatcherEvent.read(in);
        WatchEvent.Type type = WatchEvent.Type.of(told.type());
        if (type != null) {
            WatchEvent event = new WatchEvent(type, relative.apply(told.path()), header.zxid());
            watches.fire(event).forEach(watcher -> tell(() -> watcher.onEvent(event)));
        }
    }

    private synchronized void become(SessionState now, String why) {
        if (!state.isFinal() && state != now) {
            state = now;
            tell(() -> options.listener().onState(now, why));
        }
    }

    /** What goes wrong in somebody else's code is theirs, also where it runs on our thread. */
    private void tell(Runnable task) {
        try {
            events.execute(task);
        } catch (RuntimeException e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }

    /** It is over: no request is answered any more, and the threads end. */
    void end(SessionState last, ErrorCode code, String why) {
        become(last, why);
        outbox.end(code, why);
        eventThread.shutdown();
        FrameSocket open = wire;
        if (open != null) {
            close(open);
        }
    }

    /** Proves it to all connections to come. */
    void add(Auth auth) {
        auths.add(auth);
    }

    SessionState state() {
        return state;
    }

    long id() {
        return id;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    /** Who has answered last; null where nobody has. */
    InetSocketAddress server() {
        return server;
    }
}
