package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.client.ZabraClient;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.server.ServerEnvironment;

/**
 * What clients and operators can observe of the live keys. A standalone server runs on this clock,
 * which stands still.
 */
final class LiveKeyProbes implements Clock {
    private final ReloadSite site;
    private final InProcessEnsemble servers;
    private final boolean changed;
    private final AtomicLong millis = new AtomicLong(1_000_000);
    private final AtomicLong extraMicros = new AtomicLong();
    private volatile long microsPerLook;

    /**
     * @param changed whether the key has its new value, so that a probe waits for work in the
     *     background
     */
    LiveKeyProbes(ReloadSite site, boolean changed) {
        this.site = site;
        this.servers = site.servers;
        this.changed = changed;
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long monotonicMillis() {
        return millis.get();
    }

    @Override
    public long monotonicMicros() {
        return millis.get() * 1000 + extraMicros.addAndGet(microsPerLook);
    }

    private boolean soon(Callable<Boolean> condition) throws Exception {
        return changed ? ReloadSite.eventually(condition) : condition.call();
    }

    private Socket socket() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), servers.clientPort(1));
    }

    /** Sends the frames in one packet. Empty unless the server answers all of them. */
    private static Optional<JuteReader> exchange(
            Socket socket, int count, Consumer<JuteWriter> frame) {
        JuteWriter out = new JuteWriter();
        for (int i = 0; i < count; i++) {
            int mark = out.beginFrame();
            frame.accept(out);
            out.endFrame(mark);
        }
        try {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(out.toByteArray());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] reply = {};
            for (int i = 0; i < count; i++) {
                reply = in.readNBytes(in.readInt());
            }
            return Optional.of(new JuteReader(reply));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<ConnectResponse> open(Socket socket, long session) {
        return exchange(
                        socket,
                        1,
                        new ConnectRequest(0, 0, 20_000, session, new byte[16], true, false)::write)
                .map(ConnectResponse::read);
    }

    Object sessionTimeout() throws IOException {
        try (Socket socket = socket()) {
            return open(socket, 0).map(ConnectResponse::timeoutMillis);
        }
    }

    Object secondConnection() throws IOException {
        try (Socket first = socket()) {
            assertThat(open(first, 0)).isPresent();
            return sessionTimeout();
        } catch (SocketException reset) {
            return Optional.empty();
        }
    }

    Object silentConnectionEnds() throws IOException {
        try (Socket socket = socket()) {
            socket.setSoTimeout(changed ? 60_000 : 200);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }

    /** Which of several new and returning sessions get an answer while the clock advances. */
    Object throttle() throws IOException {
        StringBuilder answers = new StringBuilder();
        for (int i = 0; i < 24; i++) {
            try (Socket socket = socket()) {
                answers.append(open(socket, i % 2).isPresent() ? '+' : '-');
            }
            millis.addAndGet(10);
        }
        return answers.toString();
    }

    /** The error of the second of two writes of 200 bytes, which arrive together. */
    Object twoWrites() throws IOException {
        try (Socket socket = socket()) {
            assertThat(open(socket, 0)).isPresent();
            return exchange(
                            socket,
                            2,
                            out ->
                                    out.writeInt(1)
                                            .writeInt(OpCode.SET_DATA.code())
                                            .writeString("/")
                                            .writeBuffer(new byte[200])
                                            .writeInt(-1))
                    .map(reply -> ReplyHeader.read(reply).error());
        }
    }

    Object slowWrites() throws IOException {
        microsPerLook = 2_000;
        try {
            return twoWrites();
        } finally {
            microsPerLook = 0;
        }
    }

    Object largeWrite() throws Exception {
        return site.write(1, 2_500_000);
    }

    /** The server replaces the entry by the long identity. */
    Object growingWrite() throws Exception {
        try (ZabraClient client = servers.connect(1, "a".repeat(500))) {
            List<Acl> acl =
                    IntStream.rangeClosed(1, Acl.ALL)
                            .mapToObj(perms -> new Acl(perms, new Id("auth", "")))
                            .toList();
            return ReloadSite.outcome(() -> client.setAcl("/", acl, -1).await());
        }
    }

    Object multiRead() throws Exception {
        site.write(1, 1_000);
        try (ZabraClient client = servers.connect(1)) {
            return ReloadSite.outcome(() -> client.getAll(List.of("/", "/", "/")).await());
        }
    }

    private long snapshots() throws IOException {
        try (Stream<Path> files = Files.list(servers.file(1).resolveSibling("version-2"))) {
            return files.filter(
                            file -> file.getFileName().toString().matches("snapshot\\.[0-9a-f]+"))
                    .count();
        }
    }

    Object takesSnapshot() throws Exception {
        for (int i = 0; i < 5; i++) {
            site.write(1, 1_000);
        }
        return soon(() -> snapshots() > 1);
    }

    Object purges() throws Exception {
        Path first = servers.file(1).resolveSibling("version-2/snapshot.0");
        assertThat(ReloadSite.eventually(() -> Files.exists(first))).isTrue();
        assertThat(
                        ReloadSite.eventually(() ->
                                site.write(1, 1) == ErrorCode.OK
                                        && (snapshots() > 4 || !Files.exists(first))))
                .isTrue();
        return soon(() -> !Files.exists(first));
    }

    Object word() throws IOException {
        return servers.ask(1, "ruok");
    }

    private static Object administers(ZabraClient opened) throws Exception {
        try (ZabraClient client = opened) {
            return ReloadSite.outcome(() -> client.get("/zookeeper/zabra/limits").await());
        }
    }

    Object digestUser() throws Exception {
        return administers(servers.connect(1, "ops"));
    }

    Object saslUser() throws Exception {
        return administers(site.logIn("alice", "secret"));
    }

    Object certifiedUser() throws Exception {
        return administers(site.connectWithTls());
    }

    Object superLogin() throws Exception {
        return administers(site.logIn("super", "secret"));
    }

    Object acceptsFinding() {
        return servers.runLocally("status").out().matches("(?s).*accepted[^\\n]*TLS.*");
    }

    Object zone() {
        return servers.runLocally("status --json").out().contains("\"north\"");
    }

    Object strangerJoins() throws IOException {
        return servers.offersAnEpochTo(9);
    }

    Object leads() throws Exception {
        return soon(() -> servers.ask(1, "srvr").contains("Mode: leader"));
    }

    /**
     * Whether servers 1 and 3 can call each other after server 3 has restarted with these lines.
     */
    Object worksWith(String lines) throws Exception {
        servers.stop(3);
        site.set(lines);
        servers.launch(ServerEnvironment.system().withJmx(false), 3);
        return servers.runLocally("reload --all --dry-run")
                .out()
                .contains("Server 3 has found no change");
    }
}
