package zabra.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a line before a command sees it. */
final class TokenizerTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "ls /|ls,/",
                "  ls\t /  |ls,/",
                "set /a \"two words\"|set,/a,two words",
                "set /a 'it has \"quotes\"'|set,/a,it has \"quotes\"",
                "set /a in\"side|set,/a,in\"side",
                "set /a \"\"|set,/a,``",
                "set /a \"no end|set,/a,no end"
            })
    void quotesKeepWordsTogether(String line, String expected) {
        assertThat(Tokenizer.of(line))
                .isEqualTo(List.of(expected.replace("``", "").split(",", -1)));
    }

    private static Arguments parse(String... words) throws ShellException {
        return Arguments.parse(Set.of("s", "w", "v:", "add:"), List.of(words));
    }

    @Test
    void optionsStandAnywhere() throws ShellException {
        Arguments arguments = parse("/a", "-sw", "x", "-v", "5", "-add=1=b");
        assertThat(arguments.words()).containsExactly("/a", "x");
        assertThat(arguments.has("s")).isTrue();
        assertThat(arguments.has("w")).isTrue();
        assertThat(arguments.number("v", -1)).isEqualTo(5);
        assertThat(arguments.value("add")).isEqualTo("1=b");
        assertThat(parse("-v5").number("v", -1)).isEqualTo(5);
        assertThat(parse().number("v", -1)).isEqualTo(-1);
    }

    @Test
    void afterTwoDashesNothingIsAnOption() throws ShellException {
        assertThat(parse("/a", "--", "-s", "-5").words()).containsExactly("/a", "-s", "-5");
        assertThat(parse("-").words()).containsExactly("-");
    }

    @Test
    void aWrongOptionIsNamed() {
        assertThatThrownBy(() -> parse("-x")).hasMessage("Unrecognized option: -x");
        assertThatThrownBy(() -> parse("/a", "-v")).hasMessage("Missing argument for option: v");
        assertThatThrownBy(() -> parse("-v", "x").number("v", -1))
                .hasMessage("-v argument must be an int value");
    }
}
