package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls the completion in each shell, with the variables that the shell would set. */
final class CompletionTest {
    private static final String BASH =
            """
            . ./zabra.bash
            COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE=$*
            _complete_zabra 2>/dev/null
            echo "${COMPREPLY[*]}"
            """;

    private static final String ZSH =
            """
            fpath=(.)
            autoload -U _zabra
            compadd() { (( ${#${(P)2}} )) && echo ${(P)2} }
            _files() { echo files }
            words=("$@") CURRENT=$# PREFIX=${@[-1]}
            _zabra
            """;

    @TempDir static Path directory;

    @BeforeAll
    static void write() throws IOException {
        Completion.main(new String[] {directory.toString()});
    }

    private static String run(String shell, String script, String typed) throws IOException {
        List<String> line = new ArrayList<>(List.of(shell, "-c", script, shell, "zabra"));
        line.addAll(List.of(typed.split(" ", -1)));
        Process process =
                new ProcessBuilder(line)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    }

    @ParameterizedTest
    @CsvSource({
        "wat, watch",
        "lock /a --wa, --wait",
        "session exp, expire",
        "bench cr, crowd",
        "access watch --for, --for"
    })
    void bashCompletesCommandsOptionsAndActions(String typed, String word) throws IOException {
        assertThat(run("bash", BASH, typed).split("\\s+", -1))
                .contains(word)
                .allMatch(found -> found.startsWith(word.substring(0, 2)));
    }

    @Test
    void bashOffersNoHiddenCommandAndFallsBackOnFiles() throws IOException {
        assertThat(run("bash", BASH, "i")).isEqualTo("import");
        assertThat(directory.resolve("zabra.bash")).content().doesNotContain("+o default");
    }

    @Test
    void zshCompletesWordsAndFiles() throws IOException {
        assumeTrue(!run("sh", "command -v zsh", "").isEmpty(), "zsh is not installed");
        assertThat(run("zsh", ZSH, "wat")).isEqualTo("watch");
        assertThat(run("zsh", ZSH, "lock /a --wa")).isEqualTo("--wait");
        assertThat(run("zsh", ZSH, "get --tls ")).isEqualTo("files");
        assertThat(run("zsh", ZSH, "status zo")).isEqualTo("files");
    }
}
