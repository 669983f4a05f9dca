package zabra.interop.javaclient;

import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ClientInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Authority;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.interop.wire.Handshake;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.OpCode;

/** Clients that come by TLS, to one server. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class SecureClientTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int CROWD = Integer.getInteger("interop.crowd", 200);

    @TempDir static Path root;

    @Parameter boolean boringSsl;

    private static Path directory;
    private static Authority authority;
    private static ServerProcess server;
    private static int securePort;

    @BeforeParameterizedClassInvocation
    static void start(boolean boringSsl) throws Exception {
        directory = Files.createDirectory(root.resolve("boring-ssl-" + boringSsl));
        authority = new Authority(directory, "authority");
        Path keys = authority.write("server.pem", authority.issue("CN=first", 30));
        securePort = OwnPorts.next();
        server =
                ServerProcess.start(
                        ServerKind.underTest(),
                        directory.resolve("server"),
                        ServerOptions.defaults()
                                .with("secureClientPort", Integer.toString(securePort))
                                .with("client.portUnification", "true")
                                .with(
                                        "serverCnxnFactory",
                                        "org.apache.zookeeper.server.NettyServerCnxnFactory")
                                .with("tls.boringSsl", Boolean.toString(boringSsl))
                                .withProperty("interop.child.log", "INFO")
                                .with("client.certReload", "true")
                                .with("ssl.keyStore.location", keys.toString())
                                .with("ssl.trustStore.location", authority.trustStore().toString())
                                .with("X509AuthenticationProvider.superUser", "CN=root"));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        server.close();
    }

    private static ZooKeeper open(int port, String subject) throws Exception {
        return ConnectedClient.open("localhost:" + port, authority.client(subject));
    }

    @Test
    void usesTheChosenProvider() {
        assertThat(server.log().contains("Using BoringSSL")).isEqualTo(boringSsl);
    }

    @Test
    void aClientIsWhoItsCertificateNames() throws Exception {
        ZooKeeper alice = open(securePort, "CN=alice,O=Example");
        assertThat(alice.whoAmI()).contains(new ClientInfo("x509", "CN=alice,O=Example"));
        alice.create("/hers", new byte[1], CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        assertThat(alice.getData("/hers", false, null)).hasSize(1);
        ZooKeeper bob = open(securePort, "CN=bob");
        ZooKeeper nobody = ConnectedClient.open(server.connectString());
        for (ZooKeeper other : List.of(bob, nobody)) {
            assertThatThrownBy(() -> other.getData("/hers", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            other.close();
        }
        ZooKeeper root = open(securePort, "CN=root");
        assertThat(root.getData("/hers", false, null)).hasSize(1);
        root.close();
        alice.close();
    }

    /** The port that is for plain text otherwise: {@code client.portUnification}. */
    @Test
    void bothKindsAreServedOnOnePort() throws Exception {
        ZooKeeper secure = open(server.port(), "CN=carol");
        assertThat(secure.whoAmI()).contains(new ClientInfo("x509", "CN=carol"));
        secure.close();
        ZooKeeper plain = ConnectedClient.open(server.connectString());
        assertThat(plain.whoAmI()).hasSize(1);
        plain.close();
    }

    @Test
    void curatorLocksByTls() throws Exception {
        try (CuratorFramework curator =
                CuratorFrameworkFactory.builder()
                        .connectString("localhost:" + securePort)
                        .retryPolicy(new RetryOneTime(1000))
                        .zkClientConfig(authority.client("CN=curator"))
                        .build()) {
            curator.start();
            InterProcessMutex lock = new InterProcessMutex(curator, "/lock");
            lock.acquire();
            assertThat(curator.getZookeeperClient().getZooKeeper().whoAmI())
                    .contains(new ClientInfo("x509", "CN=curator"));
            lock.release();
        }
    }

    @Test
    void answersWordsByTls() throws Exception {
        try (SSLSocket socket = authority.connect(securePort, authority.issue("CN=dave", 30))) {
            socket.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readAllBytes()).asString().isEqualTo("imok");
        }
    }

    @Test
    void whoIsRefusedLearnsNothingAndTheOperatorReadsWhy() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        refuses(null, "it sent no certificate");
        refuses(authority.issue("CN=late", -2), "its certificate CN=late expired on ");
        refuses(
                new Authority(elsewhere, "stranger").issue("CN=eve", 30),
                "its certificate CN=eve was signed by CN=stranger, which this server does not"
                        + " trust");
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), securePort)) {
            plain.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
            assertThat(plain.getInputStream().readAllBytes()).isEmpty();
        }
        awaitLog("it sent plain text to a TLS port");
    }

    private static void refuses(X509Bundle client, String why) throws Exception {
        try (SSLSocket socket = authority.connect(securePort, client)) {
            // An alert would be told as one: it would say what was wrong with the certificate.
            assertThatThrownBy(() -> hear(socket))
                    .isInstanceOf(IOException.class)
                    .message()
                    .doesNotContain("alert");
        }
        awaitLog(why);
    }

    /** Fails, too, where the server hangs up without a word. */
    private static void hear(SSLSocket socket) throws IOException {
        socket.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
        if (socket.getInputStream().read() < 0) {
            throw new IOException("the end");
        }
    }

    private static void awaitLog(String text) {
        Await.until("the log says: " + text, PATIENCE, () -> server.log().contains(text));
    }

    @Test
    void newCertificatesAreTakenUpAndNobodyIsDisconnected() throws Exception {
        List<RawClient> crowd = new ArrayList<>();
        SSLContext harry = authority.context(authority.issue("CN=harry", 30));
        for (int i = 0; i < CROWD; i++) {
            RawClient client = RawClient.over(authority.connect(securePort, harry));
            crowd.add(client);
            assertThat(client.handshake(Handshake.fresh(600_000)).isRefused()).isFalse();
        }
        Events events = new Events();
        ZooKeeper client =
                ConnectedClient.open(
                        "localhost:" + securePort, authority.client("CN=frank"), events);
        authority.write("server.pem", authority.issue("CN=second", 60));
        Await.until("the new certificate is shown", PATIENCE, () -> shown().equals("CN=second"));
        client.create("/still", null, CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        events.expectNothing();
        client.close();
        for (RawClient each : crowd) {
            each.succeed(Request.ofPath(OpCode.SYNC, "/still"));
            each.close();
        }
        assertThat(FourLetterWord.monitor(server.port()))
                .containsEntry("tls_certificate_days_left", "59");
    }

    /** Whose certificate the server shows. */
    private static String shown() throws Exception {
        try (SSLSocket socket = authority.connect(securePort, authority.issue("CN=gina", 30))) {
            socket.startHandshake();
            X509Certificate its = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return its.getSubjectX500Principal().getName();
        }
    }
}
