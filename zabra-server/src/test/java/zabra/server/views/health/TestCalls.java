package zabra.server.views.health;

import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import zabra.network.http.HttpCall;

/** HTTP requests for tests of pages. */
final class TestCalls {
    private TestCalls() {}

    /** A GET from this machine. */
    static HttpCall get(String path) {
        return new HttpCall(
                "GET",
                path,
                Map.of(),
                Map.of(),
                "127.0.0.1",
                false,
                Optional.empty(),
                InputStream.nullInputStream());
    }
}
