package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.server.ZabraServer;

/** Runs the examples of docs/scripts.md as they stand there. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ScriptExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```");
    private static final String LOCKS = "zabra lock ";
    private static final String SUBTREE = "zabra watch /config ";
    private static final String READY = "zabra watch /ready ";
    private static final String RELOADER = "zabra watch /config/proxy ";

    /** Stands for each program of the user. It fails once after the test has made "fail". */
    private static final String PROGRAM =
            "#!/bin/sh\necho ran\nif [ -e fail ]; then rm fail; exit 3; fi\n";

    @TempDir Path home;

    private final List<RunningCommand> commands = new ArrayList<>();
    private List<String> blocks;
    private ZabraServer server;
    private ZabraClient client;

    @BeforeEach
    void start() throws Exception {
        String page = Files.readString(Path.of("../docs/scripts.md"));
        blocks = BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
        for (String name : List.of("deploy.sh", "send-mail.sh", "make", "systemctl")) {
            install(name, PROGRAM);
        }
        install("reload-proxy.sh", block("#!/bin/sh"));
        server = TestServer.start(home.resolve("data"), "preAllocSize=0");
        client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect();
    }

    @AfterEach
    void stop() {
        commands.forEach(RunningCommand::close);
        client.close();
        server.close();
    }

    private void install(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve(name), text),
                PosixFilePermissions.fromString("rwx------"));
    }

    private String block(String start) {
        return blocks.stream().filter(text -> text.startsWith(start)).findFirst().orElseThrow();
    }

    private List<String> examples(String start) {
        return blocks.stream()
                .flatMap(String::lines)
                .map(line -> line.replaceFirst("^\\$ ", ""))
                .filter(line -> line.startsWith(start))
                .toList();
    }

    private RunningCommand run(String example) throws IOException {
        Map<String, String> variables =
                Map.of(
                        "ZABRA_SERVER", "127.0.0.1:" + server.clientPort(),
                        "PATH", home + ":" + Scripts.PATH);
        commands.add(
                new RunningCommand(
                        home, variables, Stream.of(example.split(" ", -1)).skip(1).toList()));
        return commands.getLast();
    }

    private RunningCommand watch(String start) throws IOException {
        RunningCommand watch = run(examples(start).getFirst());
        assertThat(watch.errorLine()).startsWith("Watching /");
        return watch;
    }

    private void write(String path, String data) throws InterruptedException {
        client.createOrSet(path, data.getBytes(UTF_8)).await();
    }

    @Test
    void eachExampleHasATest() {
        assertThat(examples("zabra "))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(
                                        examples(LOCKS).stream(),
                                        Stream.of(SUBTREE, READY, RELOADER)
                                                .map(start -> examples(start).getFirst()))
                                .toList());
    }

    @Test
    void eachLockPassesOnAFailureAndWorksAfterItsZnodeIsDeleted() throws Exception {
        assertThat(examples(LOCKS)).isNotEmpty();
        for (String example : examples(LOCKS)) {
            Files.createFile(home.resolve("fail"));
            assertThat(run(example).end().code()).as(example).isEqualTo(3);
            client.deleteAll("/locks").await();
            Run again = run(example).end();
            assertThat(again.out()).as(example).isEqualTo("ran\n");
            assertThat(again.code()).as(example).isZero();
        }
    }

    @Test
    void theSubtreeGivesTheShownLines() throws Exception {
        write("/config", "");
        RunningCommand watch = watch(SUBTREE);
        write("/config/colour", "blue");
        List<String> lines = new ArrayList<>(List.of(watch.line()));
        client.multi(Stream.of("green", "grey", "red").map(this::setColour).toList()).await();
        lines.addAll(List.of(watch.line(), watch.line()));
        client.delete("/config/colour", -1).await();
        lines.add(watch.line());
        assertThat(lines).isEqualTo(block("$ " + SUBTREE).lines().skip(2).toList());
    }

    private Operation setColour(String colour) {
        return new Operation.SetData("/config/colour", colour.getBytes(UTF_8), -1);
    }

    @Test
    void aDeletedZnodeIsNotReady() throws Exception {
        write("/ready", "earlier");
        client.delete("/ready", -1).await();
        RunningCommand watch = watch(READY);
        write("/ready", "now");
        assertThat(watch.end()).isEqualTo(new Run(0, "created /ready now\n", ""));
    }

    @Test
    void theReloaderRepeatsAFailedReloadAndKeepsTheFileAfterADelete() throws Exception {
        Path file = home.resolve("proxy.conf");
        install("proxy.conf", "old");
        Files.createFile(home.resolve("fail"));
        write("/config/proxy", "one");
        RunningCommand watch = run(examples(RELOADER).getFirst());
        assertThat(List.of(watch.line(), watch.line(), watch.line()))
                .containsExactly("exists /config/proxy one", "ran", "ran");
        client.delete("/config/proxy", -1).await();
        assertThat(watch.line()).isEqualTo("deleted /config/proxy");
        write("/config/proxy", "");
        assertThat(watch.line()).isEqualTo("created /config/proxy");
        assertThat(file).hasContent("one");
        try (var reader = Files.newBufferedReader(file)) {
            write("/config/proxy", "two");
            assertThat(List.of(watch.line(), watch.line()))
                    .containsExactly("changed /config/proxy two", "ran");
            assertThat(reader.readLine()).as("a reader of the old file").isEqualTo("one");
        }
        assertThat(file).hasContent("two").isExecutable();
    }

    /** That happens if the watch is killed while it writes the input. */
    @Test
    void theReloaderRefusesHalfOfItsInput() throws Exception {
        install("proxy.conf", "old");
        ProcessBuilder builder = new ProcessBuilder("./reload-proxy.sh").directory(home.toFile());
        builder.environment().put("PATH", home + ":" + Scripts.PATH);
        builder.environment().put("ZABRA_WATCH_BYTES", "8");
        Process script = builder.start();
        try (OutputStream input = script.getOutputStream()) {
            input.write("half".getBytes(UTF_8));
        }
        assertThat(script.waitFor()).isOne();
        assertThat(home.resolve("proxy.conf")).hasContent("old");
    }
}
