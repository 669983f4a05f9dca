package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.port.Delivery;
import zabra.peer.port.Transport;
import zabra.protocol.ConnectRequest;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

/**
 * The clients of a {@link PeerHarness} on several lanes, which share one link evenly. A client
 * fails the test at a reply that it has not asked for.
 */
final class SharedLink {
    static final int TIMEOUT_MILLIS = 6_000;
    private static final int STEP_MILLIS = 5;

    /** The operating system accepts a whole reply, and so hides its progress. */
    private static final int BUFFER_BYTES = 1 << 20;

    private record Timed(long millis, long order, Runnable task) {}

    /** A frame, and the number of bytes after which the client has it. */
    private record Frame(int xid, long end) {}

    /** One client, and its socket at the server. */
    final class Reader implements Transport {
        private final Lane lane = lanes.get(readers.size() % lanes.size());
        final ClientConnection connection = new ClientConnection(lane, this);
        private final ArrayDeque<Frame> frames = new ArrayDeque<>();

        /** The xids of its replies and events, without ping replies. */
        final List<Integer> xids = new ArrayList<>();

        /** Its own limit, in bytes for each millisecond. */
        long rate = Integer.MAX_VALUE;

        /** Whether it is slow because it does not read, and not because of its link. */
        boolean refuses;

        /** The path that the client reads after each reply; null if the client stops. */
        String repeats;

        /** Whether {@link #delivery} throws an exception. */
        boolean broken;

        /**
         * Whether it pings while a request is open, as the Java client does and the C client not.
         */
        boolean pingsWhileWaiting = true;

        /** Whether its process stands still. Its machine still takes all bytes. */
        boolean frozen;

        /** Whether it leaves after two thirds of its timeout without a frame. */
        boolean leaves;

        /** The ping replies that it has got. */
        int pings;

        long servedMillis = Long.MAX_VALUE;
        long longestSilenceMillis;
        private long heardMillis = server.millis;
        private long sentMillis;
        private int openRequests;

        /** The xids of the requests and pings that the server has not answered. */
        private final List<Integer> unanswered = new ArrayList<>();

        private long written;
        private long frameEnd;
        private long accepted;
        private long confirmed;

        void ask(int xid, String path) {
            request(xid, OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(true));
        }

        /** Adds a persistent watch. */
        void watchAlways(String path) {
            request(1, OpCode.ADD_WATCH, out -> out.writeString(path).writeInt(0));
        }

        private void request(int xid, OpCode op, Consumer<JuteWriter> body) {
            unanswered.add(xid);
            openRequests += op == OpCode.PING ? 0 : 1;
            take(PeerHarness.frame(xid, op, body));
        }

        private void tick() {
            if (frozen || rate == 0 || !connection.isOpen()) {
                return;
            }
            if (leaves && server.millis - heardMillis >= TIMEOUT_MILLIS * 2 / 3) {
                connection.onClosed();
                accepted = confirmed;
            } else if (server.millis - sentMillis >= TIMEOUT_MILLIS / 3
                    && (pingsWhileWaiting || openRequests == 0)) {
                request(RequestHeader.PING_XID, OpCode.PING, _ -> {});
            }
        }

        private void take(byte[] bytes) {
            sentMillis = server.millis;
            connection.onBytes(bytes, 0, bytes.length);
            lane.flush();
        }

        private void receive(long bytes) {
            confirmed += bytes;
            while (!frames.isEmpty() && frames.element().end <= confirmed) {
                int xid = frames.remove().xid;
                longestSilenceMillis = Math.max(longestSilenceMillis, server.millis - heardMillis);
                heardMillis = server.millis;
                if (xid == RequestHeader.PING_XID) {
                    pings++;
                } else {
                    xids.add(xid);
                    openRequests -= xid > 0 ? 1 : 0;
                    servedMillis = server.millis;
                    if (repeats != null) {
                        ask(1, repeats);
                    }
                }
            }
            if (pendingBytes() > 0) {
                flush();
                if (pendingBytes() == 0) {
                    connection.onWritable();
                }
            }
        }

        @Override
        public void send(byte[] bytes, int offset, int length) {
            while (frameEnd < written + length) {
                JuteReader in =
                        new JuteReader().wrap(bytes, offset + (int) (frameEnd - written), 16);
                frameEnd += Integer.BYTES + in.readInt();
                int xid = in.readInt();
                frames.add(new Frame(xid, frameEnd));
                // The ConnectResponse begins with 0.
                if (xid != 0
                        && xid != ReplyHeader.NOTIFICATION_XID
                        && !unanswered.remove(Integer.valueOf(xid))) {
                    unasked.add(xid);
                }
            }
            written += length;
        }

        @Override
        public void flush() {
            accepted = Math.min(written, confirmed + BUFFER_BYTES);
        }

        @Override
        public long pendingBytes() {
            return written - accepted;
        }

        @Override
        public Optional<Delivery> delivery() {
            if (broken) {
                throw new IllegalStateException("a broken socket");
            }
            Delivery.State slow = refuses ? Delivery.State.REFUSED : Delivery.State.UNDER_WAY;
            return Optional.of(
                    new Delivery(confirmed, confirmed == accepted ? Delivery.State.DONE : slow, 0));
        }

        @Override
        public void closeAfterFlush() {}

        @Override
        public void abort() {}

        @Override
        public void setReading(boolean reading) {}

        @Override
        public String remoteHost() {
            return "127.0.0.1";
        }

        @Override
        public String remoteAddress() {
            return "/127.0.0.1:1";
        }
    }

    private final PeerHarness server;
    private final List<Lane> lanes = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();
    private final PriorityQueue<Timed> timers =
            new PriorityQueue<>(
                    Comparator.comparingLong(Timed::millis).thenComparingLong(Timed::order));

    /** The server would take an error in {@link Reader#send} for one of that connection. */
    private final List<Integer> unasked = new ArrayList<>();

    /** How many timers the lanes have set. */
    long scheduled;

    /** In bytes for each millisecond. */
    long rate = Integer.MAX_VALUE;

    /** So many connections of other servers use the link, too. */
    int foreignSenders;

    SharedLink(PeerHarness server, int laneCount) {
        this.server = server;
        for (int i = 0; i < laneCount; i++) {
            lanes.add(
                    server.peer.newLane(
                            () -> {},
                            (task, millis) ->
                                    timers.add(
                                            new Timed(server.millis + millis, scheduled++, task))));
        }
    }

    /** Clients with new sessions. */
    List<Reader> connect(int count) {
        List<Reader> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Reader reader = new Reader();
            readers.add(reader);
            added.add(reader);
            reader.take(
                    PeerHarness.connectFrame(
                            new ConnectRequest(
                                    0, 0, TIMEOUT_MILLIS, 0, new byte[16], true, false)));
        }
        pass(4 * STEP_MILLIS);
        for (Reader reader : added) {
            reader.xids.clear();
            reader.servedMillis = Long.MAX_VALUE;
        }
        return added;
    }

    void pass(long millis) {
        for (long left = millis; left > 0; left -= STEP_MILLIS) {
            server.pass(STEP_MILLIS);
            transmit();
            readers.forEach(Reader::tick);
            assertThat(unasked).as("replies that no client has asked for").isEmpty();
            lanes.forEach(Lane::onWakeUp);
            while (!timers.isEmpty() && timers.element().millis <= server.millis) {
                timers.remove().task.run();
                lanes.forEach(Lane::onWakeUp);
            }
        }
    }

    private void transmit() {
        List<Reader> busy = new ArrayList<>(readers);
        busy.removeIf(each -> wanted(each) == 0);
        busy.sort(Comparator.comparingLong(SharedLink::wanted));
        long left = rate * STEP_MILLIS;
        for (int i = 0; i < busy.size(); i++) {
            long bytes = Math.min(wanted(busy.get(i)), left / (busy.size() - i + foreignSenders));
            left -= bytes;
            busy.get(i).receive(bytes);
        }
    }

    private static long wanted(Reader reader) {
        return Math.min(reader.accepted - reader.confirmed, reader.rate * STEP_MILLIS);
    }
}
