package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class S3TransportTest {
    @Test
    void anUploadThatNobodyReadsEnds() throws IOException {
        try (ServerSocket store = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            URL url = URI.create("http://127.0.0.1:" + store.getLocalPort()).toURL();
            S3Transport transport = new S3Transport(Optional.empty(), Duration.ofMillis(300));
            assertThatThrownBy(
                            () -> transport.request(url, "PUT", Map.of(), new byte[32 << 20], 0, 0))
                    .hasMessageContaining("no answer");
        }
    }
}
