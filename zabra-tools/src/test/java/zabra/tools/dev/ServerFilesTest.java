package zabra.tools.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.serving.ports.LocalAccess;

/** What remains of temporary servers. */
class ServerFilesTest {
    @TempDir Path directory;

    @Test
    void deletesTheSocketOfAKilledServerWithItsData() throws Exception {
        Path servers = directory.resolve("servers");
        Path data = Files.createDirectories(servers.resolve("data"));
        Path socket = LocalAccess.places(LocalAccess.TEMPORARY, data).getFirst();
        try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            killed.bind(UnixDomainSocketAddress.of(socket));
        }
        assertThat(socket).exists();

        ServerFiles.delete(servers);

        assertThat(servers).doesNotExist();
        assertThat(socket).doesNotExist();
    }

    @Test
    void theTailOfALogHasTheCauseOfALongStackTrace(@TempDir Path logs) throws IOException {
        Path log =
                Files.writeString(
                        logs.resolve("log"), "old\nthe cause\n" + "\tat a.B.c\n".repeat(9));
        assertThat(ServerFiles.tail(log, 1)).containsExactly("the cause");
    }
}
