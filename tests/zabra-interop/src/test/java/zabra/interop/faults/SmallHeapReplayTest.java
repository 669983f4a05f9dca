package zabra.interop.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;

/** A server starts again with the heap with which it accepted the writes. */
final class SmallHeapReplayTest {
    private static final ServerOptions SMALL =
            ServerOptions.defaults()
                    .unsynced()
                    .withHeapMib(128)
                    .withFlags("-XX:+UseG1GC", "-XX:TieredStopAtLevel=1");

    @TempDir Path directory;

    @Test
    void multisOfManyPartsAndLongPathsAreReplayed() throws Exception {
        String path = "/中" + "n".repeat(270_000);
        try (ServerProcess server = ServerProcess.start(ServerKind.ZABRA, directory, SMALL);
                RawClient client = RawClient.connect(server.port(), 30_000)) {
            Request multi =
                    Request.multi(
                            OpCode.MULTI,
                            Collections.nCopies(40_000, Request.setData("/", new byte[0], -1)));
            for (int i = 0; i < 40; i++) {
                client.succeed(multi);
            }
            client.succeed(Request.create(path, null, 0));
            for (int i = 0; i < 150; i++) {
                client.succeed(Request.setData(path, null, -1));
            }
        }
        try (ServerProcess server = ServerProcess.start(ServerKind.ZABRA, directory, SMALL);
                RawClient client = RawClient.connect(server.port(), 30_000)) {
            assertThat(
                            Stat.read(
                                            client.succeed(Request.read(OpCode.EXISTS, path, false))
                                                    .reader())
                                    .version())
                    .isEqualTo(150);
        }
    }
}
