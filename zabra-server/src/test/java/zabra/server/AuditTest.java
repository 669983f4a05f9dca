package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import zabra.network.client.ClientPortOptions;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** The audit log of a whole server in this process. */
final class AuditTest {
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    @TempDir Path directory;

    @Test
    void tellsWhoChangedWhat() throws Exception {
        Logger logger =
                (Logger) LoggerFactory.getLogger("org.apache.zookeeper.audit.Slf4jAuditLogger");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(lines);
        Path jaas =
                Files.writeString(
                        directory.resolve("jaas.conf"), "Server { Digest required user_a=b; };");
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(
                                null,
                                List.of(
                                        "dataDir=" + directory,
                                        "audit.enable=true",
                                        "admin.enableServer=false",
                                        "java.security.auth.login.config=" + jaas))
                        .config()
                        .withClientPort(
                                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
        try (ZabraServer server = ZabraServer.start(config);
                WireClient client = WireClient.open(server.clientPort())) {
            client.create("/a", 0);
            client.create("/a", 0);
            client.create("/a/n-", EPHEMERAL_SEQUENTIAL);
            client.exists("/a");
            client.call(OpCode.DELETE, out -> out.writeString("/b").writeInt(-1));
            client.call(OpCode.CLOSE_SESSION, _ -> {});
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
            logger.setAdditive(true);
        }
        String mine = "session=0x[0-9a-f]+\tuser=127.0.0.1\tip=127.0.0.1\toperation=";
        String own = "user=" + System.getProperty("user.name") + "\toperation=";
        List<String> expected =
                List.of(
                        own + "login\tresult=success",
                        own + "serverStart\tresult=success",
                        mine + "create\tznode=/a\tznode_type=persistent\tresult=success",
                        mine + "create\tznode=/a\tznode_type=persistent\tresult=failure",
                        mine
                                + "create\tznode=/a/n-0000000000\tznode_type=ephemeral_sequential"
                                + "\tresult=success",
                        mine + "delete\tznode=/b\tresult=failure",
                        "session=0x[0-9a-f]+\t"
                                + own
                                + "ephemeralZNodeDeletionOnSessionCloseOrExpire"
                                + "\tznode=/a/n-0000000000\tresult=success",
                        own + "serverStop\tresult=invoked");
        assertThat(lines.list).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            assertThat(lines.list.get(i).getMessage()).matches(expected.get(i));
        }
        assertThat(lines.list.get(3).getLevel()).isEqualTo(Level.ERROR);
    }
}
