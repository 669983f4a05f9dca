package zabra.server.serving.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.serving.start.StartTrial.Step;

final class SharedPortsTest {
    @TempDir Path directory;

    private ServerConfig config(String first, String second, boolean everywhere) throws Exception {
        Files.writeString(directory.resolve("myid"), "1\n");
        List<String> lines =
                List.of(
                        "dataDir=" + directory,
                        "clientPort=2181",
                        "initLimit=10",
                        "syncLimit=5",
                        "quorumListenOnAllIPs=" + everywhere,
                        "server.1=" + first,
                        "server.2=" + second);
        return ConfigReader.of(Map.of(), new Properties())
                .read(Files.write(directory.resolve("zoo.cfg"), lines), List.of())
                .config();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:2888:3888, 127.0.0.1:2888:3889, false",
        "localhost:2888:3888, 127.0.0.1:2888:3889, false",
        "zk:2888:3888, ZK:2889:2888, false",
        "0.0.0.0:2888:3888, 127.0.0.2:2888:3889, false",
        "127.0.0.1:2888:3888, 127.0.0.2:2888:3889, true"
    })
    void theChecksObjectToAPortOfTwoServers(String first, String second, boolean everywhere)
            throws Exception {
        ServerConfig config = config(first, second, everywhere);
        assertThatIOException()
                .isThrownBy(() -> new StartTrial(config, _ -> {}).without(Step.ADDRESSES).require())
                .withMessageContainingAll("server.1 and server.2", "port 2888");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:2888:3888, 127.0.0.2:2888:3888, false",
        "0.0.0.0:2888:3888, zk2:2888:3888, false",
        "0.0.0.0:2888:3888, 0.0.0.0:2888:3888, false",
        "zk1:2888:3888, zk2:2888:3888, true"
    })
    void otherAddressesMayHaveTheSamePorts(String first, String second, boolean everywhere)
            throws Exception {
        ServerConfig config = config(first, second, everywhere);
        assertThatCode(() -> new StartTrial(config, _ -> {}).without(Step.ADDRESSES).require())
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void theChecksWarnOfPortsThatOnlyThisMachineReaches(boolean everywhere, int count)
            throws Exception {
        List<String> warnings = new ArrayList<>();
        new StartTrial(
                        config("127.0.1.1:2888:3888", "192.0.2.2:2888:3888", everywhere),
                        warnings::add)
                .without(Step.ADDRESSES)
                .require();
        assertThat(warnings).filteredOn(text -> text.contains("loopback")).hasSize(count);
    }
}
