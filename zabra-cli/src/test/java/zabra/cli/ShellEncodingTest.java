package zabra.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.ZabraServer;

/** Real processes, because only they have an encoding of their own. */
@Tag("slow")
final class ShellEncodingTest {
    @TempDir Path data;

    /** The JVM takes {@code stdout.encoding} from the locale, which a machine may lack. */
    private static Run shell(String server, String locale, Charset bytes, String input)
            throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Dstdout.encoding=" + locale,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "shell",
                                "--server",
                                server)
                        .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(bytes));
        }
        String out = new String(process.getInputStream().readAllBytes(), bytes);
        String err = new String(process.getErrorStream().readAllBytes(), bytes);
        return new Run(process.waitFor(), out, err);
    }

    @Test
    void inputAndOutputHaveOneEncodingAndNothingIsReplacedSilently() throws Exception {
        try (ZabraServer running = TestServer.start(data, "preAllocSize=1024")) {
            String server = "127.0.0.1:" + running.clientPort();
            assertThat(shell(server, "US-ASCII", UTF_8, "\uFEFFcreate /euro 5€\nget /euro\n").out())
                    .contains("5€");

            Run latin =
                    shell(server, "ISO-8859-1", ISO_8859_1, "create /a grün\nget /a\nget /euro\n");
            assertThat(latin.out()).contains("grün", "5?");
            assertThat(latin.err()).contains("characters that ISO-8859-1 lacks");
            assertThat(Run.of("get", "/a", "--server", server).out()).contains("grün");

            Run wrong =
                    shell(server, "UTF-8", ISO_8859_1, "create /b\ncreate /c grün\ncreate /d\n");
            assertThat(wrong.code()).isEqualTo(1);
            assertThat(wrong.err()).contains("line 2 of the input is not valid UTF-8");
            assertThat(Run.of("shell", "--server", server, "ls", "/").out())
                    .contains("[a, b, euro, zookeeper]");
        }
    }
}
