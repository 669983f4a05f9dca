package zabra.tools.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a server stops, anybody can take its socket's name, and a client then connects again. */
final class UnixSocketTest {
    @TempDir Path home;
    private Path file;
    private ServerSocketChannel listening;

    @BeforeEach
    void listen() throws IOException {
        file = home.resolve("socket");
        listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        listening.bind(UnixDomainSocketAddress.of(file)).configureBlocking(false);
    }

    @AfterEach
    void close() throws IOException {
        listening.close();
    }

    private static void connect(Path file) throws IOException {
        try (UnixSocket socket = new UnixSocket(() -> UnixSocket.ofThisUser(file))) {
            socket.connect(null, 0);
        }
    }

    @Test
    void connectsToASocketOfThisUser() throws IOException {
        connect(file);
        try (var accepted = listening.accept()) {
            assertThat(accepted).isNotNull();
        }
    }

    @Test
    void refusesASocketOfAnotherUser() throws IOException {
        assumeTrue(Files.getAttribute(home, "unix:uid").equals(0), "only root gives files away");
        Files.setAttribute(file, "unix:uid", 65534);
        assertThatThrownBy(() -> connect(file)).isInstanceOf(ConnectException.class);
        assertThat(listening.accept()).isNull();
    }

    @Test
    void followsNoLink() throws IOException {
        Path link = Files.createSymbolicLink(home.resolve("link"), file);
        assertThatThrownBy(() -> connect(link)).isInstanceOf(ConnectException.class);
        assertThat(listening.accept()).isNull();
    }
}
