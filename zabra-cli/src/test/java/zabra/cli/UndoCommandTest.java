package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.client.ZabraClient;

/** How undo and log read their arguments, their files and the terminal. */
@Tag("slow")
final class UndoCommandTest extends UndoFixture {
    /** Starts a shell command in which {@code $UNDO} is this test's undo. */
    private Process start(String command) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        shell.environment()
                .put(
                        "UNDO",
                        "%s/bin/java -XX:TieredStopAtLevel=1 zabra.cli.Main undo %s %s/zoo.cfg"
                                .formatted(System.getProperty("java.home"), root, home));
        shell.environment().put("SHELL", "/bin/sh");
        return shell.start();
    }

    private static void awaitLine(BufferedReader out, String text) {
        assertThat(out.lines().anyMatch(line -> line.contains(text))).as(text).isTrue();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a terminal of Linux")
    void onATerminalItAsksEvenWithYes() throws Exception {
        create(app, "");
        loop(List.of(next(""), next(""), ""));
        assertThat(undo(1, "").err()).contains("if none of them was a consumer");
        Process undo = start("exec script -qec '$UNDO --yes' /dev/null");
        try (BufferedReader out = undo.inputReader()) {
            awaitLine(out, "Type the number");
            undo.outputWriter().append("2\n").flush();
            awaitLine(out, "Done.");
            assertThat(undo.waitFor()).isZero();
        } finally {
            undo.destroy();
        }
        assertThat(names()).hasSize(3);
    }

    @Test
    void anInterruptedUndoSaysWhatIsDone() throws Exception {
        create(app, "");
        deleteAll();
        Process undo = start("exec $UNDO");
        try (BufferedReader out = undo.inputReader()) {
            awaitLine(out, "Type yes");
            undo.toHandle().destroy();
            awaitLine(out, "zabra: interrupted. Nothing was changed.");
        } finally {
            undo.destroy();
        }
    }

    /** Copies the server's files, as a backup or a server that has stopped has them. */
    private String olderFiles() throws IOException {
        Path copy = Files.createDirectories(home.resolve(root.substring(1) + "/version-2"));
        try (Stream<Path> files = Files.list(home.resolve("data/version-2"))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches("(log|snapshot)\\..*")) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
        return "--from " + copy.getParent();
    }

    @Test
    void filesThatEndInsideTheAccidentAreRefused() throws Exception {
        create(app, "", "/a", "/b");
        ZabraClient operator = server.connect();
        delete(operator, "/a");
        String from = olderFiles();
        delete(operator, "/b", "");

        String refusal = undo(1, from).err();
        assertThat(refusal).contains("do not show that " + root + " was deleted");
        assertThat(names()).isEmpty();
        undo(0, from + refusal.replaceFirst("(?s).*( --until 0x\\w+).*", "$1"));
        assertThat(names()).containsExactly("", "/a");
    }

    @Test
    void filesThatEndBeforeAnEarlierUndoGiveAWarning() throws Exception {
        create(app, "");
        String entry = next("");
        deleteAll();
        String from = olderFiles();

        assertThat(undo(0, from).err()).doesNotContain("comes back again");
        delete(app, entry);
        assertThat(undo(0, from + " --dry-run").err()).contains("comes back again");
    }

    @Test
    void anotherEnsembleIsRefused(@TempDir Path elsewhere) throws Exception {
        create(app, "");
        deleteAll();
        app.create(root + "-lasting", null).await();
        create(app, "");
        deleteAll();

        try (UndoServer other = new UndoServer(elsewhere)) {
            assertThat(undo(1, "--server " + other.address()).err()).contains("another ensemble");
            assertThat(other.tree(root)).isEmpty();
        }
        undo(0, "LIVE");
    }

    @Test
    void aRelativeDataDirIsFoundBesideTheConfiguration() throws Exception {
        Files.writeString(home.resolve("relative.cfg"), "dataDir=data");
        create(app, "");
        deleteAll();
        run(0, "undo @ ~/relative.cfg --yes");
        assertThat(names()).containsExactly("");
    }

    @Test
    void logSumsUpRuns() throws Exception {
        create(app, "");
        for (int i = 0; i < 11; i++) {
            next("");
        }
        deleteAll();
        Run plain = run(0, "log ~/zoo.cfg --path @ --kind delete --since 1d");
        assertThat(plain.out()).hasLineCount(12);
        assertThat(plain.err())
                .contains("warning: the files begin at 0x1 ", "deleted 12 znodes at or below")
                .endsWith("Changes found: 12.\n");
        String zxid = plain.out().split(" ", -1)[1];
        assertThat(run(0, "log ~/zoo.cfg --path @ --summary").out().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("as digest:ann created 12 znodes"),
                        line -> assertThat(line).contains(zxid + " session", "deleted 12 znodes"));
        Run json = run(0, "log ~/zoo.cfg --path @ --summary --json --since " + zxid);
        assertThat(json.out()).startsWith("{\"kind\":\"delete\",\"count\":12,").hasLineCount(1);
        assertThat(json.err()).doesNotContain("the files begin");
    }

    @ParameterizedTest
    @CsvSource({
        "2, undo @, Give the server's zoo.cfg",
        "2, undo @ --from ~/zoo.cfg, Give the server's zoo.cfg",
        "2, undo @ ~/zoo.cfg --at 1m --session 1, --at puts a whole moment back",
        "2, undo @ ~/zoo.cfg --accident all --session 1, either --accident or --session",
        "2, undo @ ~/zoo.cfg --accident 2, takes zxids",
        "2, undo @ ~/zoo.cfg --delete, --delete needs",
        "2, undo @ ~/zoo.cfg --only data, --only needs --at",
        "2, undo @ ~/zoo.cfg --only data --at 1m --delete, does not go with --delete",
        "2, log ~/zoo.cfg --follow --summary, either --follow or --summary",
        "1, undo @ ~/zoo.cfg --session 1, session 0x1 changed nothing",
        "1, undo @ ~, 'If the server is ZooKeeper, or is stopped, add --server'"
    })
    void wrongUsageSaysWhatToDo(int code, String line, String advice) {
        assertThat(run(code, line).err()).contains(advice);
    }
}
