package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ClientPortOptions;

/** The TLS port in a server line. */
final class SecureServerLineTest {
    private static final String STORE = "ssl.keyStore.location=keys.pem";

    @TempDir private Path directory;

    private ServerConfig read(String clients, String more) throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Files.writeString(
                file(),
                "dataDir=%s\ninitLimit=5\nsyncLimit=2\nserver.1=a:1:2%s\nserver.2=b:1:2;;2281\n%s\n"
                        .formatted(directory, clients, more));
        return read();
    }

    private ServerConfig read() throws ConfigException {
        return ConfigReader.of(Map.of(), new Properties()).read(file(), List.of()).config();
    }

    private Path file() {
        return directory.resolve("zoo.cfg");
    }

    @Test
    void theLineOpensThePortsThatItNames() throws Exception {
        ServerConfig both = read(";2181;a:2281", STORE);
        assertThat(both.clientPort().port()).isEqualTo(2181);
        assertThat(both.tls().securePort()).isEqualTo(new ClientPortOptions(2281, "a", -1));
        assertThat(read(";;2281", STORE).clientPort().isListening()).isFalse();
    }

    @Test
    void aMissingStoreOrAnotherSecureClientPortIsRefused() {
        assertThatThrownBy(() -> read(";;2281", ""))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("keyStore");
        assertThatThrownBy(() -> read(";;2281", STORE + "\nsecureClientPort=2282"))
                .hasMessageContaining("has the TLS port 2281");
    }

    @Test
    void aChangedPortHoldsAfterARestartOnTheSameAddress() throws Exception {
        read("", STORE + "\nsecureClientPort=2281\nsecureClientPortAddress=10.0.0.1");
        new ConfigUpdate(file(), 1, false)
                .write(Membership.parse("server.1=a:1:2;;2299\nserver.2=b:1:2\nversion=5"));
        assertThat(read().tls().securePort())
                .isEqualTo(new ClientPortOptions(2299, "10.0.0.1", -1));
    }
}
