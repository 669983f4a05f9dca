package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code bin/launcher/backup-service}, with a {@code zabra} that only exits. The tests give the
 * variables that systemd would give. {@code .ci/hosts/backup} runs systemd itself.
 */
final class BackupServiceTest {
    private static final String STORE = "ZABRA_BACKUP_STORE=/store\n";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path home;
    private Path settings;

    @BeforeEach
    void install() throws IOException {
        Scripts.install(home);
        Path zabra = Files.writeString(home.resolve("bin/zabra"), "#!/bin/sh\nexit ${CODE:-0}\n");
        assertThat(zabra.toFile().setExecutable(true)).isTrue();
        settings = home.resolve("backup.env");
        environment.put("ZABRA_BACKUP_STORE", "/store");
    }

    private String run(int code, String text) throws Exception {
        Files.writeString(settings, text);
        Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-r-----"));
        return run(code);
    }

    private String run(int code) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(home + "/bin/launcher/backup-service", settings.toString())
                        .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", Scripts.PATH);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(code);
        return said;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 137})
    void passesTheExitCodeOn(int code) throws Exception {
        environment.put("CODE", String.valueOf(code));
        run(code, STORE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export ZABRA_BACKUP_KEY=secret",
                "ZABRA_BACKUP_KEY: secret",
                "ZABRA-BACKUP-KEY=secret",
                "\u00a0ZABRA_BACKUP_KEY=secret",
                "\ufeffZABRA_BACKUP_KEY=secret",
                "secret",
            })
    void refusesADroppedLineWithoutShowingIt(String line) throws Exception {
        for (String end : List.of("\n", "\r\n", "\r")) {
            assertThat(run(2, (STORE + "\n" + line).replace("\n", end)))
                    .contains("dropped line 3 of " + settings)
                    .doesNotContain("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZABRA_BACKUP_KEY_FILE=/key", "export ZABRA_BACKUP_KEY_FILE=/key"})
    void refusesALineThatAnOpenQuoteHasSwallowed(String line) throws Exception {
        environment.put("AWS_REGION", "x\n" + line);
        assertThat(run(2, STORE + "AWS_REGION='x\n" + line)).contains("dropped line 3");
    }

    @Test
    void takesCommentsBlanksAndValuesWithSeveralLines() throws Exception {
        environment.put("ZABRA_BACKUP_KEY", "# key 1\nAGE-1\n");
        environment.put("JVMFLAGS", "-Xmx1g  -Da=\"b\"");
        environment.put("AWS_REGION", "");
        String text =
                "\ufeff# It's a comment\n ; too\n\n "
                        + STORE
                        + "AWS_REGION =\nZABRA_BACKUP_KEY='# key 1\nAGE-1\n'\n"
                        + "JVMFLAGS=\"-Xmx1g \\\n -Da=\\\"b\\\"\"";
        assertThat(run(0, text)).isEmpty();
        assertThat(run(0, text.replace("\n", "\r\n"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZABRA_BACKUP_KEYFILE", "zabra_backup_key_file", "ZABRA_S3_SSE_KEY"})
    void refusesAnUnknownName(String name) throws Exception {
        environment.put(name, "x");
        assertThat(run(2, STORE + name + "=x\n")).contains("does not know the variable " + name);
    }

    @Test
    void knowsEachVariableOfTheManual() throws Exception {
        for (String page : List.of("docs/backup.md", "docs/s3.md", "deploy/package/backup.env")) {
            Pattern.compile("ZABRA_\\w+")
                    .matcher(Files.readString(Path.of("..", page)))
                    .results()
                    .forEach(name -> environment.put(name.group(), "x"));
        }
        assertThat(environment).containsKey("ZABRA_S3_SSE");
        run(0, STORE);
    }

    @Test
    void aLateFileLetsSystemdTryAgain() throws Exception {
        environment.clear();
        assertThat(run(1)).contains("is missing");
        assertThat(run(1, STORE)).contains("has not read line 1");
        assertThat(run(2, "#" + STORE)).contains("Set ZABRA_BACKUP_STORE");
    }
}
