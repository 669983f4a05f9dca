package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import zabra.client.session.Address;
import zabra.client.session.Driver;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.WatcherEvent;

/** A driver without threads. The test moves the time and plays the servers. */
final class ScriptedDriver implements Driver {
    static final int TIMEOUT_MILLIS = 8_000;
    static final long SESSION = 77;

    final List<Line> lines = new ArrayList<>();
    boolean backgroundHangs;
    long suspendedMillis;
    long lookUpMillis;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
    private final RandomGenerator random;
    private long now;

    /** The server's end of a connection. It answers pings by itself. */
    final class Line implements Channel {
        final String server;
        final ArrayDeque<RequestHeader> requests = new ArrayDeque<>();
        ConnectRequest greeting;
        boolean silent;
        boolean closed;
        private final Map<Integer, byte[]> bodies = new HashMap<>();
        private final Receiver receiver;

        Line(String server, Receiver receiver) {
            this.server = server;
            this.receiver = receiver;
        }

        @Override
        public void send(byte[] bytes, int length, boolean idle) {
            JuteReader in = new JuteReader().wrap(bytes, 4, length - 4);
            if (in.remaining() == 0) {
                execute(() -> receiver.onBytes(new byte[] {'r', 'w'}, 2));
            } else if (greeting == null) {
                greeting = ConnectRequest.read(in);
            } else if (in.peekInt() != RequestHeader.PING_XID) {
                requests.add(RequestHeader.read(in));
                bodies.put(
                        requests.getLast().xid(),
                        Arrays.copyOfRange(bytes, length - in.remaining(), length));
            } else if (!silent) {
                frame(new ReplyHeader(RequestHeader.PING_XID, 0, 0)::write);
            }
        }

        @Override
        public void close() {
            closed = true;
        }

        Line accept() {
            return accept(false);
        }

        Line accept(boolean readOnly) {
            frame(
                    new ConnectResponse(0, TIMEOUT_MILLIS, SESSION, new byte[16], true, readOnly)
                            ::write);
            return this;
        }

        /** The first field of the oldest request, which must begin with a path. */
        String oldestPath() {
            byte[] body = bodies.get(requests.element().xid());
            return new JuteReader().wrap(body, 0, body.length).readString();
        }

        void answer(OpCode op, ErrorCode error) {
            answer(op, error, _ -> {});
        }

        void answer(OpCode op, ErrorCode error, Consumer<JuteWriter> body) {
            RequestHeader request = requests.remove();
            assertThat(OpCode.of(request.type())).isEqualTo(op);
            frame(out -> {
                ReplyHeader.write(out, request.xid(), 5, error.code());
                body.accept(out);
            });
        }

        void fire(WatchEvent.Type type, String path) {
            frame(out -> {
                ReplyHeader.write(out, ReplyHeader.NOTIFICATION_XID, 5, 0);
                WatcherEvent.write(out, type.code(), WatcherEvent.SYNC_CONNECTED, path);
            });
        }

        /** Sends a frame byte by byte. */
        void frame(Consumer<JuteWriter> content) {
            JuteWriter out = new JuteWriter();
            content.accept(out);
            for (byte each : new JuteWriter().writeBuffer(out.toByteArray()).toByteArray()) {
                execute(() -> receiver.onBytes(new byte[] {each}, 1));
            }
        }

        /** Closes the connection, and waits for the next attempt. */
        void cut() {
            execute(() -> receiver.onClosed(null));
            while (line().closed && !timers.isEmpty()) {
                advance(10);
            }
        }
    }

    ScriptedDriver(long seed) {
        random = new SplittableRandom(seed);
    }

    Line line() {
        return lines.getLast();
    }

    void advance(long millis) {
        long end = now + millis;
        while (!timers.isEmpty() && timers.firstKey() <= end) {
            now = Math.max(now, timers.firstKey());
            timers.pollFirstEntry().getValue().forEach(this::execute);
        }
        now = end;
    }

    /** Moves the time while the process does nothing. */
    void pause(long millis) {
        now += millis;
    }

    @Override
    public void start(Consumer<Throwable> onBug) {}

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public long suspendedMillis() {
        return suspendedMillis;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (tasks.size() == 1) {
            for (; !tasks.isEmpty(); tasks.remove()) {
                tasks.element().run();
            }
        }
    }

    @Override
    public void schedule(long delayMillis, Runnable task) {
        timers.computeIfAbsent(now + delayMillis, _ -> new ArrayList<>()).add(task);
    }

    @Override
    public void background(Runnable task) {
        if (!backgroundHangs) {
            execute(task);
        }
    }

    /** The name "pair" has two addresses. */
    @Override
    public void resolve(Address server, Consumer<List<Address>> result) {
        Runnable answer =
                () ->
                        result.accept(
                                server.name().startsWith("pair:")
                                        ? List.of(
                                                new Address("first", server.socket(), false),
                                                new Address("second", server.socket(), false))
                                        : List.of(server));
        if (lookUpMillis == 0) {
            execute(answer);
        } else {
            schedule(lookUpMillis, answer);
        }
    }

    @Override
    public Channel connect(Address server, Receiver receiver) {
        lines.add(new Line(server.name(), receiver));
        return line();
    }

    @Override
    public void deliverReply(Runnable completion) {
        execute(completion);
    }

    @Override
    public void deliverEvent(Runnable callback) {
        execute(callback);
    }

    @Override
    public void stop() {
        timers.clear();
    }
}
