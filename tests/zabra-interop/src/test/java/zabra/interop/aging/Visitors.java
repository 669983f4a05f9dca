package zabra.interop.aging;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.security.auth.Subject;
import zabra.client.Login;
import zabra.client.ZabraClient;
import zabra.interop.aging.Counts.Of;
import zabra.interop.server.Digests;
import zabra.interop.wire.Handshake;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;

/**
 * Short sessions at a steady rate. Each has an address, a login and watched paths that no earlier
 * one had. They come in groups, so that the servers can batch their transactions.
 */
final class Visitors {
    static final String ROOT = "/aging";
    static final String SHARED = "/aging/shared";
    static final String LOCKED = "/locked";
    static final int SESSION_MILLIS = 4000;

    private static final int GROUP = 100;
    private static final int PATIENCE_MILLIS = 5000;
    private static final int AUTH_XID = -4;
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;
    private static final int RECURSIVE = 1;
    private static final int ALL_PERMISSIONS = 31;

    /** A TLS handshake and a ticket cost as much as dozens of plain sessions. */
    private static final int SECURE_EACH = 200;

    private record Credentials(SSLContext certificate, Subject ticket) {}

    private final Installation installation;
    private final Counts counts;
    private final int perSecond;
    private final Semaphore turn = new Semaphore(1, true);
    private final AtomicReference<Exception> lastFailure = new AtomicReference<>();
    private final Thread thread = Thread.ofPlatform().name("visitors").unstarted(this::run);
    private volatile boolean stopped;
    private volatile long begun;
    private volatile Credentials credentials;

    Visitors(Installation installation, Counts counts, int perSecond) {
        this.installation = installation;
        this.counts = counts;
        this.perSecond = perSecond;
    }

    void start() throws Exception {
        renewCredentials("first");
        thread.start();
    }

    void stop() throws InterruptedException {
        stopped = true;
        if (thread.isAlive()) {
            thread.join();
        }
    }

    /** The next sessions with TLS have a new certificate with this name, and a new ticket. */
    void renewCredentials(String name) throws Exception {
        credentials = new Credentials(installation.newCertificate(name), installation.newTicket());
    }

    /** Does the work between two groups, when no visitor is connected. */
    <T> T whileAway(Callable<T> work) throws Exception {
        turn.acquire();
        try {
            return work.call();
        } finally {
            turn.release();
        }
    }

    long begun() {
        return begun;
    }

    /** Null if no session has failed. Elections end some of them. */
    Exception lastFailure() {
        return lastFailure.get();
    }

    private void run() {
        long start = System.nanoTime();
        for (long first = 0; !stopped; first += GROUP) {
            LockSupport.parkNanos(start + first * 1_000_000_000 / perSecond - System.nanoTime());
            turn.acquireUninterruptibly();
            try (ExecutorService group = Executors.newVirtualThreadPerTaskExecutor()) {
                for (long number = first; number < first + GROUP; number++) {
                    long own = number;
                    group.execute(() -> visit(own));
                }
            } finally {
                turn.release();
            }
            begun = first + GROUP;
        }
    }

    private void visit(long number) {
        try {
            if (number % SECURE_EACH == 0) {
                visitSecurely(number);
            } else {
                visitPlainly(number);
            }
            counts.add(Of.SESSIONS, 1);
        } catch (Exception e) {
            lastFailure.set(e);
        }
    }

    private int server(long number) {
        return 1 + (int) (number % installation.ensemble().members().size());
    }

    private void visitSecurely(long number) throws Exception {
        Credentials own = credentials;
        Duration patience = Duration.ofMillis(PATIENCE_MILLIS);
        try (ZabraClient client =
                ZabraClient.to("localhost:" + installation.securePort(server(number)))
                        .tls(own.certificate())
                        .login(Login.kerberos(own::ticket, "zookeeper"))
                        .connectionWait(patience)
                        .requestTimeout(patience)
                        .connect()) {
            client.set(SHARED, new byte[100], ZabraClient.ANY_VERSION).await();
        }
        counts.add(Of.SESSIONS_WITH_TLS_AND_KERBEROS, 1);
    }

    private void visitPlainly(long number) throws IOException {
        Handshake again;
        try (RawClient client = connect(number, Handshake.fresh(SESSION_MILLIS))) {
            work(client, number);
            if (number % 20 > 2 || number % 20 == 0) {
                end(client);
                return;
            }
            again = Handshake.reattach(client.session(), 0, SESSION_MILLIS);
        }
        if (number % 20 == 1) {
            counts.add(Of.SESSIONS_LEFT_TO_EXPIRE, 1);
            return;
        }
        try (RawClient client = connect(number + 1, again)) {
            end(client);
        }
        counts.add(Of.SESSIONS_THAT_CHANGED_THE_SERVER, 1);
    }

    private RawClient connect(long number, Handshake handshake) throws IOException {
        byte[] own = {127, (byte) (128 + (number >> 16) % 64), (byte) (number >> 8), (byte) number};
        int port = installation.ensemble().member(server(number)).port();
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(own), 0));
            socket.connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            RawClient client = RawClient.over(socket);
            if (client.handshake(handshake).isRefused()) {
                throw new IOException("the session has expired");
            }
            return client;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void work(RawClient client, long number) throws IOException {
        String login = "user" + number + ":secret";
        String path = ROOT + "/" + number;
        List<Request> requests = new ArrayList<>();
        requests.add(Request.read(OpCode.GET_DATA, SHARED, true));
        requests.add(Request.watches(OpCode.ADD_WATCH, path, RECURSIVE));
        requests.add(Request.read(OpCode.EXISTS, path + "/child", true));
        if (number % 100 == 5) {
            requests.add(Request.create(OpCode.CREATE_CONTAINER, path, null, Acl.OPEN, CONTAINER));
            requests.add(Request.create(path + "/child", null, EPHEMERAL));
        } else if (number % 5 == 1) {
            List<Acl> acl = List.of(new Acl(ALL_PERMISSIONS, new Id("digest", Digests.id(login))));
            requests.add(Request.create(OpCode.CREATE, path, new byte[100], acl, EPHEMERAL));
        }
        client.enqueue(AUTH_XID, Request.auth("digest", login.getBytes(StandardCharsets.UTF_8)));
        List<Integer> xids = requests.stream().map(client::enqueue).toList();
        client.flush();
        client.awaitReply(AUTH_XID);
        for (int xid : xids) {
            int error = client.awaitReply(xid).err();
            if (error != 0 && error != ErrorCode.NONODE.code()) {
                throw new IOException("request " + xid + " of " + requests + " answered " + error);
            }
        }
        counts.add(Of.WATCHES, 3);
        if (number % 50 == 7) {
            int error = client.call(Request.read(OpCode.GET_DATA, LOCKED, false)).err();
            counts.add(Of.REFUSED_READS, error == ErrorCode.NOAUTH.code() ? 1 : 0);
        }
    }

    /** The server closes first, so that the client's port is free at once. */
    private static void end(RawClient client) throws IOException {
        client.succeed(Request.empty(OpCode.CLOSE_SESSION));
        client.awaitClosed();
    }
}
