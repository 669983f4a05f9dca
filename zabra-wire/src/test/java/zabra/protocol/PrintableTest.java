package zabra.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrintableTest {
    @Test
    void noCharacterBreaksALine() {
        StringBuilder all = new StringBuilder();
        IntStream.range(0, 0x3000).forEach(all::appendCodePoint);
        assertThat(Printable.line(all.toString()))
                .doesNotContainPattern("\\R|\\p{Cc}")
                .contains("[\\]", "äå");
    }

    @Test
    void linesKeepOnlyTabsAndLineBreaks() {
        assertThat(Printable.lines("a\tb\r\nc\nd\re\u001b\u009b"))
                .isEqualTo("a\tb\r\nc\nd\\u000de\\u001b\\u009b");
    }

    @Test
    void linesKeepSpacesAndHideNoOtherCharacter() {
        assertThat(Printable.lines("/a\u202eb\u202f\n")).isEqualTo("/a\\u202eb\u202f\n");
    }

    @Test
    void aLineHidesNoCharacter() {
        assertThat(Printable.line("/a\u202eb\u00a0\udb40\udc41 \u00fc\ud83d\ude00"))
                .isEqualTo("/a\\u202eb\\u00a0\\udb40\\udc41 \u00fc\ud83d\ude00");
    }
}
