package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.ZabraServer;
import zabra.server.serving.ports.LocalAccess;

/** The server checks who connects, even if the file's mode lets everybody in. */
@Timeout(60)
final class LocalSocketTest {
    private static final String ASK =
            """
            import os, socket, sys
            os.setuid(int(sys.argv[2]))
            s = socket.socket(socket.AF_UNIX)
            s.connect(sys.argv[1])
            try:
                s.send(b"srvr")
                print("answered" if s.recv(1) else "refused")
            except ConnectionError:
                print("refused")
            """;

    private static String ask(Path socket, int uid) throws Exception {
        Process process =
                new ProcessBuilder("python3", "-c", ASK, socket.toString(), Integer.toString(uid))
                        .redirectErrorStream(true)
                        .start();
        try (var out = process.inputReader()) {
            return out.readAllAsString().strip();
        }
    }

    @Test
    void refusesAnotherUser(@TempDir Path data) throws Exception {
        int own = (int) Files.getAttribute(data, "unix:uid");
        assumeTrue(own == 0, "needs root, who may become another user");
        try (ZabraServer _ = TestServer.start(data, "preAllocSize=0", "admin.enableServer=false")) {
            Path socket = LocalAccess.places(LocalAccess.TEMPORARY, data).getFirst();
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
            assertThat(ask(socket, own)).isEqualTo("answered");
            assertThat(ask(socket, 65534)).isEqualTo("refused");
        }
    }

    /** Serves the directory until its input ends. */
    static final class Contained {
        public static void main(String[] args) throws Exception {
            Path data = Path.of(args[0]);
            try (ZabraServer _ =
                    TestServer.start(data, "preAllocSize=0", "admin.enableServer=false")) {
                System.out.println("ready");
                System.in.readAllBytes();
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs namespaces of processes")
    void refusesItsOwnUserFromOutsideItsContainer(@TempDir Path data) throws Exception {
        assumeTrue(
                new ProcessBuilder("unshare", "--pid", "--fork", "true").start().waitFor() == 0,
                "needs root, who may make a namespace of processes");
        Process server =
                new ProcessBuilder(
                                "unshare",
                                "--pid",
                                "--kill-child",
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:-UsePerfData",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Contained.class.getName(),
                                data.toString())
                        .redirectErrorStream(true)
                        .start();
        try (var out = server.inputReader()) {
            assertThat(out.lines().anyMatch("ready"::equals)).isTrue();
            Path socket = LocalAccess.places(LocalAccess.TEMPORARY, data).getFirst();
            assertThat(ask(socket, 0)).isEqualTo("refused");
        } finally {
            server.getOutputStream().close();
            server.waitFor();
        }
    }
}
