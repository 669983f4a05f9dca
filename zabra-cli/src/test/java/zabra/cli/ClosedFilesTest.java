package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** Other users of the machine cannot read new data. The umask decides about the group. */
final class ClosedFilesTest {
    @TempDir Path home;

    private ServerConfig config() throws Exception {
        List<String> lines =
                List.of(
                        "dataDir=" + home.resolve("data"),
                        "dataLogDir=" + home.resolve("log"),
                        "admin.enableServer=false");
        return ConfigReader.of(Map.of(), new Properties())
                .read(Files.write(home.resolve("zoo.cfg"), lines), List.of())
                .config();
    }

    private String file(String name) {
        return home.resolve(name).toString();
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(name)));
    }

    private void assertOnlyVersion2IsClosed() throws IOException {
        Files.createDirectory(home.resolve("usual"));
        assertThat(List.of(mode("data"), mode("log"))).containsOnly(mode("usual"));
        assertThat(List.of(mode("data/version-2"), mode("log/version-2")))
                .containsOnly(mode("usual").substring(0, 6) + "---");
    }

    /** Runs a command with the umask 022, and with its output in this file. */
    private void run(String output, List<String> command) throws Exception {
        ProcessBuilder shell =
                new ProcessBuilder("bash", "-c", "umask 022; \"$@\" > \"$0\"", output);
        shell.command().addAll(command);
        Process process = shell.directory(home.toFile()).redirectErrorStream(true).start();
        try (var errors = process.inputReader()) {
            String text = errors.readAllAsString();
            assertThat(process.waitFor()).as(text).isZero();
        }
    }

    @Test
    void aServerClosesNewDirectories() throws Exception {
        ZabraServer.start(config()).close();
        assertOnlyVersion2IsClosed();
    }

    @Test
    void theLauncherClosesNewDirectories() throws Exception {
        config().dirs().create();
        assertOnlyVersion2IsClosed();
    }

    @Test
    void theScriptClosesNewDirectories() throws Exception {
        config();
        String script = Path.of("../bin/zkServer-initialize.sh").toAbsolutePath().toString();
        run("said", List.of(script, "--configfile=zoo.cfg"));
        assertThat(List.of(mode("data/version-2"), mode("log/version-2")))
                .containsOnly("rwxr-x---");
    }

    @Test
    void anExistingDirectoryStaysAsItIs() throws Exception {
        Files.setPosixFilePermissions(
                Files.createDirectories(home.resolve("data/version-2")),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        config().dirs().create();
        ZabraServer.start(config()).close();
        assertThat(mode("data/version-2")).isEqualTo("rwxr-xr-x");
    }

    @Test
    void anArchiveAndItsRestoredFilesAreClosed() throws Exception {
        try (ZabraServer _ = ZabraServer.start(config())) {
            assertThat(Run.of("create", "/a", "--local", file("zoo.cfg")).code()).isZero();
        }
        run("backup.zip", Run.process("backup", file("zoo.cfg")));
        assertThat(mode("backup.zip")).isEqualTo("rw-r-----");

        Run restore =
                Run.of(
                        "restore",
                        file("new"),
                        "--from",
                        file("backup.zip"),
                        "--create",
                        "--epoch=5");
        assertThat(restore.code()).as(restore.err()).isZero();
        assertThat(mode("new/version-2")).endsWith("---");
    }

    @Test
    void anExportAndTheCopiesOfALogAreClosed() throws Exception {
        try (ZabraServer _ = ZabraServer.start(config())) {
            assertThat(Run.of("create", "/a", "--local", file("zoo.cfg")).code()).isZero();
        }
        run("export", Run.process("export", "/a", "--from", file("zoo.cfg")));
        Files.setPosixFilePermissions(
                Files.copy(home.resolve("log/version-2/log.1"), home.resolve("log.1")),
                PosixFilePermissions.fromString("rw-r--r--"));
        run("said", Run.process("log", "--chop", "--zxid", "2", "log.1"));
        run("said", Run.process("log", "--recover", "--yes", "log.1"));
        assertThat(List.of(mode("export"), mode("log.1.chopped2"), mode("log.1.fixed")))
                .containsOnly("rw-r-----");
    }
}
