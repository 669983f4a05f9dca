package zabra.server.serving.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.network.NetworkOptions;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

class EnsembleMemberTest {
    @TempDir private Path directory;

    private NetworkOptions options(String... more) throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Path file = directory.resolve("zoo.cfg");
        Files.writeString(
                file,
                """
                dataDir=%s
                tickTime=1000
                initLimit=10
                syncLimit=5
                server.1=127.0.0.1:2888:3888
                server.2=127.0.0.1:2889:3889
                server.3=127.0.0.1:2890:3890
                """
                                .formatted(directory)
                        + String.join("\n", more));
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
        return EnsembleMember.networkOptions(
                        config, config.ensemble().orElseThrow(), MemoryLimits.ofHeap(1L << 30))
                .connections();
    }

    @Test
    void allConnectionsHaveSyncLimitTicksToIntroduceThemselves() throws Exception {
        assertThat(options().electionStrangers().timeoutMillis()).isEqualTo(5000);
        assertThat(options().quorumStrangers().timeoutMillis()).isEqualTo(5000);
    }

    @Test
    void quorumCnxnTimeoutMsIsOnlyForTheIntroductionOnElectionConnections() throws Exception {
        NetworkOptions options = options("quorumCnxnTimeoutMs=70");
        assertThat(options.electionStrangers().timeoutMillis()).isEqualTo(70);
        assertThat(options.quorumStrangers().timeoutMillis()).isEqualTo(5000);
        assertThat(options.election().silenceMillis()).isEqualTo(5000);
    }
}
