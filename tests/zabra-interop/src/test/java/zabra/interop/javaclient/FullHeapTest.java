package zabra.interop.javaclient;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** A server whose heap is nearly full refuses creates in a way that every client survives. */
final class FullHeapTest {
    private static final ServerOptions SMALL =
            ServerOptions.defaults().unsynced().withHeapMib(64).withFlags("-XX:+UseG1GC");

    @TempDir Path directory;

    @Test
    void clientsOfTodayAndOfYearsAgoGoOn() throws Exception {
        String today = System.getProperty("java.class.path");
        // Its last version that knows no error beyond -124.
        String before =
                Stream.concat(
                                Stream.of(Path.of("target/old-client/*").toString()),
                                Stream.of(today.split(File.pathSeparator, -1))
                                        .filter(each -> isTestOrLog(Path.of(each))))
                        .reduce((a, b) -> a + File.pathSeparator + b)
                        .orElseThrow();
        try (ServerProcess server = ServerProcess.start(ServerKind.ZABRA, directory, SMALL)) {
            assertThat(grow(server, before)).containsExactly("refused with SYSTEMERROR", "deleted");
            assertThat(FourLetterWord.ask(server.port(), "mntr"))
                    .contains("zk_heap_refuses_growth\t1\n")
                    .containsPattern("zk_memory_stored_ratio\t(0\\.9|1\\.)");
            assertThat(grow(server, today)).containsExactly("refused with SYSTEMERROR", "deleted");
            assertThat(server.log()).contains("The heap is nearly full");
        }
    }

    private static boolean isTestOrLog(Path entry) {
        String name = entry.getFileName().toString();
        return name.equals("test-classes") || name.startsWith("slf4j-api");
    }

    private List<String> grow(ServerProcess server, String classPath)
            throws IOException, InterruptedException {
        Path said = directory.resolve("client.log");
        Process client =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx64m",
                                "-XX:+UseSerialGC",
                                "-cp",
                                classPath,
                                GrowingClient.class.getName(),
                                server.connectString())
                        .redirectError(said.toFile())
                        .start();
        String out = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(client.waitFor()).as("%s", Files.readString(said)).isZero();
        return out.lines().toList();
    }
}
