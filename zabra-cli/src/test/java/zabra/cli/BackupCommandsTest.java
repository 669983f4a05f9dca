package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.server.ZabraServer;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.keys.BackupKeys;

/** An encrypted store and an encrypted archive of one server, through the command line. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BackupCommandsTest {
    private Path home;
    private ZabraServer server;
    private BackupKeys keys;

    @BeforeAll
    void backUp(@TempDir Path directory) throws Exception {
        home = directory;
        Files.createDirectory(home.resolve("store"));
        server =
                TestServer.start(
                        home.resolve("data"), "preAllocSize=64", "admin.enableServer=false");
        run(0, "create /secret hidden -s SERVER");
        run(0, "backup-key ~/key");
        run(0, "backup-key ~/wrong");
        keys = BackupKeys.read(home.resolve("key"));
        run(0, "backup ~/data --to ~/store --once -s SERVER --key-file ~/key");
        try (OutputStream out = keys.encrypted(Files.newOutputStream(home.resolve("zip.age")))) {
            BackupTool.write(new DataLocation(home.resolve("data"), null), out, _ -> {});
        }
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /** {@code ~} is the test's directory. */
    private Run run(int code, String line) {
        String address = "127.0.0.1:" + server.clientPort();
        Run run =
                Run.of(
                        Stream.of(line.split(" ", -1))
                                .map(word ->
                                        word.replace("~", home.toString())
                                                .replace("SERVER", address))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "verify SOURCE",
                "log SOURCE",
                "export /secret --from SOURCE --at end -o SOURCE.jsonl",
                "diff /secret --from SOURCE --since 0x1",
                "undo /secret --from SOURCE --at end --dry-run -s SERVER",
                "restore ~/none --log ~/none --create --plan --from SOURCE",
            })
    void eachReaderNeedsTheKey(String command) {
        for (String source : new String[] {"~/store", "~/zip.age"}) {
            String line = command.replace("SOURCE", source);
            assertThat(run(1, line).err()).contains("is encrypted", "--key-file");
            assertThat(run(1, line + " --key-file ~/wrong").err()).contains("is encrypted with");
            run(0, line + " --key-file ~/key");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "zip.age"})
    void thePlanOfARestoreNamesTheKey(String source) {
        String target = "~/from-" + source;
        String plan =
                run(
                                0,
                                "restore %s --log %s --create --plan --key-file ~/key --from ~/%s"
                                        .formatted(target, target, source))
                        .out();
        run(0, plan.substring(plan.indexOf("zabra restore") + "zabra ".length()).strip());
        assertHasTheSecret(target);
    }

    @Test
    void anExactRestoreDecrypts() {
        String line = "restore ~/exact --log ~/exact --create --mode exact --from ~/zip.age";
        assertThat(run(1, line).err()).contains("zip.age is encrypted", "--key-file");
        run(0, line + " --key-file ~/key");
        assertHasTheSecret("~/exact");
    }

    private void assertHasTheSecret(String data) {
        run(
                0,
                "export /secret --from %s --log %s --at end -o %s.jsonl"
                        .formatted(data, data, data));
        assertThat(Path.of(data.replace("~", home.toString()) + ".jsonl"))
                .content()
                .contains("hidden");
    }

    @Test
    void theListAndItsAgeNeedNoKey() {
        assertThat(run(0, "backups ~/store --key-file ~/key").out())
                .containsSubsequence("Backup", "covers:", "age:", "size:", keys.id());
        assertThat(run(0, "backups ~/store").out()).startsWith("Encrypted. Give the key");
        assertThat(run(0, "backups ~/store --json --max-age 1d").out())
                .contains("\"history\":null", "\"key\":\"" + keys.id(), "\"stale\":false");
        assertThat(run(1, "backups ~/data").err()).contains("no continuous backup");
    }

    @Test
    void anOldEndIsStale() {
        for (String line : new String[] {"backups ~/store", "verify ~/store", "verify ~/zip.age"}) {
            assertThat(run(1, line + " --key-file ~/key --max-age 0.001ms").out())
                    .contains("is stale");
            assertThat(run(0, line + " --key-file ~/key --max-age 1d").out()).contains("is fresh");
        }
        assertThat(run(2, "backups ~/store --max-age 15").err()).contains("such as 15m");
    }

    @Test
    void aBackupRefusesWrongSettings() throws Exception {
        String backup = "backup ~/data --to ~/store --dry-run -s SERVER";
        assertThat(run(1, backup).err()).contains("is encrypted with the key " + keys.id());
        assertThat(run(2, backup + " --metrics-address ::1").err()).contains("--metrics-port");
        assertThat(run(2, backup + " --key-file ~/key --no-key").err()).contains("only one");
        assertThat(run(2, "backup ~/data --to ~ --once -s SERVER --key-file ~/key").err())
                .contains("inside the store");
        // Without --once, each other failure would make these commands wait.
        assertThat(run(2, "backup ~/data --to s3://a:b@c -s SERVER").err()).contains("BUCKET");
        assertThat(run(2, "backup ~/data --to ~/store --key-file /dev/null -s SERVER").err())
                .contains("has no key");
    }

    @Test
    void theFirstLineSaysWhetherTheBackupIsEncrypted() {
        String backup = "backup ~/data --to ~/store --dry-run -s SERVER";
        assertThat(run(1, backup).out()).matches("\\S+ The backup is not encrypted.*\\R");
        assertThat(run(0, backup + " --key-file ~/key").out())
                .matches("(?s)\\S+ The backup is encrypted\\R.*");
    }
}
