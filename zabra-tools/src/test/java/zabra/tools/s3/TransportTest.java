package zabra.tools.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class TransportTest {
    private static final Transport DIRECT =
            new Transport(Optional.empty(), Optional.empty(), Duration.ofMinutes(1));

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    }

    private static Request request(String method, ServerSocket store, int bytes) {
        Endpoint endpoint = new Endpoint("http", "127.0.0.1", store.getLocalPort());
        return new Request(method, endpoint, "/", Map.of(), Map.of(), new byte[bytes]);
    }

    @Test
    void anUploadThatNobodyReadsEnds() throws IOException {
        try (ServerSocket store = listen()) {
            Transport transport =
                    new Transport(Optional.empty(), Optional.empty(), Duration.ofMillis(300));
            assertThatThrownBy(() -> transport.send(request("PUT", store, 32 << 20)))
                    .isInstanceOf(Outage.class)
                    .hasMessageContaining("no answer");
        }
    }

    @Test
    void aDownloadThatIsCutOffIsAnOutage() throws Exception {
        try (ServerSocket store = listen()) {
            FutureTask<Answer> answer =
                    new FutureTask<>(() -> DIRECT.send(request("GET", store, 0)));
            Thread.ofVirtual().start(answer);
            try (Socket socket = store.accept()) {
                String half = "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n12345";
                socket.getOutputStream().write(half.getBytes(US_ASCII));
                socket.shutdownOutput();
                assertThatThrownBy(answer::get).hasCauseInstanceOf(Outage.class);
            }
        }
    }

    @Test
    void anInterruptEndsTheWaitForASilentStore() throws IOException {
        try (ServerSocket store = listen()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> DIRECT.send(request("GET", store, 0)))
                    .hasMessage("interrupted");
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
