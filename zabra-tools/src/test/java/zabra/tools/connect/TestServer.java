package zabra.tools.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.network.client.ClientPortOptions;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** A single server in the process of a test, and a client of it. */
public record TestServer(ZabraServer server, ZabraClient client) implements AutoCloseable {
    /** Starts it with more lines of {@code zoo.cfg}. */
    public static TestServer start(Path data, String... settings)
            throws IOException, ConfigException {
        List<String> lines = new ArrayList<>(List.of(settings));
        lines.addAll(
                List.of(
                        "dataDir=" + data,
                        "admin.enableServer=false",
                        "preAllocSize=64",
                        "forceSync=no"));
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(null, lines)
                        .config()
                        .withClientPort(
                                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
        config.dirs().create();
        ZabraServer server = ZabraServer.start(config);
        return new TestServer(server, ZabraClient.to("127.0.0.1:" + server.clientPort()).connect());
    }

    public InetSocketAddress address() {
        return InetSocketAddress.createUnresolved("127.0.0.1", server.clientPort());
    }

    /** Opens another session. */
    public ZabraClient connect() {
        return ZabraClient.to(ConnectString.of(address())).connect();
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
