package zabra.tools.backup;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import zabra.admin.survey.ClientAddresses;
import zabra.client.Sockets;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.config.TextFile;
import zabra.storage.StoredHistory;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.ServerAddress;
import zabra.tools.connect.ServerProbe;
import zabra.tools.data.DataLocation;

/** A Zabra or ZooKeeper server whose files are on this machine. */
public record LocalServer(DataLocation location, InetSocketAddress address, Connection connection)
        implements BackupLoop.Server {
    /** Reads the TLS files for each connection, because certificates are renewed. */
    public interface Connection {
        Sockets sockets() throws IOException;
    }

    /** The server at the client address of its configuration. */
    public static LocalServer configured(DataLocation location, ClientSettings settings)
            throws IOException {
        if (!location.isConfigured()) {
            throw new IOException("give the server's zoo.cfg, or its address with --server");
        }
        ServerConfig config = location.config();
        ServerAddress own =
                ServerAddress.of(config).stream()
                        .filter(ServerAddress::isOwn)
                        .findFirst()
                        .orElseThrow(() ->
                                new IOException(
                                        "the configuration has no client port. Use --server"));
        return new LocalServer(
                location, own.address(), () -> settings.tlsSockets(config).orElse(Socket::new));
    }

    /** Fails if the store would be lost together with the server's files. */
    public void checkOutside(String store) throws IOException {
        if (ObjectStore.isRemote(store) || !Files.exists(Path.of(store))) {
            return;
        }
        Path real = Path.of(store).toRealPath();
        DataDirs dirs = location.dirs();
        for (Path own : List.of(dirs.data(), dirs.logFiles().getParent())) {
            if (Files.exists(own)
                    && real.startsWith(own.toRealPath())
                    && Files.getFileStore(real).equals(Files.getFileStore(own))) {
                throw new IOException(
                        store + " is inside the server's directory " + own + ". Use other storage");
            }
        }
    }

    /** A name from the file {@code myid}. */
    public String name() throws IOException {
        Path myid = location.dirs().data().resolve("myid");
        return "server"
                + (Files.exists(myid) ? TextFile.firstLine(myid).replaceAll("\\D", "") : "");
    }

    @Override
    public String cluster() throws IOException {
        Path file = location.dirs().data().resolve("cluster");
        return Files.isRegularFile(file) ? TextFile.firstLine(file) : "";
    }

    @Override
    public long committed() throws IOException {
        try {
            return ServerProbe.committedZxid(address, connection.sockets());
        } catch (IOException e) {
            throw new IOException(ClientAddresses.text(address) + ": " + e.getMessage(), e);
        }
    }

    /** Sends a word that only Zabra knows; see {@link BackupNotice.Channel}. */
    public String ask(String word) throws IOException {
        return ServerProbe.askZabra(address, connection.sockets(), word);
    }

    @Override
    public StoredHistory files() throws IOException {
        return location.history();
    }
}
