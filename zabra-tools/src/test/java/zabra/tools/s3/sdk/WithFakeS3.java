package zabra.tools.s3.sdk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;

/** A store, an environment that reaches nothing else, and a clock that only pauses move. */
abstract class WithFakeS3 {
    final Map<String, String> environment = new HashMap<>();
    final List<Duration> pauses = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    @TempDir Path home;
    FakeS3 s3;
    Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        environment.put("HOME", home.toString());
        environment.put("AWS_ENDPOINT_URL", s3.url());
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
    }

    @AfterEach
    void stop() {
        s3.close();
    }

    void setKey() {
        environment.put("AWS_ACCESS_KEY_ID", s3.key.id());
        environment.put("AWS_SECRET_ACCESS_KEY", s3.key.secret());
    }

    Bucket open() throws IOException {
        return Bucket.open("b", environment, retries());
    }

    Retries retries() {
        UnaryOperator<Duration> pause =
                duration -> {
                    pauses.add(duration);
                    now = now.plus(duration);
                    return Duration.ZERO;
                };
        return new Retries(Duration.ofMinutes(2), () -> now, pause, notes::add);
    }

    static List<String> list(Bucket bucket, String prefix) throws IOException {
        List<String> found = new ArrayList<>();
        bucket.list(prefix, (key, bytes, _) -> found.add(key + " " + bytes));
        return found;
    }
}
