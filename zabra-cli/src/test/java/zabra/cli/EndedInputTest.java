package zabra.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.fixtures.OwnPorts;
import zabra.protocol.Acl;
import zabra.protocol.ConnectRequest;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.server.ZabraServer;

/**
 * A probe sends its last handshake message, its request and the end of its input together. The
 * client ports use epoll where it exists, and the HTTP ports use NIO.
 */
@Tag("slow")
final class EndedInputTest {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String PLAIN = "plain";

    private enum End {
        FIN,
        CLOSE_NOTIFY,
        BOTH
    }

    @TempDir Path directory;

    private final SoftAssertions softly = new SoftAssertions();
    private SSLContext context;

    @ParameterizedTest
    @CsvSource({"false, need", "false, none", "true, need", "true, none"})
    void aProbeGetsItsAnswer(boolean boringSsl, String clientAuth) throws Exception {
        int secure = OwnPorts.next();
        int health = OwnPorts.next();
        try (ZabraServer server = start(boringSsl, clientAuth, secure, health)) {
            for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
                for (End end : End.values()) {
                    // BoringSSL sends nothing after it has decrypted the alert.
                    boolean session = !boringSsl || end == End.FIN || protocol.equals("TLSv1.2");
                    probeClientPort(secure, protocol, end, session);
                    probeClientPort(server.clientPort(), protocol, end, session);
                    expect(health, protocol, end, "GET /livez HTTP/1.0\r\n\r\n", " 200 ");
                }
            }
            probeClientPort(server.clientPort(), PLAIN, End.FIN, true);
            expect(health, PLAIN, End.FIN, "GET /livez HTTP/1.0\r\n\r\n", " 200 ");
        }
        softly.assertAll();
    }

    private ZabraServer start(boolean boringSsl, String clientAuth, int secure, int health)
            throws Exception {
        X509Bundle authority = CommandsByTlsTest.authority();
        Path own = CommandsByTlsTest.certified(directory.resolve("server"), authority);
        X509Bundle client =
                new CertificateBuilder().ecp256().subject("CN=probe").buildIssuedBy(authority);
        context = SSLContext.getInstance("TLS");
        context.init(
                client.toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {authority.toTrustManager()},
                null);
        return TestServer.start(
                directory.resolve("data"),
                "preAllocSize=0",
                "4lw.commands.whitelist=ruok",
                "secureClientPort=" + secure,
                "client.portUnification=true",
                "health.port=" + health,
                "portUnification=true",
                "ssl.clientAuth=" + clientAuth,
                "tls.boringSsl=" + boringSsl,
                "tls.certificate=" + own.resolve("tls.crt"),
                "tls.key=" + own.resolve("tls.key"),
                "tls.authority=" + own.resolve("ca.crt"));
    }

    private void probeClientPort(int port, String protocol, End end, boolean session) {
        expect(port, protocol, end, "ruok\n", "imok");
        if (session) {
            expect(port, protocol, end, sessionThatCreates("/probe"), "/probe0");
        }
    }

    private static String sessionThatCreates(String prefix) {
        JuteWriter out = new JuteWriter();
        int frame = out.beginFrame();
        new ConnectRequest(0, 0, 30_000, 0, new byte[16], true, false).write(out);
        out.endFrame(frame);
        frame = out.beginFrame();
        out.writeInt(1).writeInt(OpCode.CREATE.code()).writeString(prefix).writeBuffer(new byte[0]);
        Acl.writeList(out, Acl.OPEN);
        int sequential = 2;
        out.writeInt(sequential);
        out.endFrame(frame);
        return new String(out.toByteArray(), ISO_8859_1);
    }

    private void expect(int port, String protocol, End end, String request, String answer) {
        softly.assertThatCode(() ->
                        assertThat(ask(port, protocol, end, request.getBytes(ISO_8859_1)))
                                .contains(answer))
                .as("%s at port %d by %s, ended by %s", answer, port, protocol, end)
                .doesNotThrowAnyException();
    }

    /** Returns all that the server sends until it closes the connection. */
    private String ask(int port, String protocol, End end, byte[] request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            if (protocol.equals(PLAIN)) {
                socket.getOutputStream().write(request);
                socket.shutdownOutput();
                return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
            }
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(true);
            engine.setEnabledProtocols(new String[] {protocol});
            ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES).put(handshake(engine, socket));
            engine.wrap(ByteBuffer.wrap(request), out);
            if (end != End.FIN) {
                engine.closeOutbound();
                engine.wrap(ByteBuffer.allocate(0), out);
            }
            socket.getOutputStream().write(out.array(), 0, out.position());
            if (end != End.CLOSE_NOTIFY) {
                socket.shutdownOutput();
            }
            ByteBuffer records = ByteBuffer.wrap(socket.getInputStream().readAllBytes());
            ByteBuffer text = ByteBuffer.allocate(BUFFER_BYTES);
            while (records.hasRemaining() && engine.unwrap(records, text).bytesConsumed() > 0) {
                runTask(engine);
            }
            return new String(text.array(), 0, text.position(), ISO_8859_1);
        }
    }

    /** Returns the last records of the handshake, which are not sent yet. */
    private static ByteBuffer handshake(SSLEngine engine, Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
        engine.beginHandshake();
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> runTask(engine);
                case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    socket.getOutputStream().write(out.array(), 0, out.position());
                    out.clear();
                    ByteBuffer record = ByteBuffer.allocate(BUFFER_BYTES).put(in.readNBytes(3));
                    short length = in.readShort();
                    record.putShort(length).put(in.readNBytes(length));
                    engine.unwrap(record.flip(), ByteBuffer.allocate(BUFFER_BYTES));
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    return out.flip();
                }
            }
        }
    }

    private static void runTask(SSLEngine engine) {
        Runnable task = engine.getDelegatedTask();
        if (task != null) {
            task.run();
        }
    }
}
