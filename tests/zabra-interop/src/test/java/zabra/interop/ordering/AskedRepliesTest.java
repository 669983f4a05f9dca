package zabra.interop.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.interop.wire.Frame;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

/**
 * The client gives each frame to its oldest request, as some libraries do. So it fails at any frame
 * that it has not asked for.
 */
final class AskedRepliesTest {
    private static final String LIMITS = "/zookeeper/limits";
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int EPHEMERAL = 1;

    @TempDir static Path directory;
    private static ServerProcess server;

    @BeforeAll
    static void start() throws Exception {
        server = ServerProcess.start(ServerKind.ZABRA, directory, ServerOptions.defaults());
        try (RawClient admin = administrator()) {
            admin.succeed(Request.create(LIMITS, new byte[0], 0));
            admin.succeed(Request.create("/app", new byte[1_000], 0));
            admin.succeed(Request.create("/large", new byte[900_000], 0));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static RawClient administrator() throws IOException {
        RawClient admin = RawClient.connect(server.port(), TIMEOUT_MILLIS);
        admin.succeed(
                Request.auth("digest", ServerOptions.SUPER_AUTH.getBytes(StandardCharsets.UTF_8)));
        return admin;
    }

    /** Sends the requests at once, and returns the errors of their replies. */
    private static List<Integer> ask(List<Request> requests) throws IOException {
        try (RawClient client = RawClient.connect(server.port(), TIMEOUT_MILLIS)) {
            ArrayDeque<Integer> open = new ArrayDeque<>();
            requests.forEach(request -> open.add(client.enqueue(request)));
            client.flush();
            List<Integer> errors = new ArrayList<>();
            while (!open.isEmpty()) {
                Frame frame = client.read();
                assertThat(frame.xid()).isEqualTo(open.remove());
                errors.add(frame.err());
            }
            assertThat(client.call(Request.empty(OpCode.PING)).xid())
                    .isEqualTo(RequestHeader.PING_XID);
            client.closeSession();
            return errors;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "requests=2, 0",
        "bytes=1500, 0",
        "watches=0, 2",
        "ephemerals=0, 1",
        "sessions=0, 4"
    })
    void underALimit(String amount, int refused) throws IOException {
        Request watch = Request.read(OpCode.GET_DATA, "/app", true);
        try (RawClient admin = administrator()) {
            byte[] limit = ("test path=/app " + amount).getBytes(StandardCharsets.UTF_8);
            admin.succeed(Request.setData(LIMITS, limit, -1));
        }
        List<Integer> errors =
                ask(
                        List.of(
                                watch,
                                watch,
                                Request.create("/app/lock", new byte[0], EPHEMERAL),
                                Request.read(OpCode.GET_DATA, "/app", false)));
        assertThat(errors)
                .filteredOn(error -> error != 0)
                .hasSize(refused)
                .allMatch(error -> error == ErrorCode.SYSTEMERROR.code());
    }

    @Test
    void inACrowd() throws Exception {
        Request large = Request.read(OpCode.GET_DATA, "/large", false);
        Callable<List<Integer>> reader =
                () -> ask(List.of(large, Request.read(OpCode.EXISTS, "/", false), large, large));
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<List<Integer>>> crowd = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                crowd.add(threads.submit(reader));
            }
            for (Future<List<Integer>> each : crowd) {
                assertThat(each.get()).containsExactly(0, 0, 0, 0);
            }
        }
    }
}
