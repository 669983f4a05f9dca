package zabra.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import zabra.network.client.ClientPortOptions;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;

/** A server in the process of a test, on a free port of this machine. */
public final class TestServer {
    private TestServer() {}

    /**
     * Starts it.
     *
     * @param settings more lines of {@code zoo.cfg}
     */
    public static ZabraServer start(Path dataDir, String... settings)
            throws IOException, ConfigException {
        return start(ServerEnvironment.system(), dataDir, settings);
    }

    static ZabraServer start(ServerEnvironment environment, Path dataDir, String... settings)
            throws IOException, ConfigException {
        return start(environment, ClientPortOptions.ANY_FREE, dataDir, settings);
    }

    static ZabraServer start(
            ServerEnvironment environment, int port, Path dataDir, String... settings)
            throws IOException, ConfigException {
        List<String> lines = new ArrayList<>(List.of("dataDir=" + dataDir));
        lines.addAll(List.of(settings));
        var config =
                ConfigReader.ofThisProcess()
                        .read(null, lines)
                        .config()
                        .withClientPort(new ClientPortOptions(port, "127.0.0.1", -1));
        config.dirs().create();
        return ZabraServer.start(config, environment);
    }
}
