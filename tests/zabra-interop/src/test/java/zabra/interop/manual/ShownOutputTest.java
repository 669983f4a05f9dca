package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShownOutputTest {
    private static final String PAGE =
            """
            Deleted 2 znodes at 2026-01-02 03:04:05, 7 s ago.

            SESSION  ADDRESS
            0x1a     127.0.0.1:2181
            """;

    private final ShownOutput shown = new ShownOutput("a page", PAGE).varying("\\d+(?= s ago)");

    @ParameterizedTest
    @CsvSource({
        "2026-01-02 03:04:05, 2027-11-12 13:14:15",
        "7 s, 12 s",
        "0x1a, 0x100000d07f40000",
        "2181, 31005",
        "'SESSION ', 'SESSION      '"
    })
    void aVaryingValueMayDiffer(String old, String now) {
        shown.check(PAGE.replace(old, now));
    }

    @ParameterizedTest
    @CsvSource({
        "Deleted, Removed",
        "2 znodes, 3 znodes",
        "s ago, min ago",
        "ADDRESS, HOST",
        "ADDRESS, ADDRESS  SERVER",
        "0x1a, ''",
        "SESSION, 'A new line\nSESSION'",
        "2181, '2181\nA last line'"
    })
    void anyOtherChangeFails(String old, String now) {
        String real = PAGE.replace(old, now);
        assertThatThrownBy(() -> shown.check(real)).hasMessageContaining(real);
    }

    @Test
    void anEllipsisStandsForLinesOrForAPartOfOneLine() {
        ShownOutput shortened = new ShownOutput("a page", "first\n…\nfrom … on\n");
        assertThat(shortened.matches("first\na\nb\nfrom now on\n")).isTrue();
        assertThat(shortened.matches("first\nfrom now on\n")).isTrue();
        assertThat(shortened.matches("first\nfrom a\nb on\n")).isFalse();
        assertThat(shortened.matches("a\nfrom now on\n")).isFalse();
    }
}
