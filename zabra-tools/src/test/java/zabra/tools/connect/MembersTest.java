package zabra.tools.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.survey.Roster;
import zabra.client.Znode;
import zabra.consensus.quorum.Membership;

/** No test here opens a connection. */
final class MembersTest {
    private static Optional<Membership> read(String text) throws IOException {
        return Members.read(new Znode(text == null ? null : text.getBytes(UTF_8), null));
    }

    private static List<String> addresses(boolean tls, String... lines) throws IOException {
        return ClientAddresses.of(read(String.join("\n", lines)).orElseThrow(), 7000, tls)
                .entrySet()
                .stream()
                .map(each -> each.getKey() + "=" + ClientAddresses.text(each.getValue()))
                .toList();
    }

    @Test
    void aStandaloneServerHasNoMembers() throws IOException {
        assertThat(read(null)).isEmpty();
        assertThat(read(" \n")).isEmpty();
    }

    @Test
    void aBrokenListNamesItsZnode() {
        assertThatIOException()
                .isThrownBy(() -> read("server.1=a"))
                .withMessageStartingWith("/zookeeper/config cannot be read");
    }

    @Test
    void aLineWithoutAClientPortGetsThePortOfTheGivenServer() throws IOException {
        assertThat(addresses(false, "server.1=a:1:2", "server.2=b:1:2;3", "server.3=c:1:2;d:3"))
                .containsExactly("1=a:7000", "2=b:3", "3=d:3");
    }

    @Test
    void tlsPrefersTheSecurePort() throws IOException {
        String[] lines = {"server.1=a:1:2;3;4", "server.2=b:1:2;3", "server.3=c:1:2;;4"};
        assertThat(addresses(true, lines)).containsExactly("1=a:4", "2=b:3", "3=c:4");
        assertThat(addresses(false, lines)).containsExactly("1=a:3", "2=b:3", "3=c:4");
    }

    @Test
    void aWildcardAmongOtherHostsIsNoAddress() throws IOException {
        assertThat(addresses(false, "server.1=0.0.0.0:1:2;3", "server.2=b:1:2;3"))
                .containsExactly("2=b:3");
    }

    @Test
    void aSessionIdHasTheLastByteOfItsServersId() {
        assertThat(Members.creator(0xff00_0000_0000_0001L)).isEqualTo(255);
        assertThat(Roster.isSame(511, 255)).isTrue();
    }
}
