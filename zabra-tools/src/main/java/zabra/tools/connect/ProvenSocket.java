package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import zabra.network.client.LocalSocket;
import zabra.network.client.SocketFile;
import zabra.server.config.DataDirs;
import zabra.server.serving.ports.LocalAccess;

/**
 * Proves that a socket belongs to the server of one data directory. The socket's name proves
 * nothing, because containers can share /tmp, and have different volumes at the same path.
 * Thread-safe.
 */
final class ProvenSocket {
    private final Path path;
    private final DataDirs dirs;
    private final int timeoutMillis;

    /** Null before the first proof. */
    private SocketFile proven;

    ProvenSocket(Path path, DataDirs dirs, int timeoutMillis) {
        this.path = path;
        this.dirs = dirs;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * The socket's file. A new file gets a new proof.
     *
     * @throws ConnectException if no server of this user listens there
     * @throws IOException if the server is another one, refuses this process, or is silent
     */
    synchronized SocketFile file() throws IOException {
        if (proven == null || !proven.isInPlace()) {
            SocketFile file = UnixSocket.ofThisUser(path);
            if (!isOfDirectory(file) || !file.isInPlace()) {
                throw new IOException(
                        "the socket "
                                + path
                                + " belongs to another server, not to the server of "
                                + dirs.data()
                                + ". Do containers share /tmp? Give each container its own /tmp, or"
                                + " use --server with a login");
            }
            proven = file;
        }
        return proven;
    }

    private boolean isOfDirectory(SocketFile file) throws IOException {
        String answer = UnixSocket.exchange(() -> file, LocalSocket.WHOSE + "\n", timeoutMillis);
        if (answer.isEmpty()) {
            throw new IOException(
                    "the server refuses the connection at "
                            + path
                            + ", and its log says why. Run this as its user, in its container");
        }
        return answer.equals(LocalSocket.WHOSE + LocalAccess.identity(dirs));
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
