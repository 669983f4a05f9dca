package zabra.tools.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuleFileTest {
    /** A slash ends a line. */
    @ParameterizedTest
    @CsvSource({
        "[a]/client x/# [b]/client y/subtree z, line 4 belongs to the block before line 3",
        "[a]/client x/#[b] old/# client y//znode z, line 6 belongs to the block before line 3",
        "[a]/client x/# [b]/# client y/[c]/client z,",
        "[a]/client x/# [old]/[new]/client y,",
        "[new]/# [old]/client y,",
        "[a]/client x/# see [b]/client y,"
    })
    void aHeadingThatIsACommentAloneCausesAWarning(String lines, String warning) {
        assertThat(String.join("\n", RuleFile.warnings(lines.replace('/', '\n'))))
                .matches(warning == null ? "" : warning + ".*");
    }
}
