package zabra.tools.connect;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import zabra.network.client.LocalSocket;
import zabra.server.serving.ports.LocalAccess;

/**
 * A Unix domain socket with the part of {@link Socket} that the client library uses. It connects to
 * its file, whatever address it is given. It has no timeouts: the caller closes it.
 */
final class UnixSocket extends Socket {
    private final Path file;
    private final SocketChannel channel;

    UnixSocket(Path file) throws IOException {
        this.file = file;
        channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    @Override
    public void connect(SocketAddress ignored, int timeoutMillis) throws IOException {
        refuseStranger();
        channel.connect(UnixDomainSocketAddress.of(file));
        // The server may have stopped between the check and the connect.
        refuseStranger();
    }

    /** Anybody can put a socket into /tmp, also under the name of one that a server has closed. */
    private void refuseStranger() throws IOException {
        if (!LocalAccess.isSocket(file) || !LocalSocket.isOwn(file)) {
            throw new ConnectException(file + " is no socket of this user");
        }
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(channel);
    }

    @Override
    public OutputStream getOutputStream() {
        return Channels.newOutputStream(channel);
    }

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public void setSoLinger(boolean on, int seconds) {}

    @Override
    public void setSoTimeout(int millis) {}

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
