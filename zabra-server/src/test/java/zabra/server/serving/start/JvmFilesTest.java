package zabra.server.serving.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JvmFilesTest {

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-Xlog:gc:file=DIR/gc.log:time|",
                "-Xlog:gc*:file=DIR/gone/gc.log:time:filecount=5|gone/gc.log",
                "-Xloggc:DIR/gone/gc.log|gone/gc.log",
                "-Xlog:gc:file=DIR/agent.jar/gc.log|agent.jar/gc.log",
                "-Xlog:gc:file=DIR/logs/gc.log|",
                "-Xlog:all=warning:stderr|",
                "-Xlog:gc::time|",
                "-Xlog:disable|",
                "-Xlog:async:DIR/gone/stall|",
                "-javaagent:DIR/agent.jar=config=https://u:secret@host/a.yaml|",
                "-javaagent:DIR/agent.jar=password=secret|",
                "-javaagent:DIR/gone.jar=password=secret|gone.jar",
                "-javaagent:DIR/agent.jar=7071:DIR/gone.yaml|gone.yaml",
                "-XX:Flags=DIR/gone|gone"
            })
    void namesTheFileThatAFlagNeeds(String flag, String missing) throws IOException {
        new JarOutputStream(Files.newOutputStream(directory.resolve("agent.jar")), new Manifest())
                .close();
        List<String> texts =
                JvmFiles.problems(
                                List.of(flag.replace("DIR", directory.toString())),
                                Map.of("ZOO_LOG_DIR", directory + "/bin/../logs"))
                        .stream()
                        .map(JvmFiles.Problem::text)
                        .toList();

        assertThat(texts)
                .hasSize(missing == null ? 0 : 1)
                .allMatch(text -> text.contains(missing) && !text.contains("secret"));
    }
}
