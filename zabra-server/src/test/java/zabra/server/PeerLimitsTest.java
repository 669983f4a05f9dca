package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.limits.MemoryLimits;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

final class PeerLimitsTest {
    private static ServerConfig config(String setting) throws ConfigException {
        return ConfigReader.of(Map.of(), new Properties())
                .read(null, List.of("dataDir=/data", "clientPort=2181", setting))
                .config();
    }

    @Test
    void theKeysSetTheLimits() throws ConfigException {
        assertThat(
                        PeerLimits.memory(
                                        config("memory.budgetBytes=30000000"),
                                        ServerEnvironment.system())
                                .storedBytesMax())
                .isEqualTo(20_000_000);
        assertThat(
                        PeerLimits.memory(
                                        config("memory.identityBytes=5000"),
                                        ServerEnvironment.system())
                                .identityBytesMax())
                .isEqualTo(5000);
        assertThat(
                        PeerLimits.memory(
                                        config("memory.identityBytes=500000000"),
                                        ServerEnvironment.system())
                                .identityBytesMax())
                .isEqualTo(0xfffff);
    }

    @Test
    void requestsAndTransactionsAreNoLongerThanTheHeapCanCarry() throws ConfigException {
        ServerConfig config = config("jute.maxbuffer=0x7fffffff");
        MemoryLimits memory = MemoryLimits.ofHeap(256L << 20);
        int frame = PeerLimits.of(config, memory).requests().maxFrameBytes();
        assertThat(frame).isBetween(16 << 20, 64 << 20);
        assertThat(PeerLimits.prepare(config, memory).txnBytesMax())
                .isBetween(frame + 1024, 64 << 20);

        ServerConfig usual = config("tickTime=2000");
        MemoryLimits tiny = MemoryLimits.ofHeap(4L << 20);
        assertThat(PeerLimits.of(usual, tiny).requests().maxFrameBytes()).isEqualTo(0xfffff);
        assertThat(PeerLimits.prepare(usual, tiny)).isEqualTo(usual.tree().prepare());
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory.budgetBytes=120000000", "jute.maxbuffer=10000000"})
    void aSettingThatIsTooLargeForTheHeapGetsAWarning(String setting) throws ConfigException {
        assertThat(PeerLimits.warnings(config(setting), 128L << 20)).hasSize(1);
        assertThat(PeerLimits.warnings(config(setting), 2L << 30)).isEmpty();
    }
}
