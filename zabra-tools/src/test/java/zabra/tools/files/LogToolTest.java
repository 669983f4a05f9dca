package zabra.tools.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.history.ScriptedServer;

/** On a log that creates /a, /b and /c. */
final class LogToolTest {
    private static final int HEADER = 16;

    @TempDir Path home;
    private Path log;
    private byte[] whole;

    @BeforeEach
    void write() throws IOException {
        ScriptedServer server = new ScriptedServer(home, 0);
        server.commit(0xa, 0xc);
        log = server.file("log.a");
        whole = Files.readAllBytes(log);
    }

    private static List<String> dump(Path file) throws IOException {
        StringWriter out = new StringWriter();
        try (LogTool tool = new LogTool(file, new PrintWriter(out), text -> text)) {
            tool.dump(true);
        }
        return out.toString().lines().toList();
    }

    private LogTool tool() throws IOException {
        return new LogTool(log, new PrintWriter(new StringWriter()), text -> text);
    }

    private int offset(String text) {
        return new String(whole, StandardCharsets.ISO_8859_1).indexOf("\0\0\0\2" + text) + 4;
    }

    private boolean recover(Character... answers) throws IOException {
        Iterator<Character> next = List.of(answers).iterator();
        try (LogTool tool = tool()) {
            return tool.recover(false, next::next);
        }
    }

    @Test
    void aLogThatIsCutAtAnyByteShowsItsWholeTransactions() throws IOException {
        List<String> all = dump(log);
        assertThat(all).hasSize(3);
        int shown = 0;
        for (int length = HEADER; length < offset("/c") + 100; length++) {
            List<String> lines = dump(Files.write(log, Arrays.copyOf(whole, length)));
            assertThat(lines.size()).as("%d bytes", length).isBetween(shown, shown + 1);
            shown = lines.size();
            assertThat(lines).isEqualTo(all.subList(0, shown));
        }
        assertThat(shown).isEqualTo(3);
    }

    @Test
    void onlyConfirmedRecordsAreRepairedAndOnlyInTheCopy() throws IOException {
        ScriptedServer.damage(log, offset("/a") + 1);
        ScriptedServer.damage(log, offset("/b") + 1);
        byte[] damaged = Files.readAllBytes(log);
        Path fixed = Path.of(log + ".fixed");
        assertThat(recover('y', 'a')).isFalse();
        assertThat(fixed).doesNotExist();
        assertThat(recover('n', 'y')).isTrue();
        assertThat(dump(fixed))
                .map(line -> line.contains("\"damaged\""))
                .containsExactly(true, false, false);
        assertThat(log).hasBinaryContent(damaged);
        assertThatIOException()
                .isThrownBy(() -> recover('y', 'y'))
                .withMessageContaining("already exists");
    }

    @Test
    void aChoppedCopyEndsWithItsTransaction() throws IOException {
        try (LogTool tool = tool()) {
            tool.chop(0xb);
        }
        assertThat(dump(Path.of(log + ".chopped11"))).isEqualTo(dump(log).subList(0, 2));
    }

    @Test
    void aFailedChopLeavesNoCopyAndKeepsAnOlderOne() throws IOException {
        Path older = Files.writeString(Path.of(log + ".chopped14"), "mine");
        try (LogTool tool = tool()) {
            assertThatIOException().isThrownBy(() -> tool.chop(0xe));
            assertThatIOException()
                    .isThrownBy(() -> tool.chop(0xd))
                    .withMessageContaining("has no transaction 0xd");
        }
        assertThat(older).hasContent("mine");
        assertThat(Path.of(log + ".chopped13")).doesNotExist();
    }
}
