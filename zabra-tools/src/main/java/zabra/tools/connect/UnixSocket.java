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
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import zabra.admin.operations.AdminException;
import zabra.admin.survey.Survey;
import zabra.network.client.LocalSocket;
import zabra.network.client.SocketFile;

/**
 * A Unix domain socket with the part of {@link Socket} that the client library uses. It connects to
 * its file, whatever address it is given. It has no timeouts: the caller closes it.
 */
final class UnixSocket extends Socket {
    /** Finds the file for a connection. */
    interface Target {
        SocketFile file() throws IOException;
    }

    private final Target target;
    private final SocketChannel channel;

    UnixSocket(Target target) throws IOException {
        this.target = target;
        channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    /** Anybody can put a socket into /tmp, also under the name of one that a server has closed. */
    static SocketFile ofThisUser(Path path) throws IOException {
        Optional<SocketFile> file = SocketFile.at(path);
        if (file.isEmpty() || !LocalSocket.isOwn(path)) {
            throw new ConnectException(path + " is no socket of this user");
        }
        return file.get();
    }

    /** Sends a text, and returns all that the server answers. That is nothing if it hangs up. */
    static String exchange(Target target, String text, int timeoutMillis) throws AdminException {
        try (UnixSocket connection = new UnixSocket(target)) {
            // The socket has no timeouts, so another thread uses it.
            return Survey.await(timeoutMillis, () -> connection.exchange(text));
        } catch (AdminException e) {
            throw e;
        } catch (IOException e) {
            throw new AdminException(AdminException.Kind.NO_ANSWER, e.getMessage(), e);
        }
    }

    private String exchange(String text) throws AdminException {
        try {
            connect(null, 0);
        } catch (IOException e) {
            throw new AdminException(AdminException.Kind.NO_ANSWER, e.getMessage(), e);
        }
        try {
            getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // A server that hangs up with unread bytes resets the connection.
            return "";
        }
    }

    @Override
    public void connect(SocketAddress ignored, int timeoutMillis) throws IOException {
        SocketFile file = target.file();
        channel.connect(UnixDomainSocketAddress.of(file.path()));
        if (!file.isInPlace()) {
            throw new ConnectException(file.path() + " has just been replaced");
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
