package zabra.network.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

final class ResolvedNameTest {
    private static String note(String name, String literal) throws UnknownHostException {
        byte[] address = InetAddress.ofLiteral(literal).getAddress();
        return ResolvedName.note(new InetSocketAddress(InetAddress.getByAddress(name, address), 1));
    }

    @Test
    void onlyANameThatCanHaveAForeignAddressGetsANote() throws UnknownHostException {
        assertThat(note("zk1", "192.0.2.7")).isEqualTo(" (zk1 has the address 192.0.2.7)");
        assertThat(note(null, "192.0.2.7")).isEmpty();
        assertThat(note("localhost", "127.0.0.1")).isEmpty();
        assertThat(ResolvedName.note(InetSocketAddress.createUnresolved("zk1", 1))).isEmpty();
    }
}
