package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import zabra.network.client.ClientPortOptions;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** A server that a program starts as docs/embedding.md shows treats its keys as zabra server. */
@Tag("slow")
@Timeout(60)
final class EmbeddingTest {
    @TempDir Path home;

    private Path write(String lines) throws Exception {
        return Files.writeString(
                home.resolve("zoo.cfg"),
                "dataDir=%s\nclientPort=2181\npreAllocSize=64\nadmin.enableServer=false\n%s\n"
                        .formatted(home.resolve("data"), lines));
    }

    private static ServerConfig read(Path file) throws Exception {
        return ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
    }

    private static ZabraServer start(ServerConfig config) throws Exception {
        return ZabraServer.start(
                config.withClientPort(new ClientPortOptions(0, "127.0.0.1", -1)),
                ServerEnvironment.system().withMemory(64 << 20, 32 << 20));
    }

    private String status() {
        return Run.of("status", "--json", home.resolve("data").toString()).out();
    }

    @Test
    void theStatusAndTheLogNameAnIgnoredSetting() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender =
                new AppenderBase<>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        lines.add(event.getFormattedMessage());
                    }
                };
        appender.start();
        Logger logger = (Logger) LoggerFactory.getLogger(ZabraServer.class);
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        try (var _ = start(read(write("audit.impl.class=com.example.OwnAudit")))) {
            assertThat(status()).contains("setting-ignored", "audit.impl.class");
            assertThat(lines).anyMatch(line -> line.contains(home + "/zoo.cfg:5"));
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }
    }

    @Test
    void theServerFollowsAWatchedFile() throws Exception {
        try (var _ = start(read(write("config.watch=true\nautopurge.purgeInterval=0")))) {
            assertThat(status()).contains("purge-off");
            write("config.watch=true\nautopurge.purgeInterval=1");
            assertThat(ReloadSite.eventually(() -> status().matches("(?s)\\{(?!.*purge-off).*")))
                    .isTrue();
        }
    }

    @Test
    void aReloadTriesThePortOfTheProgramAndNotThatOfTheFile() throws Exception {
        try (ServerSocket other = new ServerSocket(0)) {
            String port = "clientPort=" + other.getLocalPort();
            try (var _ = start(read(write(port)))) {
                write(port + "\ntickTime=500");
                assertThat(Run.of("reload", home.resolve("data").toString()).toString())
                        .contains("tickTime")
                        .doesNotContain("clientPort");
                assertThat(status()).doesNotContain("restart-fails");
            }
        }
    }

    @Test
    void aServerWithoutAFileHasTheDefaultsOfAnEmptyOne() throws Exception {
        try (var _ = start(ServerConfig.standalone(home.resolve("data"), 0))) {
            assertThat(status()).contains("tls-off").doesNotContain("purge-off", "restart-unknown");
        }
    }
}
