package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.server.ZabraServer;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;

/** The recovery commands with ordinary mistakes. Each message names the mistake, and no Java. */
@Tag("slow")
final class MistakesTest {
    private static final Pattern JAVA =
            Pattern.compile(
                    "Exception|Error\\b|\\b(java|javax|zabra|tools|sun)\\.[a-z]+\\.|\\bnull\\b|Feature|[Ee]num\\b|\\b(an"
                        + " int|a long)\\b|\\[[A-Z_]+, |Optional\\[|input string|Input"
                        + " length|ZLIB");

    @TempDir static Path home;
    private static ZabraServer server;
    private static ZabraClient client;
    private static final List<String> wrongFiles = new ArrayList<>();

    @BeforeAll
    static void aServerAndWrongFiles() throws Exception {
        server =
                TestServer.start(
                        home.resolve("data"),
                        "admin.enableServer=false",
                        "preAllocSize=64",
                        "forceSync=no");
        client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect();
        for (String path : List.of("/app", "/app/a", "/app/b", "/app/c")) {
            client.create(path, "é".getBytes(UTF_8)).await();
        }
        assertThat(run("export /app/ --from ~/data -o ~/export").code()).isZero();
        Files.createDirectory(home.resolve("store"));
        Files.createDirectory(home.resolve("target"));
        Files.writeString(home.resolve("target.cfg"), config("target"));

        byte[] noise = new byte[3000];
        new Random(1).nextBytes(noise);
        wrongFiles.addAll(List.of("missing", "missing/below", "export/below", "folder", "loop"));
        Files.createDirectory(home.resolve("folder"));
        Files.createSymbolicLink(home.resolve("loop"), home.resolve("loop"));
        wrong("empty", new byte[0]);
        wrong("noise", noise);
        wrong("prose", "Dear colleague,\nthe backup is in C:\\users\\me.\n".getBytes(UTF_8));
        wrong("json", "{\n  \"format\": \"zabra-export\"\n}\n".getBytes(UTF_8));
        wrong("lost.cfg", config("gone").getBytes(UTF_8));
        wrongCut("cut.jsonl", Files.readAllBytes(home.resolve("export")));
        wrongCut("cut.snapshot", Files.readAllBytes(home.resolve("data/version-2/snapshot.0")));
        wrongCut("cut.zip", archive());
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(home.resolve("gz")))) {
            out.write(noise);
        }
        wrongCut("cut.gz", Files.readAllBytes(home.resolve("gz")));
        // Root may read these, and then they are only an empty file and an empty directory.
        wrong("private", new byte[0]);
        wrongFiles.addAll(List.of("closed", "closed/below"));
        Files.setPosixFilePermissions(home.resolve("private"), Set.of());
        Files.setPosixFilePermissions(Files.createDirectory(home.resolve("closed")), Set.of());
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    private static String config(String data) {
        return "dataDir=" + home.resolve(data) + "\nclientPort=" + server.clientPort() + "\n";
    }

    private static byte[] archive() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupTool.write(new DataLocation(home.resolve("data"), null), out, _ -> {});
        return out.toByteArray();
    }

    private static void wrong(String name, byte[] content) throws IOException {
        Files.write(home.resolve(name), content);
        wrongFiles.add(name);
    }

    private static void wrongCut(String name, byte[] whole) throws IOException {
        wrong(name, Arrays.copyOf(whole, whole.length / 2));
    }

    /** {@code ~} is the test's directory, and {@code LIVE} names the server. */
    private static Run run(String line) {
        return run(line, new byte[0]);
    }

    private static Run run(String line, byte[] input) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input));
        try {
            return Run.of(
                    line.replace("LIVE", "--server=127.0.0.1:" + server.clientPort())
                            .replace("~", home.toString())
                            .split(" "));
        } finally {
            System.setIn(before);
        }
    }

    private static void check(SoftAssertions all, String line, Run run, String named) {
        all.assertThat(run.code()).as("%s: %s", line, run).isIn(1, 2);
        all.assertThat((run.out() + run.err()).replace(home.toString(), "~"))
                .as(line)
                .contains(named)
                .doesNotContainPattern(JAVA);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log FILE",
                "import FILE LIVE --dry-run",
                "backup FILE --to ~/store --once LIVE",
                "verify FILE",
                "rescue FILE --dry-run"
            })
    void everyWrongFileIsNamed(String command) {
        checkFiles(command, wrongFiles);
    }

    /** These open their source as verify does. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "undo /app --from FILE --at end LIVE --dry-run",
                "undo /app FILE --dry-run",
                "log FILE --path /app/",
                "diff /app --from FILE --since 0x2",
                "export /app --from FILE",
                "restore ~/target.cfg --replace --from FILE --until end --dry-run"
            })
    void aWrongSourceIsNamed(String command) {
        checkFiles(command, List.of("missing", "folder", "closed", "noise", "cut.zip"));
    }

    private static void checkFiles(String command, List<String> names) {
        SoftAssertions.assertSoftly(all -> {
            for (String name : names) {
                String line = command.replace("FILE", "~/" + name);
                // The mistake of lost.cfg is in its dataDir, which rescue does not look at.
                String named = name.equals("lost.cfg") ? "" : name.replace("/below", "");
                check(all, line, run(line), "~/" + named);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import - LIVE --dry-run",
                "restore ~/target.cfg --replace --dry-run",
                "restore ~/target.cfg --replace --until end --dry-run"
            })
    void wrongStandardInputIsRefused(String line) throws IOException {
        SoftAssertions all = new SoftAssertions();
        for (String name : List.of("empty", "noise", "prose", "cut.jsonl", "cut.zip", "cut.gz")) {
            Run run = run(line, Files.readAllBytes(home.resolve(name)));
            check(all, line + " < " + name, run, line.startsWith("import") ? "standard input" : "");
        }
        all.assertAll();
    }

    @Test
    void aWrongValueIsNamed() {
        SoftAssertions all = new SoftAssertions();
        Stream.of(
                        "export /app LIVE -o ~/missing/file",
                        "export /app LIVE -o ~/export/file",
                        "export /app LIVE -o ~/folder",
                        "export /app LIVE -o ~/export",
                        "export /app --from ~/data --log ~/missing",
                        "export /app --from ~/data --at noon",
                        "export /app --from ~/data --at 0x7777",
                        "export --from ~/data /none",
                        "export --from ~/data //",
                        "export /app --server 127.0.0.1:port",
                        "export /app LIVE --auth-file ~/missing",
                        "export /app LIVE --auth-file ~/noise",
                        "export /app LIVE --tls ~/missing",
                        "export /app LIVE --tls ~/folder",
                        "export /app LIVE --tls ~/noise",
                        "export /app LIVE --tls ~/prose",
                        "export /app --local ~/missing",
                        "export /app --local ~/noise",
                        "import ~/export LIVE --to app",
                        "log ~/data --kind remove",
                        "log ~/data --session me",
                        "log ~/data --zxid last",
                        "backup ~/data LIVE --once --to ~/missing",
                        "backup ~/data LIVE --once --to ~/export",
                        "backup ~/data LIVE --to ~/store --metrics-port http",
                        "restore ~/target.cfg --replace --from ~/data --epoch next")
                .forEach(line ->
                        check(all, line, run(line), line.substring(line.lastIndexOf(' ') + 1)));
        all.assertAll();
    }

    @Test
    void aFileOfAnotherKindIsCalledThat() {
        assertThat(run("diff /app --since 1h --from ~/export").err()).contains("is an export");
        assertThat(run("rescue ~/cut.zip").err()).contains("not a text file");
        assertThat(run("verify ~/lost.cfg").err()).contains("gone/version-2: no such directory");
        assertThat(run("backup ~/missing").err()).contains("missing: no such file or directory");
    }

    @Test
    void aDateAndATimeNeedNoQuotes() {
        for (String moment :
                List.of(" 2020-01-02 03:04:05,678 UTC", "=2020-01-02 04:04:05.678 +0100")) {
            assertThat(run("export --at" + moment + " /app --from ~/data").err())
                    .isEqualTo(run("export /app --from ~/data --at @1577934245678").err())
                    .contains("do not have the moment");
        }
    }

    @Test
    void anExportThatWindowsHasSavedIsImportedFromStandardInput() throws Exception {
        String saved = Files.readString(home.resolve("export")).replace("\n", "\r\n\r\n");
        Run run = run("import - LIVE --yes --to /copy/", saved.getBytes(UTF_16));
        assertThat(run.code()).as("%s", run).isZero();
        assertThat(client.get("/copy/c").await().data()).asString(UTF_8).isEqualTo("é");
    }

    @Test
    void anExportFromFilesResumesAtItsOwnMoment() throws Exception {
        byte[] whole = Files.readAllBytes(home.resolve("export"));
        client.create("/app/a/later", null).await();
        for (String at : List.of("", " --at end", " --at 1ms")) {
            Path file = Files.createTempDirectory(home, "").resolve("resumed");
            Files.write(Path.of(file + ".partial"), Arrays.copyOf(whole, whole.length * 3 / 4));
            String line = "export /app --from ~/data --resume -o " + file;
            assertThat(run(line + " --at 0x3").err()).contains("and not of /app at 0x3");
            Run run = run(line + at);
            assertThat(run.code()).as("%s", run).isZero();
            assertThat(file).hasBinaryContent(whole);
        }
    }
}
