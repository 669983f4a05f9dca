package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogCheckTest {
    private static final String NOTHING = "\"findings\":[]";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path directory;

    @BeforeEach
    void setDirectory() {
        environment.put("ZOO_LOG_DIR", directory.toString());
    }

    private ServerLog logTo(String fileName) {
        return new ServerLog(directory, fileName, true, Optional.empty(), List.of());
    }

    private ServerLog withLogback(String... loggers) {
        return new ServerLog(
                directory, "zabra.log", false, Optional.of("logback.xml"), List.of(loggers));
    }

    private String check(ServerLog log, Path... written) {
        CheckReport report = new CheckReport();
        new LogCheck(directory.resolve("zoo.cfg"), log, environment, report)
                .check(List.of(written));
        assertThat(report.passed()).isTrue();
        return report.json();
    }

    @Test
    void aFileOfLog4jIsNamedWithTheSettingsThatReplaceIt() throws IOException {
        assertThat(check(logTo("zabra.log"))).contains(NOTHING);
        environment.put("SERVER_JVMFLAGS", "-Dlog4j.configuration=file:/etc/own.properties -Da=b");
        Path log4j = Files.createFile(directory.resolve("log4j.properties"));

        assertThat(check(logTo("zabra.log")))
                .contains("Zabra does not read " + log4j + " and /etc/own.properties.")
                .contains("Zabra logs to " + directory.resolve("zabra.log"), "ZOO_LOG_FILE");
        environment.put("ZOO_LOG_FILE", "zookeeper.log");
        assertThat(check(logTo("zookeeper.log")))
                .contains("you need no change", "logback.xml")
                .doesNotContain("ZOO_LOG_FILE");
        assertThat(check(withLogback())).contains(NOTHING);
    }

    @Test
    void theFilesOfARunningZooKeeperAreNamedUntilZabraWouldWriteThem() throws IOException {
        Path log = Files.createFile(directory.resolve("zookeeper.log"));
        Path collector = directory.resolve("zookeeper-gc.log");
        Path data = directory.resolve("log.100000001");

        assertThat(check(logTo("zabra.log"), directory.resolve("audit.log"), log))
                .contains("Nothing would write " + log, "audit.log any more")
                .contains("ZOO_LOG_DIR=" + directory + " and ZOO_LOG_FILE=zookeeper.log in");
        assertThat(check(logTo("zookeeper.log"), log, collector, data)).contains(NOTHING);
    }

    @Test
    void theOutputFileNeedsItsDirectoryAndAllLevels() throws IOException {
        Path theirs = Files.createDirectory(directory.resolve("theirs"));
        String name = "zookeeper-zk-server-zk1.out";
        ServerLog usual = new ServerLog(directory, "zabra.log", false, Optional.empty(), List.of());

        assertThat(check(usual, theirs.resolve(name)))
                .contains("ZABRA_CONSOLE_LEVEL=INFO", "set ZOO_LOG_DIR=" + theirs + " in");
        assertThat(check(withLogback(), theirs.resolve(name)))
                .contains("monitor-log-directory")
                .doesNotContain("monitor-output");
        assertThat(check(withLogback(), directory.resolve(name))).contains(NOTHING);
        environment.clear();
        assertThat(check(withLogback())).contains("monitor-log-directory");
    }

    @Test
    void onlyTheAuditLoggerOfZooKeeperKeepsItsName() {
        String audit = "org.apache.zookeeper.audit.Slf4jAuditLogger";
        assertThat(check(withLogback(audit, "io.netty"))).contains(NOTHING);
        assertThat(check(withLogback(audit, "org.apache.zookeeper")))
                .contains("configures the loggers org.apache.zookeeper. ");
    }
}
