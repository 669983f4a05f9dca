package zabra.peer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import zabra.consensus.zab.Census;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.Wait;
import zabra.peer.port.AuditTrail;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.snapshot.StateImage;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IpAuthProvider;
import zabra.tree.prepare.PrepareOptions;

/** A whole peer on the test's thread: time, disk and sockets are the test's. */
public final class PeerHarness {
    /** Of {@code super:secret}. */
    private static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";

    final FakeJournal journal = new FakeJournal();
    final List<StateImage> saved = new ArrayList<>();

    /** Transactions that made another state here than where they were prepared. */
    final List<Long> mismatches = new ArrayList<>();

    final List<Throwable> failures = new ArrayList<>();

    /** What operators are told, in words. */
    final List<String> told = new ArrayList<>();

    /** The same for rare events of sessions and ensembles. */
    final List<String> warnings = new ArrayList<>();

    final List<String> badRequests = new ArrayList<>();
    final List<Limit> limits = new ArrayList<>();
    boolean snapshotting;
    long snapshotIdleMillis;
    final Map<Wait, Long> waits = new EnumMap<>(Wait.class);

    final Peer peer;
    final Lane lane;
    long millis = 1_000_000;

    /** So much time passes whenever the peer reads its clock. */
    long millisPerReading;

    private boolean laneWoken;

    private record Timed(long millis, Runnable task) {}

    private final List<Timed> timers = new ArrayList<>();

    boolean auditBehind;

    /** Gets the entries of the audit log, in words; null while none is kept. */
    Consumer<String> audit;

    PeerHarness() {
        this(PeerOptions.defaults(2000));
    }

    PeerHarness(MemoryLimits memory) {
        this(PeerOptions.defaults(2000).with(memory));
    }

    PeerHarness(PeerOptions options) {
        this(options, 1, null);
    }

    /**
     * @param ensemble null for a server that stands alone
     */
    PeerHarness(PeerOptions options, int serverId, Ensemble ensemble) {
        this(options, PrepareOptions.DEFAULT, serverId, ensemble);
    }

    PeerHarness(PeerOptions options, PrepareOptions prepare, int serverId, Ensemble ensemble) {
        DataTree tree = new DataTree(new TreeOptions(prepare.extendedTypes(), false, true));
        Clock clock =
                new Clock() {
                    @Override
                    public long wallMillis() {
                        return 1_700_000_000_000L + millis;
                    }

                    @Override
                    public long monotonicMillis() {
                        millis += millisPerReading;
                        return millis;
                    }
                };
        SnapshotPort snapshots =
                new SnapshotPort() {
                    @Override
                    public boolean isBusy() {
                        return snapshotting;
                    }

                    @Override
                    public boolean giveUp(long idleMillis) {
                        if (!snapshotting) {
                            return false;
                        }
                        snapshotting = snapshotIdleMillis < idleMillis;
                        return !snapshotting;
                    }

                    @Override
                    public void save(StateImage image) {
                        saved.add(image);
                    }
                };
        peer =
                new Peer(
                        tree,
                        new TreeLock(),
                        new Acls(
                                List.of(
                                        new IpAuthProvider(),
                                        new DigestAuthProvider("SHA1", SUPER_DIGEST),
                                        new SlowScheme(() -> millis++)),
                                false),
                        options,
                        prepare,
                        serverId,
                        ensemble,
                        new PeerPorts(clock, journal, snapshots, new Random(1), new Events()));
        lane = peer.newLane(() -> laneWoken = true, this::schedule);
    }

    private final class Trail extends FakeAuditTrail {
        Trail() {
            super(entry -> audit.accept(entry));
        }

        @Override
        public boolean isKept() {
            return audit != null;
        }

        @Override
        public boolean isBehind() {
            return auditBehind;
        }
    }

    private final class Events implements PeerEvents {
        @Override
        public AuditTrail auditTrail() {
            return new Trail();
        }

        @Override
        public void unknownOperation(String address, int code) {
            badRequests.add(address + " " + code);
        }

        @Override
        public void undecodable(String address, OpCode op) {
            badRequests.add(address + " " + op);
        }

        @Override
        public void limitReached(Limit limit, String address) {
            limits.add(limit);
        }

        @Override
        public void waited(Wait wait, long millis, long totalMillis) {
            waits.merge(wait, millis, Long::sum);
        }

        @Override
        public void snapshotGivenUp(String learner) {
            told.add("snapshot given up");
        }

        @Override
        public void digestMismatch(long zxid, long expected, long actual) {
            mismatches.add(zxid);
        }

        @Override
        public void connectionFailed(String address, Throwable cause) {
            failures.add(cause);
        }

        @Override
        public void clientAhead(String address, long clientZxid, long serverZxid) {
            told.add(address + " saw " + clientZxid + ", here is " + serverZxid);
        }

        @Override
        public void tick(Census census) {
            told.add("tick at " + millis);
        }

        @Override
        public void sessionRefused(long sessionId, String why) {
            warnings.add("session refused: " + why);
        }

        @Override
        public void clientsDisconnected(String why) {
            warnings.add("disconnected: " + why);
        }

        @Override
        public void leaseRanOut(long ageMillis, int timeoutMillis) {
            warnings.add("no lease for " + timeoutMillis);
        }

        @Override
        public void membershipRefused(String why) {
            warnings.add("members refused: " + why);
        }

        @Override
        public void diskTooSlow(String why) {
            warnings.add("disk too slow");
        }

        @Override
        public void sessionExpired(long sessionId, int timeoutMillis) {
            told.add("session expired");
        }
    }

    private void schedule(Runnable task, long delayMillis) {
        if (delayMillis == 0) {
            lane.mailbox().execute(task);
        } else {
            timers.add(new Timed(millis + delayMillis, task));
        }
    }

    /** Runs the replica and the lane until both are quiet; the disk stays as it is. */
    void run() {
        boolean worked;
        do {
            worked = peer.replica().work();
            if (laneWoken) {
                laneWoken = false;
                lane.onWakeUp();
                worked = true;
            }
        } while (worked);
    }

    /** All that was logged becomes durable, then everything runs. */
    void sync() {
        run();
        if (!journal.flushed.isEmpty()) {
            peer.replica().durable(journal.last());
        }
        run();
    }

    /** Time passes, and the disk works until nothing more is logged. */
    void pass(long moreMillis) {
        millis += moreMillis;
        List<Timed> due = timers.stream().filter(each -> each.millis() <= millis).toList();
        timers.removeAll(due);
        due.forEach(each -> each.task().run());
        int logged;
        do {
            logged = journal.flushed.size();
            sync();
        } while (journal.flushed.size() > logged);
    }

    long used(MemoryKind kind) {
        return peer.budget().of(kind).used();
    }

    /** A client with an open session. */
    Client connect() {
        Client client = new Client();
        client.connect(0, new byte[16]);
        sync();
        ConnectResponse response = ConnectResponse.read(client.frames().getFirst());
        client.sessionId = response.sessionId();
        client.password = response.password();
        return client;
    }

    /** One client's side of a connection. */
    final class Client {
        final FakeTransport transport = new FakeTransport();
        final ClientConnection connection = new ClientConnection(lane, transport);
        long sessionId;
        byte[] password;

        void connect(long sessionId, byte[] password) {
            connect(sessionId, password, false);
        }

        /**
         * @param readOnly whether a server without a quorum will do
         */
        void connect(long sessionId, byte[] password, boolean readOnly) {
            send(connectFrame(sessionId, password, readOnly));
        }

        void send(byte[] bytes) {
            connection.onBytes(bytes, 0, bytes.length);
            lane.flush();
        }

        void request(int xid, OpCode op, Consumer<JuteWriter> body) {
            send(frame(xid, op, body));
        }

        void logInAsSuper() {
            byte[] login = "super:secret".getBytes(StandardCharsets.UTF_8);
            request(
                    -4,
                    OpCode.AUTH,
                    out -> out.writeInt(0).writeString("digest").writeBuffer(login));
        }

        void create(int xid, String path, String data) {
            request(xid, OpCode.CREATE, createBody(path, data, 0));
        }

        void setData(int xid, String path, String data) {
            request(
                    xid,
                    OpCode.SET_DATA,
                    out ->
                            out.writeString(path)
                                    .writeBuffer(data.getBytes(StandardCharsets.UTF_8))
                                    .writeInt(-1));
        }

        void getData(int xid, String path, boolean watch) {
            request(xid, OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(watch));
        }

        List<JuteReader> frames() {
            return transport.frames();
        }

        /** The headers of the frames that arrived since the last look. */
        List<ReplyHeader> headers() {
            return frames().stream().map(ReplyHeader::read).toList();
        }

        List<ErrorCode> errors() {
            return frames().stream().map(PeerHarness::errorOf).toList();
        }

        /** A socket that was full accepts what it has, and is full again. */
        void readOnce() {
            transport.full = false;
            transport.flush();
            transport.full = true;
            connection.onWritable();
            run();
        }

        /** A socket that was full accepts everything from now on. */
        void readAll() {
            transport.full = false;
            connection.onWritable();
            pass(0);
        }

        List<Integer> xids() {
            return headers().stream().map(ReplyHeader::xid).toList();
        }
    }

    /** The error in the header of a reply, or the first one in the results of a failed multi. */
    static ErrorCode errorOf(JuteReader reply) {
        int error = ReplyHeader.read(reply).error();
        while (error == 0 && reply.remaining() > 13 && reply.peekInt() == -1) {
            // Null data also begins with -1, but then no error code follows twice.
            int ofPart = MultiHeader.read(reply).error();
            error = reply.readInt() == ofPart ? ofPart : 0;
        }
        return ErrorCode.of(error);
    }

    /** Asks for a new session. */
    static byte[] connectFrame() {
        return connectFrame(0, new byte[16], false);
    }

    private static byte[] connectFrame(long sessionId, byte[] password, boolean readOnly) {
        return connectFrame(new ConnectRequest(0, 0, 30_000, sessionId, password, true, readOnly));
    }

    static byte[] connectFrame(ConnectRequest request) {
        JuteWriter out = new JuteWriter();
        int frame = out.beginFrame();
        request.write(out);
        out.endFrame(frame);
        return out.toByteArray();
    }

    static byte[] frame(int xid, OpCode op, Consumer<JuteWriter> body) {
        JuteWriter out = new JuteWriter();
        int frame = out.beginFrame();
        out.writeInt(xid).writeInt(op.code());
        body.accept(out);
        out.endFrame(frame);
        return out.toByteArray();
    }

    /** One operation of a multi. */
    record Part(OpCode op, Consumer<JuteWriter> body) {}

    static Consumer<JuteWriter> multiBody(Part... parts) {
        return out -> {
            for (Part part : parts) {
                new MultiHeader(part.op().code(), false, -1).write(out);
                part.body().accept(out);
            }
            MultiHeader.END.write(out);
        };
    }

    static Consumer<JuteWriter> createBody(String path, String data, int flags) {
        return out -> {
            out.writeString(path).writeBuffer(data.getBytes(StandardCharsets.UTF_8));
            Acl.writeList(out, Acl.OPEN);
            out.writeInt(flags);
        };
    }
}
