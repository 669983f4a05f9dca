package zabra.tools.backup;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import zabra.client.Sockets;
import zabra.storage.StoredHistory;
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

    /** The client address in the server's configuration. */
    public static InetSocketAddress addressOf(DataLocation location) throws IOException {
        if (!location.isConfigured()) {
            throw new IOException("give the server's zoo.cfg, or its address with --server");
        }
        return ServerAddress.of(location.config()).stream()
                .filter(ServerAddress::isOwn)
                .findFirst()
                .orElseThrow(
                        () -> new IOException("the configuration has no client port. Use --server"))
                .address();
    }

    /** A name from the file {@code myid}. */
    public String name() throws IOException {
        Path myid = location.dirs().data().resolve("myid");
        return "server" + (Files.exists(myid) ? Files.readString(myid).replaceAll("\\D", "") : "");
    }

    @Override
    public long committed() throws IOException {
        try {
            return ServerProbe.committedZxid(address, connection.sockets());
        } catch (IOException e) {
            throw new IOException(
                    address.getHostString() + ":" + address.getPort() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public StoredHistory files() throws IOException {
        return location.history();
    }
}
