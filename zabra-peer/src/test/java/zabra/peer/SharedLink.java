package zabra.peer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.port.Delivery;
import zabra.peer.port.Transport;
import zabra.protocol.ConnectRequest;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

/** The clients of a {@link PeerHarness} on several lanes, which share one link evenly. */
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

        /** The highest zxid of its ping replies. */
        long pingZxid;

        int pings;
        long servedMillis = Long.MAX_VALUE;
        long longestSilenceMillis;
        private long heardMillis = server.millis;
        private long written;
        private long frameEnd;
        private long accepted;
        private long confirmed;

        void ask(int xid, String path) {
            heardMillis = server.millis;
            take(
                    PeerHarness.frame(
                            xid, OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(true)));
        }

        /** Adds a persistent watch. */
        void watchAlways(String path) {
            take(PeerHarness.frame(1, OpCode.ADD_WATCH, out -> out.writeString(path).writeInt(0)));
        }

        private void take(byte[] bytes) {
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
                if (xid == RequestHeader.PING_XID) {
                    pingZxid = Math.max(pingZxid, in.readLong());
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
                    new Delivery(confirmed, confirmed == accepted ? Delivery.State.DONE : slow));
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
