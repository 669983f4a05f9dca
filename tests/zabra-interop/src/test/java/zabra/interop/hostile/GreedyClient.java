package zabra.interop.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import zabra.interop.wire.Frame;
import zabra.interop.wire.Handshake;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/**
 * A client that asks for as much as the protocol allows, in sessions that a seed chooses. It checks
 * that every request is answered in order, and that it is not disconnected while it reads.
 */
public final class GreedyClient {
    /** What one session does. */
    public enum Greed {
        READS_BEHIND_WRITES,
        LARGE_WRITES,
        FILL,
        DELETE,
        EPHEMERALS,
        WATCHERS,
        WATCHES,
        MULTIS,
        MULTI_READS,
        ACLS,
        EMPTY_LISTS,
        LONG_CHECKS,
        LONG_PATHS,
        DEPTH,
        IDENTITIES,
        CROWD,
        SLOW_READER,
        STALLED;

        /** Whether docs/limits.md lets the server close its connections. */
        boolean mayBeDisconnected() {
            return this == WATCHES || this == IDENTITIES || this == STALLED;
        }
    }

    private static final int LARGE_ZNODES = 8;
    private static final int DATA_MAX = 1_000_000;
    private static final int BURST_BYTES = 40 << 20;
    private static final int SESSION_MILLIS = 40_000;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;
    private static final int RECURSIVE = 1;
    private static final Request SYNC = Request.ofPath(OpCode.SYNC, "/");

    private final Random random;
    private final List<Integer> ports;
    private final String home;
    private final Map<String, Long> counts;
    private final List<RawClient> open = new ArrayList<>();
    private int port;

    /**
     * Creates its znodes.
     *
     * @param counts gets the number of sessions of each kind, and of replies with each error;
     *     thread-safe
     */
    public GreedyClient(long seed, List<Integer> ports, Map<String, Long> counts)
            throws IOException {
        this.random = new Random(seed);
        this.ports = ports;
        this.counts = counts;
        this.home = "/greedy" + seed;
        try (RawClient client = RawClient.connect(ports.getFirst(), SESSION_MILLIS)) {
            for (String path :
                    List.of(
                            home,
                            home + "/fill",
                            home + "/ephemerals",
                            "/zookeeper/quota" + home)) {
                client.succeed(Request.create(path, null, 0));
            }
            client.succeed(
                    Request.create(
                            "/zookeeper/quota" + home + "/zookeeper_limits",
                            "count=1,bytes=-1".getBytes(StandardCharsets.US_ASCII),
                            0));
            for (int i = 0; i < LARGE_ZNODES; i++) {
                client.call(Request.create(large(i), data(DATA_MAX / 2), 0));
            }
        }
    }

    /**
     * Runs the next session.
     *
     * @param untried the kinds that no client has run yet. They come first; thread-safe
     */
    public void next(Queue<Greed> untried) throws IOException {
        Greed any = Greed.values()[random.nextInt(Greed.values().length)];
        Greed greed = Objects.requireNonNullElse(untried.poll(), any);
        port = ports.get(random.nextInt(ports.size()));
        try {
            RawClient client = connect();
            run(greed, client);
            // The others expire.
            if (random.nextInt(4) > 0) {
                client.closeSession();
            }
            counts.merge(greed.name(), 1L, Long::sum);
        } catch (IOException e) {
            if (!greed.mayBeDisconnected() || e instanceof SocketTimeoutException) {
                throw new IOException(greed + " of " + home + " at port " + port, e);
            }
            counts.merge(greed + " disconnected", 1L, Long::sum);
        } finally {
            for (RawClient each : open) {
                each.close();
            }
            open.clear();
        }
    }

    private void run(Greed greed, RawClient client) throws IOException {
        int size = upTo(DATA_MAX);
        byte[] data = data(size);
        int burst = Math.min(upTo(50_000), BURST_BYTES / size);
        String name = "/" + "n".repeat(size);
        switch (greed) {
            case READS_BEHIND_WRITES -> readsBehindWrites(client, data);
            case LARGE_WRITES -> {
                byte[] much = data(random.nextInt(DATA_MAX / 2, DATA_MAX));
                pipeline(client, upTo(100), i -> Request.setData(large(i), much, -1));
            }
            case FILL ->
                    pipeline(
                            client, burst, _ -> Request.create(home + "/fill/n", data, SEQUENTIAL));
            case DELETE -> delete(client);
            case EPHEMERALS -> {
                ephemerals(client, upTo(300_000));
                pipeline(client, 3, _ -> Request.ofPath(OpCode.GET_EPHEMERALS, "/"));
            }
            case WATCHERS -> watchers();
            case WATCHES -> watches(client, size);
            case MULTIS -> multis(client);
            case MULTI_READS -> multiReads(client);
            case ACLS -> acls(client);
            case EMPTY_LISTS -> emptyLists(client);
            case LONG_CHECKS -> longChecks(client);
            case LONG_PATHS ->
                    pipeline(
                            client,
                            burst,
                            i ->
                                    i % 2 == 0
                                            ? Request.read(OpCode.EXISTS, name + i, false)
                                            : Request.create(
                                                    home + name, null, EPHEMERAL_SEQUENTIAL));
            case DEPTH -> depth(client);
            case IDENTITIES -> identities(client);
            case CROWD ->
                    together(
                            connectMany(100),
                            each ->
                                    pipeline(
                                            each,
                                            4,
                                            i ->
                                                    i == 1
                                                            ? Request.setData(large(size), data, -1)
                                                            : read(i)));
            case SLOW_READER -> pipeline(client, upTo(40), i -> i == 0 ? SYNC : read(i), 100);
            case STALLED -> stall();
        }
    }

    private void readsBehindWrites(RawClient client, byte[] data) throws IOException {
        int every = Math.max(upTo(1000), data.length / 40_000);
        pipeline(
                client,
                upTo(900),
                i ->
                        i == 0
                                ? SYNC
                                : i % every == 0 ? Request.setData(large(i), data, -1) : read(i));
    }

    private void watches(RawClient client, int size) throws IOException {
        String missing = home + "/" + "w".repeat(random.nextBoolean() ? 1 : size);
        pipeline(
                client,
                Math.min(upTo(1_000_000), 2 * BURST_BYTES / missing.length()),
                i -> Request.read(OpCode.EXISTS, missing + i, true));
    }

    private void multis(RawClient client) throws IOException {
        Request multi =
                Request.multi(
                        OpCode.MULTI,
                        Collections.nCopies(
                                upTo(12_000),
                                random.nextBoolean()
                                        ? ephemeral()
                                        : Request.setData(home, null, -1)));
        pipeline(client, upTo(20), _ -> multi);
    }

    private void multiReads(RawClient client) throws IOException {
        Request multi =
                Request.multi(
                        OpCode.MULTI_READ,
                        IntStream.range(0, upTo(300)).mapToObj(GreedyClient::read).toList());
        pipeline(client, upTo(10), i -> i % 4 == 1 ? SYNC : multi);
    }

    private void acls(RawClient client) throws IOException {
        int entries = upTo(20_000);
        pipeline(
                client,
                upTo(30),
                i ->
                        withAcl(
                                IntStream.range(0, entries)
                                        .mapToObj(user ->
                                                new Acl(Acl.ALL, new Id("digest", user + ":" + i)))
                                        .toList()));
    }

    /** Each request looks at all ephemerals of the session, and finds none. */
    private void emptyLists(RawClient client) throws IOException {
        ephemerals(client, upTo(30_000));
        Request list = Request.ofPath(OpCode.GET_EPHEMERALS, "/none");
        int every = upTo(1000);
        pipeline(client, upTo(1000), i -> i % every == 1 ? SYNC : list);
    }

    /** Each request compares the client's address with all entries of a long ACL. */
    private void longChecks(RawClient client) throws IOException {
        List<Acl> acl = new ArrayList<>();
        for (int left = upTo(20_000); left > 0; left--) {
            acl.add(new Acl(Acl.ALL, new Id("ip", "10.0." + left / 256 + "." + left % 256)));
        }
        acl.addAll(Acl.OPEN);
        String path = home + "/ephemerals/acl" + random.nextInt();
        client.call(Request.create(OpCode.CREATE, path, null, acl, EPHEMERAL));
        Request read = Request.read(OpCode.GET_DATA, path, false);
        Request write = Request.setData(path, null, -1);
        List<Request> all =
                List.of(
                        read,
                        Request.read(OpCode.EXISTS, path, true),
                        Request.ofPath(OpCode.GET_ALL_CHILDREN_NUMBER, path),
                        Request.multi(OpCode.MULTI_READ, Collections.nCopies(upTo(1000), read)),
                        write,
                        Request.multi(OpCode.MULTI, Collections.nCopies(upTo(1000), write)));
        int kinds = upTo(all.size());
        pipeline(client, upTo(300), i -> all.get(i % kinds));
    }

    private void depth(RawClient client) throws IOException {
        int depth = upTo(3000);
        pipeline(client, depth, i -> Request.create(home + "/d".repeat(i + 1), null, 0));
        pipeline(client, depth, i -> Request.delete(home + "/d".repeat(depth - i), -1));
    }

    private void identities(RawClient client) throws IOException {
        String user = "u".repeat(upTo(1000));
        pipeline(
                client,
                upTo(5000),
                i -> Request.auth("digest", (user + i + ":p").getBytes(StandardCharsets.US_ASCII)));
        pipeline(client, upTo(100), _ -> withAcl(List.of(new Acl(Acl.ALL, new Id("auth", "")))));
    }

    private void delete(RawClient client) throws IOException {
        Frame list = client.call(Request.read(OpCode.GET_CHILDREN, home + "/fill", false));
        assertThat(list.err()).isZero();
        List<String> names = list.reader().readStrings();
        pipeline(
                client,
                names.size() / upTo(2),
                i -> Request.delete(home + "/fill/" + names.get(i), -1));
    }

    private void ephemerals(RawClient client, int count) throws IOException {
        Request create = ephemeral();
        pipeline(client, count, _ -> create);
    }

    /** Many clients watch while one transaction deletes many znodes. */
    private void watchers() throws IOException {
        RawClient owner = connect();
        ephemerals(owner, upTo(10_000));
        List<RawClient> watchers = connectMany(200);
        for (RawClient each : watchers) {
            each.call(
                    Request.watches(
                            OpCode.ADD_WATCH, home + "/ephemerals", random.nextInt(RECURSIVE + 1)));
        }
        owner.closeSession();
        together(watchers, each -> pipeline(each, 1, _ -> SYNC));
    }

    /** Clients that read nothing, and some that stop in the middle of a request. */
    private void stall() throws IOException {
        int senders = upTo(4);
        for (RawClient each : connectMany(60)) {
            if (senders-- > 0) {
                each.send(new JuteWriter().writeInt(DATA_MAX).writeInt(1).toByteArray());
                continue;
            }
            each.enqueue(Request.watches(OpCode.ADD_WATCH, "/", RECURSIVE));
            for (int i = 0; i < 200; i++) {
                each.enqueue(i % 50 == 0 ? SYNC : read(i));
            }
            each.flush();
        }
        pause(upTo(8000));
    }

    private Request ephemeral() {
        return withAcl(Acl.OPEN);
    }

    private Request withAcl(List<Acl> acl) {
        return Request.create(
                OpCode.CREATE, home + "/ephemerals/e", null, acl, EPHEMERAL_SEQUENTIAL);
    }

    private static Request read(int number) {
        return Request.read(OpCode.GET_DATA, large(number), false);
    }

    /** All greedy clients share these, so they change while reads of them are in flight. */
    private static String large(int number) {
        return "/large" + number % LARGE_ZNODES;
    }

    private byte[] data(int length) {
        byte[] data = new byte[length];
        random.nextBytes(data);
        return data;
    }

    /** From 1 to {@code max}. Every order of magnitude occurs, the largest most often. */
    private int upTo(int max) {
        return random.nextBoolean()
                ? 1 + random.nextInt(max)
                : (int) Math.pow(max, random.nextDouble());
    }

    private RawClient connect() throws IOException {
        RawClient client = RawClient.connect(port, SESSION_MILLIS);
        open.add(client);
        return client;
    }

    private List<RawClient> connectMany(int max) throws IOException {
        List<RawClient> clients = new ArrayList<>();
        for (int left = upTo(max); left > 0; left--) {
            clients.add(RawClient.open(port));
        }
        open.addAll(clients);
        together(clients, each -> each.handshake(Handshake.fresh(SESSION_MILLIS)));
        return clients;
    }

    private interface Work {
        void run(RawClient client) throws IOException;
    }

    private static void together(List<RawClient> clients, Work work) throws IOException {
        for (Future<?> each : clients.stream().map(client -> start(client, work)).toList()) {
            await(each);
        }
    }

    private static Future<?> start(RawClient client, Work work) {
        FutureTask<Void> task =
                new FutureTask<>(() -> {
                    work.run(client);
                    return null;
                });
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private static void await(Future<?> task) throws IOException {
        try {
            task.get();
        } catch (ExecutionException | InterruptedException e) {
            if (e.getCause() instanceof IOException lost) {
                throw lost;
            }
            throw new AssertionError(e);
        }
    }

    private void pipeline(RawClient client, int count, IntFunction<Request> requests)
            throws IOException {
        pipeline(client, count, requests, 0);
    }

    /** Sends all requests without waiting, and reads the replies meanwhile. */
    private void pipeline(
            RawClient client, int count, IntFunction<Request> requests, int pauseMillis)
            throws IOException {
        Future<?> sending =
                start(
                        client,
                        _ -> {
                            for (int i = 0; i < count; i++) {
                                Request request = requests.apply(i);
                                client.enqueue(request);
                                if (i % 64 == 63 || request.body().length > 4096) {
                                    client.flush();
                                }
                            }
                            client.flush();
                        });
        int lastXid = 0;
        for (int answered = 0; answered < count; ) {
            Frame frame = client.read();
            if (frame.isEvent()) {
                continue;
            }
            if (answered++ > 0 && frame.xid() != lastXid + 1) {
                throw new AssertionError("reply " + frame.xid() + " after " + lastXid);
            }
            lastXid = frame.xid();
            counts.merge(ErrorCode.of(frame.err()).name(), 1L, Long::sum);
            pause(pauseMillis);
        }
        await(sending);
    }

    /** The slowness is the input of the test. Nothing is waited for. */
    private static void pause(int millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
