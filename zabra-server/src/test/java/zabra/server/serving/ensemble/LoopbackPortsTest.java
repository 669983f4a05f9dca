package zabra.server.serving.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Member;

final class LoopbackPortsTest {
    /** An address that is null stands for a name that DNS does not know. */
    private static Optional<String> warning(String own, String other) {
        Member self = Member.parse(1, "zk1:2888:3888");
        return LoopbackPorts.cause(
                self,
                List.of(self, Member.parse(2, "zk2:2888:3888")),
                host ->
                        Optional.ofNullable(host.equals("zk1") ? own : other)
                                .map(InetAddress::ofLiteral));
    }

    @ParameterizedTest
    @CsvSource({"127.0.1.1, 192.0.2.2", "0:0:0:0:0:0:0:1, 2001:db8::2"})
    void namesTheAddressAndTheKey(String own, String other) {
        assertThat(warning(own, other).orElseThrow())
                .contains("zk1", own, "quorumListenOnAllIPs=true");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.1.1, 127.0.0.1",
        "127.0.0.1, 0.0.0.0",
        "127.0.1.1,",
        ", 192.0.2.2",
        "0.0.0.0, 192.0.2.2",
        "192.0.2.1, 192.0.2.2"
    })
    void otherAddressesGetNoWarning(String own, String other) {
        assertThat(warning(own, other)).isEmpty();
    }
}
