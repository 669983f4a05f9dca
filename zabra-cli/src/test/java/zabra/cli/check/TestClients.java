package zabra.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.Login;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.network.sasl.SaslLogin;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;

/** Tries whether a client gets into a server on this machine. */
final class TestClients {
    private TestClients() {}

    /** The login of the user bob, whose password is "pw". */
    static Optional<Login> bob(Path directory) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("client.conf"),
                        "Client { Digest required username=bob password=pw; };");
        return SaslLogin.ofClient(file, "Client").map(login -> _ -> login.begin("zookeeper"));
    }

    /** The identities that the server gives this client; empty if it does not let it in. */
    static String identities(int port, Connector connector, Credential... credentials)
            throws InterruptedException {
        try (ZabraClient client =
                connector
                        .client(ConnectString.parse("127.0.0.1:" + port), Duration.ofSeconds(20))
                        .connect()) {
            for (Credential credential : credentials) {
                credential.addTo(client).await();
            }
            return client.whoAmI().await().toString();
        } catch (ClientException e) {
            return "";
        }
    }

    static int freePort() throws IOException {
        return OwnPorts.next();
    }
}
