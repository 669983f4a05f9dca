package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.InitialMessage;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.ConfigReader;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;

/** Servers that call themselves 0.0.0.0, with reconfiguration. */
@Timeout(60)
final class WildcardHostTest {
    @TempDir private Path directory;
    private final Map<Integer, ZabraServer> servers = new TreeMap<>();
    private List<Integer> ports;

    @BeforeEach
    void findPorts() throws IOException {
        ports = OwnPorts.next(9);
    }

    @AfterEach
    void stop() {
        servers.values().forEach(ZabraServer::close);
    }

    @Test
    void theRealHostOfTheFirstLeaderSurvivesARestart() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            StringBuilder lines = new StringBuilder();
            for (int other = 1; other <= 3; other++) {
                lines.append(line(other, other == sid ? "0.0.0.0" : "127.0.0.1", other));
            }
            configure(sid, lines.toString());
            start(sid);
        }
        for (int sid = 1; sid <= 3; sid++) {
            while (!Files.readString(file(sid)).contains("dynamicConfigFile")) {
                pause();
            }
        }
        stop();

        for (int sid = 1; sid <= 3; sid++) {
            EnsembleConfig read = start(sid).ensemble().orElseThrow();
            assertThat(read.membership().members().values())
                    .filteredOn(member -> member.sid() != read.sid())
                    .extracting(member -> member.endpoints().getFirst().host())
                    .containsExactly("127.0.0.1", "127.0.0.1");
        }
        awaitServing(1);
    }

    /** ZooKeeper leaves such a file. All servers have the same ports, as on separate machines. */
    @Test
    void aServerWithoutAKnownHostIsCalledBack() throws Exception {
        assumeThatCode(() -> new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.2")).close())
                .as("needs the address 127.0.0.2, which macOS lacks")
                .doesNotThrowAnyException();
        configure(3, line(1, "127.0.0.3", 1) + line(2, "0.0.0.0", 1) + line(3, "127.0.0.2", 1));
        int port = start(3).ensemble().orElseThrow().self().endpoints().getFirst().electionPort();
        try (ServerSocket second = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
                Socket call = new Socket(InetAddress.ofLiteral("127.0.0.2"), port)) {
            JuteWriter out = new JuteWriter();
            InitialMessage.of(2, List.of(new PeerAddress("0.0.0.0", port)), false).write(out);
            call.getOutputStream().write(out.array(), 0, out.position());
            second.setSoTimeout(20_000);
            try (Socket back = second.accept()) {
                assertThat(ByteBuffer.wrap(back.getInputStream().readNBytes(16)).getLong(8))
                        .as("the caller's id")
                        .isEqualTo(3);
            }
        }
    }

    private String line(int sid, String host, int portSet) {
        return "server.%d=%s:%d:%d;127.0.0.1:%d\n"
                .formatted(
                        sid,
                        host,
                        ports.get(portSet + 2),
                        ports.get(portSet + 5),
                        ports.get(sid - 1));
    }

    private Path file(int sid) {
        return directory.resolve(sid + "/zoo.cfg");
    }

    private void configure(int sid, String members) throws IOException {
        Path data = Files.createDirectories(file(sid).getParent());
        Files.writeString(data.resolve("myid"), sid + "\n");
        Files.write(
                file(sid),
                List.of(
                        "dataDir=" + data,
                        "initLimit=10",
                        "syncLimit=5",
                        "preAllocSize=64",
                        "admin.enableServer=false",
                        "reconfigEnabled=true",
                        members));
    }

    private ServerConfig start(int sid) throws Exception {
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties()).read(file(sid), List.of()).config();
        servers.put(sid, ZabraServer.start(config));
        return config;
    }

    private void awaitServing(int sid) throws IOException {
        while (true) {
            try (WireClient client = new WireClient(servers.get(sid).clientPort())) {
                client.send("srvr");
                if (client.readAll().contains("Mode: ")) {
                    return;
                }
            }
            pause();
        }
    }

    private static void pause() {
        assertThat(Thread.interrupted()).as("timed out").isFalse();
        LockSupport.parkNanos(10_000_000);
    }
}
