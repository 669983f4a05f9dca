package zabra.cli.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import zabra.cli.TestServer;
import zabra.cli.client.CreateCommand;
import zabra.cli.client.GetCommand;
import zabra.cli.client.SetCommand;
import zabra.server.ZabraServer;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;

/** A server's state leaves it while it runs, and comes back into another's directory. */
class BackupAndRestoreTest {
    @TempDir Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int execute(Object command, Object... words) {
        CommandLine line =
                new CommandLine(command)
                        .setOut(new PrintWriter(out, true))
                        .setErr(new PrintWriter(err, true))
                        .setExecutionExceptionHandler((failure, commandLine, _) -> {
                            commandLine.getErr().println(failure.getMessage());
                            return 1;
                        });
        String[] text = new String[words.length];
        for (int i = 0; i < words.length; i++) {
            text[i] = words[i].toString();
        }
        return line.execute(text);
    }

    private static ZabraServer server(Path data) throws Exception {
        return server(data, data);
    }

    private static ZabraServer server(Path data, Path log) throws Exception {
        return TestServer.start(data, "dataLogDir=" + log, "preAllocSize=1024");
    }

    private int client(ZabraServer server, Object command, Object... words) {
        Object[] all = Arrays.copyOf(words, words.length + 2);
        all[words.length] = "--server";
        all[words.length + 1] = "127.0.0.1:" + server.clientPort();
        return execute(command, all);
    }

    private byte[] backup(Object... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        assertThat(execute(new BackupCommand(bytes), words)).as(err.toString()).isZero();
        return bytes.toByteArray();
    }

    private String refused(Object... words) {
        err.getBuffer().setLength(0);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        assertThat(execute(new BackupCommand(bytes), words)).isEqualTo(1);
        assertThat(bytes.toByteArray()).isEmpty();
        return err.toString();
    }

    private int restore(byte[] backup, Object... words) {
        return execute(new RestoreCommand(new ByteArrayInputStream(backup)), words);
    }

    @Test
    void whatWasBackedUpWhileTheServerRanIsThereAfterwards() throws Exception {
        Path from = directory.resolve("from");
        byte[] backup;
        try (ZabraServer server = server(from)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
            backup = backup(from);
            assertThat(client(server, new SetCommand(), "/a", "2")).isZero();
        }
        assertThat(err.toString()).startsWith("Backed up: snapshot 0x0 and ");
        Path to = Files.createDirectory(directory.resolve("to"));
        assertThat(restore(backup, to)).as(err.toString()).isZero();
        assertThat(out.toString()).contains("Restored: snapshot 0x0 and ");
        try (ZabraServer server = server(to)) {
            out.getBuffer().setLength(0);
            assertThat(client(server, new GetCommand(), "/a")).isZero();
            assertThat(out.toString()).isEqualTo("1\n");
        }
    }

    @Test
    void aStateThatIsThereStaysUnlessToldOtherwise() throws Exception {
        Path data = directory.resolve("data");
        byte[] backup;
        try (ZabraServer server = server(data)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
            backup = backup(data);
            assertThat(restore(backup, "--replace", data)).isEqualTo(1);
            assertThat(err.toString()).contains("another server, process ");
            assertThat(client(server, new SetCommand(), "/a", "2")).isZero();
        }
        assertThat(restore(backup, data)).isEqualTo(1);
        assertThat(err.toString())
                .contains("it already holds a state; --replace saves and replaces it");
        assertThat(restore(backup, "--replace", data)).isZero();
        assertThat(names(data)).containsExactly("saved-1", "version-2");
        assertThat(out.toString())
                .containsPattern("The backup ends at 0x\\w+ \\(\\d{4}-")
                .containsPattern("This discards \\d transactions of the last")
                .contains("The old files are in " + data.resolve("saved-1"));
        try (ZabraServer server = server(data.resolve("saved-1"))) {
            out.getBuffer().setLength(0);
            assertThat(client(server, new GetCommand(), "/a")).isZero();
            assertThat(out.toString()).isEqualTo("2\n");
        }
        try (ZabraServer server = server(data)) {
            out.getBuffer().setLength(0);
            assertThat(client(server, new GetCommand(), "/a")).isZero();
            assertThat(out.toString()).isEqualTo("1\n");
        }
    }

    @Test
    void aDamagedBackupReplacesNothing() throws Exception {
        Path data = directory.resolve("data");
        byte[] backup;
        try (ZabraServer server = server(data)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
            backup = backup(data);
        }
        List<String> before = names(data.resolve("version-2"));
        byte[] cut = Arrays.copyOf(backup, backup.length / 3);
        assertThat(restore(cut, "--replace", data)).isEqualTo(1);
        assertThat(err.toString()).contains("the backup's end is missing");
        assertThat(restore(new byte[0], "--replace", data)).isEqualTo(1);
        assertThat(err.toString()).contains("standard input is empty");
        assertThat(names(data.resolve("version-2"))).isEqualTo(before);
        assertThat(names(data)).containsExactly("version-2");
        assertThat(restore(backup, "--replace", data)).isZero();
        assertThat(names(data)).containsExactly("saved-1", "version-2");
    }

    @Test
    void aDirectoryThatIsNotThereIsNotMade() throws IOException {
        Path mistyped = directory.resolve("dat");
        assertThat(restore(new byte[] {'P', 'K'}, mistyped)).isEqualTo(1);
        assertThat(err.toString()).contains(mistyped + ": no such directory; --create creates it");
        assertThat(names(directory)).isEmpty();
        Path file = Files.createFile(directory.resolve("file"));
        assertThat(restore(new byte[] {'P', 'K'}, file)).isEqualTo(1);
        assertThat(err.toString()).contains(file + " is not a valid configuration: dataDir is not");
    }

    /** Without the log a backup would look right, and lack everything since the last snapshot. */
    @Test
    void theLogIsBackedUpWhereverItIs() throws Exception {
        Path data = directory.resolve("data");
        Path log = directory.resolve("log");
        Path config =
                Files.writeString(
                        directory.resolve("zoo.cfg"),
                        "dataDir=" + data + "\ndataLogDir=" + log + "\nclientPort=2181\n");
        byte[] backup;
        try (ZabraServer server = server(data, log)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
            assertThat(refused(data))
                    .contains("keeps its transaction log in " + log.toRealPath())
                    .contains("give --log=" + log.toRealPath());
            assertThat(backup("--log=" + log, data)).isNotEmpty();
            backup = backup("--json", config);
            assertThat(err.toString()).contains("{\"snapshotZxid\":\"0x0\",\"lastZxid\":\"0x");
        }
        // A file as ZooKeeper and older versions leave none.
        Files.delete(data.resolve("version-2/zabra.lock"));
        assertThat(refused(data)).contains("version-2 holds no transaction log. Give the server's");

        assertThat(restore(backup, config)).isEqualTo(1);
        assertThat(err.toString()).contains("--replace saves and replaces it");
        assertThat(restore(backup, "--replace", config)).as(err.toString()).isZero();
        assertThat(names(data)).containsExactly("saved-1", "version-2");
        assertThat(names(log)).containsExactly("version-2");
        try (ZabraServer server = server(data, log)) {
            out.getBuffer().setLength(0);
            assertThat(client(server, new GetCommand(), "/a")).isZero();
            assertThat(out.toString()).isEqualTo("1\n");
        }
        // The directory alone does not say where the log is to go, but its server has noted it.
        assertThat(restore(backup, "--replace", data)).isEqualTo(1);
        assertThat(err.toString()).contains("give --log=" + log.toRealPath());
    }

    @Test
    void aRestoreThatWasInterruptedIsNoEmptyDatabase() throws Exception {
        Path data = directory.resolve("data");
        byte[] backup;
        try (ZabraServer server = server(data)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
            backup = backup(data);
        }
        Path version = data.resolve("version-2");
        List<String> before = names(version);
        Files.move(version, data.resolve("version-2.replaced"));
        assertThatThrownBy(() -> server(data))
                .hasMessageContaining("zabra restore was interrupted");
        // The old state is back, and stays where the new one is damaged.
        assertThat(restore(new byte[] {'P', 'K'}, "--replace", data)).isEqualTo(1);
        assertThat(names(version)).isEqualTo(before);
        assertThat(restore(backup, "--replace", data)).isZero();
        assertThat(names(data)).containsExactly("saved-1", "version-2");
    }

    @Test
    void aNewDirectoryIsMadeWhenAskedFor() throws Exception {
        Path from = directory.resolve("from");
        byte[] backup;
        try (ZabraServer server = server(from)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
            backup = backup(from);
        }
        Path to = directory.resolve("new/to");
        assertThat(restore(backup, "--create", to)).isZero();
        assertThat(out.toString())
                .contains("on every server of the ensemble before you start any")
                .contains("restart the clients");
        assertThat(names(to)).containsExactly("version-2");
    }

    @Test
    void nobodyIsToldToStopWhereNobodyRuns() throws IOException {
        assertThat(execute(new StopCommand(), directory)).isEqualTo(1);
        assertThat(err.toString()).contains("no Zabra server is using " + directory);
    }

    private static List<String> names(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    /** Only root can give files away, and only other users can be denied. */
    @Test
    void respectsTheOwnerOfTheDirectory() throws Exception {
        Path data = directory.resolve("data");
        Path files = data.resolve("version-2");
        try (ZabraServer server = server(data)) {
            assertThat(client(server, new CreateCommand(), "/a", "1")).isZero();
        }
        if (System.getProperty("user.name").equals("root")) {
            Files.setAttribute(files, "unix:uid", 4321);
            assertThat(restore(backup(data), "--replace", data)).isZero();
            try (Stream<Path> all = Files.walk(files)) {
                for (Path file : all.toList()) {
                    assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(4321);
                }
            }
        } else {
            Files.setPosixFilePermissions(data, Set.of());
            assertThatThrownBy(() ->
                            BackupTool.write(
                                    new DataLocation(data, null),
                                    new ByteArrayOutputStream(),
                                    _ -> {}))
                    .isInstanceOf(AccessDeniedException.class);
        }
    }
}
