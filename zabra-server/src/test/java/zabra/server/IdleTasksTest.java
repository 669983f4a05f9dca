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
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import zabra.fixtures.OwnPorts;
import zabra.network.timer.PeriodicTask;
import zabra.server.config.ConfigReader;

/**
 * Bounds how often the periodic tasks wake a server. The test adds up the pauses that the tasks
 * announce, and waits for no run. The simulator's {@code IdleScenariosTest} bounds the threads that
 * serve requests.
 */
final class IdleTasksTest {
    /**
     * A new task must replace runs of another task, because each run costs idle servers CPU time.
     */
    private static final double RUNS_PER_MINUTE_MAX = 95;

    @TempDir Path directory;

    @Test
    void theTasksOfAMemberRunRarely() throws Exception {
        Map<String, Double> runs = new TreeMap<>();
        for (ILoggingEvent line : linesOfAStart()) {
            if (line.getLevel().equals(Level.DEBUG)) {
                Object[] words = line.getArgumentArray();
                runs.merge((String) words[0], 60_000.0 / (Long) words[1], Double::sum);
            }
        }
        assertThat(runs).containsKeys("zabra-capacity", "zabra-forecast");
        assertThat(runs.values().stream().mapToDouble(Double::doubleValue).sum())
                .as("the runs in a minute: %s", runs)
                .isLessThanOrEqualTo(RUNS_PER_MINUTE_MAX);
    }

    private List<ILoggingEvent> linesOfAStart() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(PeriodicTask.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.DEBUG);
        try {
            startMember().close();
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
        return lines.list;
    }

    private ZabraServer startMember() throws Exception {
        List<Integer> ports = OwnPorts.next(5);
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("myid"), "1\n");
        // The member has data, because an empty member also asks for single servers.
        Files.createFile(data.resolve("initialize"));
        Path file = directory.resolve("zoo.cfg");
        Files.writeString(
                file,
                """
                dataDir=%s
                db.autocreate=false
                initLimit=10
                syncLimit=5
                admin.enableServer=false
                server.1=127.0.0.1:%d:%d;127.0.0.1:%d
                server.2=127.0.0.1:%d:%d
                """
                        .formatted(
                                data,
                                ports.get(0),
                                ports.get(1),
                                ports.get(2),
                                ports.get(3),
                                ports.get(4)));
        return ZabraServer.start(
                ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config());
    }
}
