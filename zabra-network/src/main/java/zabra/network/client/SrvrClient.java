package zabra.network.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import zabra.network.tls.TlsContext;
import zabra.protocol.quorum.PeerAddress;

/** Sends the four-letter word {@code srvr} to other members. Thread-safe. */
public final class SrvrClient {
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final int ANSWER_BYTES = 4_096;

    private final Optional<Supplier<TlsContext>> tls;

    /**
     * @param tls empty for plain text
     */
    public SrvrClient(Optional<Supplier<TlsContext>> tls) {
        this.tls = tls;
    }

    /** How a question has ended. */
    public enum End {
        /** The text is empty if the member refuses us, for example because of our certificate. */
        ANSWERED,
        PORT_CLOSED,
        UNREACHABLE,
        /** The member has accepted the connection, and has not answered in time. */
        SILENCE
    }

    /** The text is the answer, or else says why there is none. */
    public record Reply(End end, String text) {}

    /** The text of {@link #reply}; empty if the member is unreachable or silent. */
    public Optional<String> ask(PeerAddress address) {
        return Optional.of(reply(address)).filter(one -> one.end == End.ANSWERED).map(Reply::text);
    }

    /** Waits for the answer. */
    public Reply reply(PeerAddress address) {
        boolean connected = false;
        try (Socket socket =
                tls.isPresent()
                        ? tls.get().get().context().getSocketFactory().createSocket()
                        : new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            connected = true;
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new Reply(
                    End.ANSWERED,
                    new String(
                            socket.getInputStream().readNBytes(ANSWER_BYTES),
                            StandardCharsets.UTF_8));
        } catch (IOException e) {
            if (!connected) {
                return new Reply(
                        e instanceof ConnectException ? End.PORT_CLOSED : End.UNREACHABLE,
                        "cannot connect to " + address + ": " + reason(e));
            }
            return e instanceof SocketTimeoutException
                    ? new Reply(
                            End.SILENCE,
                            address
                                    + " accepted the connection, but was silent for "
                                    + TIMEOUT_MILLIS
                                    + " ms")
                    : new Reply(End.ANSWERED, "");
        }
    }

    private static String reason(IOException failure) {
        return failure instanceof UnknownHostException ? "unknown host" : failure.getMessage();
    }
}
