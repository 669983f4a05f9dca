package zabra.tools.s3.sdk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;

final class TransportTest {
    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 8, InetAddress.ofLiteral("127.0.0.1"));
    }

    private static Bucket bucket(ServerSocket store, Path home, Duration timeout)
            throws IOException {
        Variables variables =
                new Variables(
                        Map.of(
                                "HOME",
                                home.toString(),
                                "AWS_ENDPOINT_URL",
                                "http://127.0.0.1:" + store.getLocalPort(),
                                "AWS_ACCESS_KEY_ID",
                                "id",
                                "AWS_SECRET_ACCESS_KEY",
                                "secret"));
        Retries retries =
                new Retries(Duration.ZERO, InstantSource.system(), _ -> Duration.ZERO, _ -> {});
        Profile profile = new Profile(variables);
        BucketAddress address = new BucketAddress(variables, profile, _ -> {});
        Transport transport =
                new Transport(address.of("b"), Optional.empty(), Optional.empty(), true, timeout);
        return new SdkBucket(
                "b",
                new Route(transport, "r"),
                new Keys(variables, profile, address, retries),
                variables,
                retries);
    }

    @Test
    void anUploadThatNobodyReadsEnds(@TempDir Path home) throws IOException {
        try (ServerSocket store = listen()) {
            Bucket bucket = bucket(store, home, Duration.ofMillis(50));
            assertThatThrownBy(() -> bucket.put("k", new byte[16 << 20]))
                    .hasMessageContaining("no answer");
        }
    }

    @Test
    void aDownloadThatIsCutOffIsRepeated(@TempDir Path home) throws Exception {
        try (ServerSocket store = listen()) {
            Bucket bucket = bucket(store, home, Duration.ofMinutes(1));
            FutureTask<byte[]> answer = new FutureTask<>(() -> bucket.get("k"));
            Thread.ofVirtual().start(answer);
            for (String body : List.of("12345", "1234567890")) {
                try (Socket socket = store.accept()) {
                    String text =
                            "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 10\r\n\r\n"
                                    + body;
                    socket.getOutputStream().write(text.getBytes(US_ASCII));
                    socket.shutdownOutput();
                    socket.getInputStream().readAllBytes();
                }
            }
            assertThat(answer.get()).hasSize(10);
        }
    }

    @Test
    void anInterruptEndsTheWaitForASilentStore(@TempDir Path home) throws IOException {
        try (ServerSocket store = listen()) {
            Bucket bucket = bucket(store, home, Duration.ofMinutes(1));
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> bucket.get("k")).hasMessage("interrupted");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void anUploadThatIsRefusedUnreadNamesTheSize(@TempDir Path home) throws IOException {
        try (ServerSocket store = listen()) {
            Thread.ofVirtual().start(() -> refuseAll(store));
            Bucket bucket = bucket(store, home, Duration.ofMinutes(1));
            assertThatThrownBy(() -> bucket.put("k", new byte[16 << 20]))
                    .hasMessageContainingAll("may limit the size", "8 MiB");
        }
    }

    private static void refuseAll(ServerSocket store) {
        while (!store.isClosed()) {
            try (Socket socket = store.accept()) {
                socket.getInputStream().skipNBytes(4096);
                socket.getOutputStream()
                        .write(
                                "HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n"
                                        .getBytes(US_ASCII));
            } catch (IOException e) {
                // The test has ended, or the client has given up this attempt.
            }
        }
    }

    @Test
    @Tag("slow")
    void anUploadThatMakesProgressOutlastsTheTimeout(@TempDir Path home) throws Exception {
        int mebibytes = 48;
        Duration timeout = Duration.ofSeconds(3);
        try (ServerSocket store = listen()) {
            store.setReceiveBufferSize(64 << 10);
            // An upload of this size gets nine times the transport's timeout.
            Bucket bucket = bucket(store, home, timeout.dividedBy(9));
            FutureTask<Boolean> upload =
                    new FutureTask<>(() -> {
                        bucket.put("k", new byte[mebibytes << 20]);
                        return true;
                    });
            Thread.ofVirtual().start(upload);
            try (Socket socket = store.accept()) {
                for (int i = 0; i < mebibytes; i++) {
                    socket.getInputStream().skipNBytes(1 << 20);
                    // The slow link needs one and a half timeouts for the whole upload.
                    LockSupport.parkNanos(timeout.toNanos() * 3 / 2 / mebibytes);
                }
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
                assertThat(upload.get()).isTrue();
            }
        }
    }
}
