package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.wire.RawClient;

final class SpreadClientsTest {
    private static final int SESSION_MILLIS = 600_000;

    @TempDir private Path directory;

    @Test
    void aServerDisconnectsClientsAboveItsShareWhenAnOperatorAsks() throws IOException {
        int adminPort = OwnPorts.next();
        ServerOptions plain = Ensemble.quick().with("maxSessionTimeout", "" + SESSION_MILLIS);
        ServerOptions withAdmin =
                plain.with("admin.enableServer", "true")
                        .with("admin.serverAddress", "127.0.0.1")
                        .with("admin.serverPort", "" + adminPort);
        List<RawClient> clients = new ArrayList<>();
        try (Ensemble ensemble =
                Ensemble.startDirect(
                        directory,
                        Ensemble.all(ServerKind.ZABRA, 2),
                        id -> id == 1 ? withAdmin : plain)) {
            int port = ensemble.member(1).port();
            for (int i = 0; i < 6; i++) {
                clients.add(RawClient.connect(port, SESSION_MILLIS));
            }

            assertThat(askToSpread(adminPort)).contains("\"clients\" : 6", "\"share\" : 3");
            Await.until(
                    "the server keeps its share and one more client",
                    Ensemble.PATIENCE,
                    () -> FourLetterWord.ask(port, "cons").split("sid=", -1).length - 1 == 4);
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    private static String askToSpread(int adminPort) throws IOException {
        URLConnection request =
                URI.create("http://127.0.0.1:" + adminPort + "/commands/spread_clients")
                        .toURL()
                        .openConnection();
        request.setRequestProperty("Authorization", "digest " + ServerOptions.SUPER_AUTH);
        try (InputStream in = request.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
