package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import zabra.network.client.ClientPortOptions;
import zabra.peer.port.Clock;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.audit.AuditLog;

/**
 * By default the audit log and the server's log share standard output, and so they hang together.
 */
final class HangingLogTest {
    private final CompletableFuture<Void> reader = new CompletableFuture<>();
    private volatile boolean replicaHangs;

    private final class UnreadPipe extends UnsynchronizedAppenderBase<ILoggingEvent> {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().startsWith("Writes have waited")) {
                replicaHangs = true;
            }
            // Another line must not stop the replica before the queue is half full.
            if (replicaHangs || event.getLoggerName().equals(AuditLog.LOGGER)) {
                reader.join();
            }
        }
    }

    /** Each look at it takes 100 ms once the replica hangs. */
    private final class HurryingClock implements Clock {
        private final Clock real = ServerEnvironment.system().clock();
        private final AtomicLong skipped = new AtomicLong();

        @Override
        public long wallMillis() {
            return real.wallMillis();
        }

        @Override
        public long monotonicMillis() {
            return real.monotonicMillis() + skipped.addAndGet(replicaHangs ? 100 : 0);
        }
    }

    @Test
    void theServerEndsAlthoughItCannotLogWhy(@TempDir Path directory) throws Exception {
        List<String> settings =
                List.of(
                        "dataDir=" + directory,
                        "audit.enable=true",
                        "admin.enableServer=false",
                        "forceSync=no");
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(null, settings)
                        .config()
                        .withClientPort(
                                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
        ServerEnvironment environment =
                ServerEnvironment.system()
                        .withClock(new HurryingClock())
                        .withMemory(64L << 20, 64L << 20);
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger audit = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
        Level level = root.getLevel();
        UnreadPipe pipe = new UnreadPipe();
        pipe.start();
        // This keeps the long entries out of the test's output.
        audit.setAdditive(false);
        audit.addAppender(pipe);
        try (ZabraServer server = ZabraServer.start(config, environment);
                WireClient client = WireClient.open(server.clientPort())) {
            root.setLevel(Level.WARN);
            root.addAppender(pipe);
            try {
                Thread.startVirtualThread(() -> writeUntilClosed(client));
                assertThat(server.exitCode()).succeedsWithin(Duration.ofSeconds(40)).isEqualTo(1);
            } finally {
                replicaHangs = false;
                root.detachAppender(pipe);
                root.setLevel(level);
                reader.complete(null);
            }
        } finally {
            audit.detachAppender(pipe);
            audit.setAdditive(true);
        }
    }

    private static void writeUntilClosed(WireClient client) {
        try {
            while (true) {
                client.create("/missing/" + "a".repeat(5_000), 0);
            }
        } catch (Exception closed) {
            // The test has ended.
        }
    }
}
