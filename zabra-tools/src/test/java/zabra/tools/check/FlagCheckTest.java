package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.config.ConfigReader;
import zabra.server.data.OwnerProcess;

final class FlagCheckTest {
    @ParameterizedTest
    @CsvSource({
        "-Djute.maxbuffer=2000000, ''",
        "-Djute.maxbuffer=3000000, config-flag",
        "-Dzookeeper.authProvider.1=example.Token, config-auth-provider",
        "-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider,"
                + " config-flag",
        "-Djava.security.krb5.conf=/other, config-flag",
        "-Dzookeeper.serverCnxnFactory=example.Own, config-flags-unread"
    })
    void comparesTheFlagsOfARunningZooKeeper(String flag, String id, @TempDir Path directory)
            throws Exception {
        Path file =
                Files.write(
                        directory.resolve("zoo.cfg"),
                        List.of("dataDir=" + directory, "jute.maxbuffer=2000000"));
        CheckReport report = new CheckReport();
        new FlagCheck(file, List.of(), ConfigReader.ofThisProcess().read(file, List.of()), report)
                .check(new OwnerProcess(ProcessHandle.current().pid(), List.of(flag)));
        assertThat(report.passed()).isEqualTo(id.isEmpty());
        assertThat(report.json()).contains(id + '"');
    }
}
