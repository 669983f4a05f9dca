package zabra.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import zabra.client.socket.TlsHandshake;

/** The questions of operators, such as {@code ruok} and {@code mntr}. */
public final class FourLetterWord {
    private FourLetterWord() {}

    /**
     * What a server answers, as soon as it has said all; empty where it does not know the word.
     *
     * @param server may be unresolved
     * @param timeoutMillis for the connection, and for each part of the answer
     */
    public static String ask(
            InetSocketAddress server, String word, int timeoutMillis, Sockets sockets)
            throws IOException {
        InetSocketAddress resolved =
                new InetSocketAddress(server.getHostString(), server.getPort());
        if (resolved.isUnresolved()) {
            throw new UnknownHostException(server.getHostString());
        }
        try (Socket socket = sockets.make()) {
            try {
                socket.setTcpNoDelay(true);
                socket.connect(resolved, timeoutMillis);
            } catch (IOException e) {
                throw new IOException(
                        "cannot connect to " + ConnectString.name(resolved) + ": " + e.getMessage(),
                        e);
            }
            socket.setSoTimeout(timeoutMillis);
            TlsHandshake.run(socket, resolved);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (SocketTimeoutException e) {
            SocketTimeoutException named =
                    new SocketTimeoutException(
                            ConnectString.name(resolved)
                                    + " accepted the connection, but was silent for "
                                    + timeoutMillis
                                    + " ms");
            named.initCause(e);
            throw named;
        }
    }
}
