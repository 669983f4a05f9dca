package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.config.ConfigReader;
import zabra.server.data.OwnerProcess;

final class MonitorCheckTest {
    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path directory;

    private String check(String line, String version, String... arguments) throws Exception {
        Path file =
                Files.write(directory.resolve("zoo.cfg"), List.of("dataDir=" + directory, line));
        CheckReport report = new CheckReport();
        MonitorCheck check = new MonitorCheck(environment, report);
        check.check(
                ConfigReader.ofThisProcess().read(file, List.of()),
                Optional.of(new OwnerProcess(1, List.of(arguments))),
                List.of(version));
        assertThat(report.passed()).isTrue();
        return report.json();
    }

    @Test
    void theAdminServerIsNamedUnlessItsAddressIsChosenOrItIsOff() throws Exception {
        assertThat(check("", "3.9.5")).contains("admin.serverAddress=0.0.0.0");
        for (String line : List.of("admin.serverAddress=127.0.0.1", "admin.enableServer=false")) {
            assertThat(check(line, "3.9.5")).doesNotContain("monitor-admin-server");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-javaagent:/a.jar=password=secret, monitor-flags",
        "-Dcom.sun.management.jmxremote.port=9999, monitor-flags",
        "-Xloggc:/var/log/gc.log, monitor-flags",
        "org.apache.zookeeper.server.ZooKeeperServerMain, monitor-process"
    })
    void whatOnlyZooKeepersCommandLineHasIsNamed(String argument, String id) throws Exception {
        assertThat(check("", "3.9.5", argument)).contains(id).doesNotContain("secret");
        environment.put("SERVER_JVMFLAGS", argument);
        assertThat(check("", "3.9.5", argument, "-Xmx1g")).doesNotContain(id);
    }

    @Test
    void theFormatOfTheLatencyIsNamedOnlyForTheVersionThatHadAnother() throws Exception {
        assertThat(check("", "3.5.10")).contains("decimals");
        assertThat(check("", "3.6.4")).contains("monitor-differences").doesNotContain("decimals");
    }
}
