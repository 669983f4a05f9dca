package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.keys.BackupKeys;

/** The way in which a file comes or goes does not change the result, or the message names it. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs named pipes and a terminal of Linux")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TravelledFilesTest {
    @TempDir static Path home;
    private static UndoServer server;
    private static byte[] archive;

    @BeforeAll
    static void filesOfAServer() throws Exception {
        server = new UndoServer(home);
        server.connect().create("/app", new byte[] {'x'}).await();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupTool.write(new DataLocation(home.resolve("data"), null), out, _ -> {});
        archive = out.toByteArray();
        Files.write(home.resolve("zip"), archive);
        BackupKeys keys = BackupKeys.create(home.resolve("key"));
        for (String name : List.of("age", "gz.age")) {
            try (OutputStream file = keys.encrypted(Files.newOutputStream(home.resolve(name)))) {
                file.write(name.equals("age") ? archive : gzip(archive));
            }
        }
        Files.copy(home.resolve("data/version-2/snapshot.0"), home.resolve("snapshot"));
        Files.copy(home.resolve("data/version-2/log.1"), home.resolve("log"));
        server.run(0, "export /app LIVE -o ~/export");
        Files.writeString(home.resolve("login"), "digest:ann:secret\n");
        Files.writeString(home.resolve("properties"), "zookeeper.sasl.client=false\n");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(out)) {
            zip.write(bytes);
        }
        return out.toByteArray();
    }

    private static Path fresh(String name) throws IOException {
        return Files.createTempDirectory(home, "").resolve(name);
    }

    private static String output(String line, Path file) {
        return server.run(0, line.replace("FILE", file.toString()))
                .out()
                .replace(file.toString(), "FILE");
    }

    @ParameterizedTest
    @CsvSource({
        "zip, verify FILE",
        "age, verify FILE --key-file ~/key",
        "gz.age, verify FILE --key-file ~/key",
        "zip, export /app --from FILE",
        "zip, diff /app --from FILE --since 0x1",
        "zip, undo /app --from FILE --at end LIVE --dry-run",
        "zip, restore ~/new --create --dry-run --mode exact --from FILE",
        "age, restore ~/new --create --dry-run --mode exact --from FILE --key-file ~/key",
        "zip, log FILE",
        "log, log FILE",
        "log, log FILE --path /app",
        "export, import FILE LIVE --to /copy --dry-run"
    })
    void aPipeAndACompressedFileGiveTheSame(String name, String line) throws Exception {
        byte[] bytes = Files.readAllBytes(home.resolve(name));
        String expected =
                output(
                        line.replace("export /app", "export /app -o " + fresh("out")),
                        home.resolve(name));
        for (Path file :
                List.of(
                        Pipes.write(fresh("pipe"), bytes),
                        Files.write(fresh("gz"), gzip(bytes)),
                        Pipes.write(fresh("both"), gzip(bytes)))) {
            assertThat(output(line.replace("export /app", "export /app -o " + fresh("out")), file))
                    .as("%s", file)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "snapshot, snapshot FILE",
        "snapshot, snapshot ~/snapshot --compare FILE",
        "key, verify ~/age --key-file FILE",
        "login, shell LIVE --auth-file FILE whoami",
        "login, limit list --local ~/zoo.cfg --auth-file FILE",
        "properties, get /app LIVE --client-configuration FILE"
    })
    void aPipeIsReadOnce(String name, String line) throws Exception {
        Path file = home.resolve(name);
        assertThat(output(line, Pipes.write(fresh("pipe"), Files.readAllBytes(file))))
                .isEqualTo(output(line, file));
    }

    @Test
    void aRestoreFromAPipePrintsACommandThatOtherServersCanRun() throws Exception {
        Path pipe = Pipes.write(fresh("pipe"), gzip(archive));
        assertThat(server.run(0, "restore ~/restored --create --from " + pipe).out())
                .contains("Restored.", "with the same standard input")
                .doesNotContain("--from");
        assertThat(server.run(0, "diff /app --from ~/restored --log ~/restored --since end").err())
                .contains("No differences");
    }

    @Test
    void aFileThatCannotBeUnpackedIsNotCalledABadBackup() throws Exception {
        Path zstd = Files.write(fresh("zst"), HexFormat.of().parseHex("28b52ffd0000"));
        assertThat(server.run(1, "verify " + zstd).err()).contains("Decompress it with zstd -d");
        Path cut = Files.write(fresh("cut"), Arrays.copyOf(gzip(archive), 60));
        assertThat(server.run(1, "verify " + cut).err())
                .contains("compressed with gzip, and is damaged");
        assertThat(server.run(1, "verify " + Pipes.write(fresh("pipe"), new byte[0])).err())
                .contains("is empty");
    }

    @ParameterizedTest
    @CsvSource({
        "verify FILE",
        "export /app --from FILE",
        "restore ~/new --create --dry-run --mode exact --from FILE"
    })
    void aBackupInTarOrBase64IsNotCalledBad(String line) throws Exception {
        Process tar = new ProcessBuilder("tar", "-C", home.toString(), "-cf", "-", "zip").start();
        byte[] packed = tar.getInputStream().readAllBytes();
        Base64.Encoder base64 = Base64.getMimeEncoder();
        for (byte[] bytes : List.of(packed, gzip(packed))) {
            assertThat(failure(line, bytes)).contains("Unpack it with tar -xf");
        }
        for (byte[] bytes :
                List.of(archive, gzip(archive), Files.readAllBytes(home.resolve("age")))) {
            assertThat(failure(line, base64.encode(bytes))).contains("Decode it with base64 -d");
        }
    }

    private static String failure(String line, byte[] content) throws IOException {
        Path file = Files.write(fresh("file"), content);
        return server.run(1, line.replace("FILE", file.toString())).err();
    }

    @Test
    void aConfigurationInAPipeIsNotTakenForADirectory() throws Exception {
        Path pipe = Pipes.write(fresh("pipe"), Files.readAllBytes(home.resolve("zoo.cfg")));
        assertThat(server.run(1, "restore " + pipe + " --dry-run --from ~/zip").err())
                .contains("is a pipe");
        assertThat(pipe).content().contains("dataDir");
    }

    /** {@code $ZABRA} runs the command in a process. */
    private static Run shell(String script) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script)
                        .directory(home.toFile())
                        .redirectErrorStream(true);
        builder.environment().put("ZABRA", String.join(" ", Run.process()));
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Run(process.waitFor(), out, "");
    }

    @Test
    void aBackupRefusesAnOutputThatDamagesTheArchive() throws Exception {
        Run terminal = shell("script -qec '$ZABRA backup data' /dev/null");
        assertThat(terminal.code()).isEqualTo(2);
        assertThat(terminal.out()).contains("leave out -t").doesNotContain("PK");

        assertThat(shell("$ZABRA backup data --key-file key > mixed 2>&1").code()).isEqualTo(2);
        assertThat(home.resolve("mixed")).content().contains("Leave out 2>&1");

        // The summary after a zip archive does no harm.
        assertThat(shell("$ZABRA backup data > mixed 2>&1").code()).isZero();
        server.run(0, "verify ~/mixed");
    }

    /** The JVM and nohup print before the command runs. */
    @Test
    void aBackupRefusesAFileThatIsNotEmpty() throws Exception {
        assertThat(shell("{ echo text >&2; $ZABRA backup data; } > late 2>&1").code()).isEqualTo(2);
        assertThat(home.resolve("late")).content().contains("is not empty").doesNotContain("PK");

        assertThat(shell("cp zip appended; $ZABRA backup data >> appended").code()).isEqualTo(2);
        assertThat(home.resolve("appended")).hasBinaryContent(archive);
    }

    @Test
    void aWorkingDirectoryThatTheLocaleCannotNameIsNamed() throws Exception {
        String there =
                "d=$(printf 'gr\\303\\274n'); mkdir $d; cd $d; trap 'cd ..; rm -r $d' EXIT; cp"
                        + " ../zip .; LC_ALL=C $ZABRA ";
        Run relative = shell(there + "verify zip");
        assertThat(relative.code()).isEqualTo(2);
        assertThat(relative.out()).contains("the name of the working directory", "LC_ALL=C.UTF-8");
        assertThat(shell(there + "verify " + home.resolve("zip")).code()).isZero();
    }

    @Test
    void anUndoRefusesAPathInTheServerBeforeItSearches() {
        assertThat(server.run(1, "undo /topics ~/zoo.cfg LIVE/kafka").err())
                .contains("remove the path from --server");
    }
}
