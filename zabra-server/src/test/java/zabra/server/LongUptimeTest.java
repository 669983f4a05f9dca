package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** Milliseconds in an int wrap after 25 days, and without a sign after 50. */
@Timeout(60)
final class LongUptimeTest implements Clock {
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;

    private final Clock real = ServerEnvironment.system().clock();
    private final long startMillis = real.monotonicMillis();
    private volatile long skippedMillis;

    @Override
    public long wallMillis() {
        return real.wallMillis() + skippedMillis;
    }

    @Override
    public long monotonicMillis() {
        return real.monotonicMillis() - startMillis + skippedMillis;
    }

    @Test
    void timersAndTheUptimeWorkAfter25And50Days(@TempDir Path directory) throws Exception {
        try (ZabraServer server = start(directory)) {
            for (long end : List.of(1L << 31, 1L << 32)) {
                try (WireClient leaving = WireClient.open(server.clientPort())) {
                    assertThat(leaving.call(OpCode.CREATE_CONTAINER, LongUptimeTest::container))
                            .isZero();
                    assertThat(leaving.create("/container/ephemeral", EPHEMERAL)).isZero();
                    skippedMillis = end - (real.monotonicMillis() - startMillis);
                }

                // The container goes only after the session has expired.
                try (WireClient staying = WireClient.open(server.clientPort())) {
                    while (staying.exists("/container") != ErrorCode.NONODE.code()) {
                        assertThat(Thread.interrupted()).as("the test's timeout").isFalse();
                    }
                }
                assertThat(uptimeMillis(server)).isGreaterThan(end / 10 * 9);
            }
        }
    }

    private static void container(JuteWriter out) {
        out.writeString("/container").writeBuffer(new byte[0]);
        Acl.writeList(out, Acl.OPEN);
        out.writeInt(CONTAINER);
    }

    private ZabraServer start(Path directory) throws Exception {
        List<String> settings =
                List.of(
                        "dataDir=" + directory,
                        "admin.enableServer=false",
                        "forceSync=no",
                        "4lw.commands.whitelist=mntr",
                        "tickTime=100",
                        "maxSessionTimeout=1500");
        Properties properties = new Properties();
        properties.setProperty("znode.container.checkIntervalMs", "50");
        ServerConfig config =
                ConfigReader.of(Map.of(), properties)
                        .read(null, settings)
                        .config()
                        .withClientPort(
                                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
        return ZabraServer.start(
                config,
                ServerEnvironment.system().withClock(this).withMemory(64L << 20, 64L << 20));
    }

    private static long uptimeMillis(ZabraServer server) throws IOException {
        try (WireClient word = new WireClient(server.clientPort())) {
            word.send("mntr");
            return word.readAll()
                    .lines()
                    .filter(line -> line.startsWith("zk_uptime\t"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf('\t') + 1)))
                    .findAny()
                    .orElseThrow();
        }
    }
}
