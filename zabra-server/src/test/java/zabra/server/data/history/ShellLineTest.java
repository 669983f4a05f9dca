package zabra.server.data.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ShellLineTest {
    @Test
    void quotesWhatAShellWouldChange() {
        assertThat(new ShellLine(List.of(), "restore").add("s3://a/b", "my $dir", "it's", ""))
                .hasToString("zabra restore s3://a/b 'my $dir' 'it'\\''s' ''");
    }

    @Test
    void writesInvisibleCharactersInAFormThatSurvivesATerminal() {
        assertThat(new ShellLine(List.of(), "undo").add("/ü\u200cb"))
                .hasToString("zabra undo '/ü'\"$(printf '\\342\\200\\214')\"'b'");
    }

    @Test
    void beginsWithJavaInTheImage() {
        assertThat(new ShellLine(List.of("@/zabra", "restore"), "restore"))
                .hasToString("java @/zabra restore");
        assertThat(new ShellLine(List.of("@/app/java.args", "zabra.cli.Main"), "restore"))
                .hasToString("java @/app/java.args zabra.cli.Main restore");
    }
}
