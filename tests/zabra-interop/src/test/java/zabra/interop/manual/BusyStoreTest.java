package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BusyStoreTest {
    /** The store is busy four times. Then it refuses, which ends the command. */
    @Test
    void aRestoreWaitsAndSaysSoOnStandardError(@TempDir Path home) throws Exception {
        AtomicInteger requests = new AtomicInteger();
        HttpServer store =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        store.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(requests.incrementAndGet() <= 4 ? 503 : 403, -1);
                    exchange.close();
                });
        store.start();
        Files.writeString(home.resolve("zoo.cfg"), "dataDir=data\nclientPort=2181\n");
        String typed =
                """
                export AWS_EC2_METADATA_DISABLED=true AWS_ENDPOINT_URL=http://127.0.0.1:%d
                export AWS_ACCESS_KEY_ID=key AWS_SECRET_ACCESS_KEY=secret
                ! zabra restore zoo.cfg --from s3://b --at end >/dev/null
                """
                        .formatted(store.getAddress().getPort());
        try {
            assertThat(new Shell(home, Map.of()).type(home, typed))
                    .containsSubsequence(
                            "s3://b/: HTTP status 503. Trying again in 1 s",
                            "s3://b/: HTTP status 403");
        } finally {
            store.stop(0);
        }
        assertThat(requests).hasValue(5);
    }
}
