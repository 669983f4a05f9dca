package zabra.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintWriter;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.ExternalTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.cli.TestServer;
import zabra.server.ZabraServer;
import zabra.tools.connect.Connector;

/** Somebody types at a terminal. */
final class PromptTest {
    private static final int TIMEOUT_SECONDS = 60;
    private static final String UP = "\u001bOA";
    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";

    /** What came to the terminal, with the sequences that move its cursor. */
    private static final class Screen extends OutputStream {
        private final StringBuilder text = new StringBuilder();

        @Override
        public synchronized void write(int next) {
            text.append((char) next);
            notifyAll();
        }

        /** Waits until it has the text, and removes and returns all up to there. */
        synchronized String await(String wanted) throws InterruptedException {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            while (text.indexOf(wanted) < 0) {
                assertThat(System.nanoTime()).as("no '%s' in '%s'", wanted, text).isLessThan(end);
                wait(TimeUnit.SECONDS.toMillis(1));
            }
            String seen = text.substring(0, text.indexOf(wanted) + wanted.length());
            text.delete(0, seen.length());
            return seen;
        }
    }

    @TempDir private Path directory;

    private final Screen screen = new Screen();
    private final PipedOutputStream keys = new PipedOutputStream();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private ZabraServer server;
    private Connection connection;
    private Path history;

    @BeforeEach
    void open() throws Exception {
        server =
                TestServer.start(
                        directory.resolve("data"), "preAllocSize=0", "admin.enableServer=false");
        history = directory.resolve("history");
        PrintWriter out = new PrintWriter(screen, true, StandardCharsets.UTF_8);
        Output output = new Output(out, out, false, true, false);
        connection =
                new Connection(
                        new Connection.Options(
                                Duration.ofSeconds(30),
                                false,
                                new Connector(Socket::new, false, Optional.empty()),
                                false),
                        output);
        Shell shell = new Shell(connection, output, true);
        connection.open("127.0.0.1:" + server.clientPort());
        connection.await();
        Prompt prompt = new Prompt(shell, connection, output, history);
        Terminal terminal =
                new ExternalTerminal(
                        "test",
                        "xterm",
                        new PipedInputStream(keys),
                        screen,
                        StandardCharsets.UTF_8);
        // The worst case: a container engine has not set the size.
        terminal.setSize(Size.of(0, 0));
        Thread.ofVirtual()
                .start(() -> {
                    try (terminal) {
                        prompt.run(terminal);
                        ended.complete(null);
                    } catch (IOException | RuntimeException e) {
                        ended.completeExceptionally(e);
                    }
                });
        screen.await("(CONNECTED) 0] ");
    }

    @AfterEach
    void close() {
        connection.close();
        server.close();
    }

    private void type(String text) throws IOException {
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    @Test
    void tabCompletesCommandsAndPaths() throws Exception {
        type("cre\t/begun data\r");
        screen.await("Created /begun");
        type("get /beg\t\r");
        screen.await("data");
        screen.await("2] ");
    }

    @Test
    void tabNeverChoosesOneOfSeveralPaths() throws Exception {
        type("create /app1 one\rcreate /app2 two\r");
        screen.await("Created /app2");
        type("get /ap\t\t\t2\r");
        screen.await("two");
    }

    @Test
    void earlierLinesComeBackAndSecretsAreNotKept() throws Exception {
        type("create /once x\r");
        screen.await("Created /once");
        type("addauth digest ann:secret\r");
        screen.await("2] ");
        type(UP + UP + "\r");
        screen.await("Node already exists: /once");
        type(CTRL_D);
        ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(Files.readString(history)).contains("create /once x").doesNotContain("secret");
    }

    @Test
    void ctrlCGivesUpTheLineAndCtrlDEnds() throws Exception {
        type("create /never" + CTRL_C);
        screen.await("0] ");
        type("ls /\r");
        screen.await("[zookeeper]");
        type(CTRL_D);
        ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aLostConnectionIsToldAboveTheLineAndInThePrompt() throws Exception {
        type("get /half");
        screen.await("get /half");
        server.close();
        screen.await("state:Disconnected");
        screen.await("(CONNECTING) 0] get /half");
    }

    @Test
    void theTerminalIsNotAskedToJoinPastedLines() throws Exception {
        type("create /a\rcreate /b\r");
        assertThat(screen.await("Created /b")).doesNotContain("[?2004h");
    }

    @Test
    void setWarnsOfWordsThatItDropsAndExitEnds() throws Exception {
        type("create /a\rset /a 'one word'\r");
        assertThat(screen.await("2] ")).doesNotContain("Warning");
        type("set /a {\"a\": 1}\rexit\r");
        screen.await("only the first word was stored");
        ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
