package zabra.cli.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.tools.load.View;

final class TopScreenTest {
    @Test
    void aLineThatIsCutEndsWithAMark() {
        assertThat(TopScreen.fit("0x12345678", 10)).isEqualTo("0x12345678");
        assertThat(TopScreen.fit("0x123456789", 10)).isEqualTo("0x1234567>");
        assertThat(TopScreen.fit("/日本語日本語", 10)).isEqualTo("/日本語日>");
    }

    @Test
    void keysChooseAViewOrEndIt() {
        TopOptions options = new TopOptions();
        TopScreen screen = new TopScreen(null, options);
        assertThat(screen.continues('8')).isTrue();
        assertThat(options.view).isEqualTo(View.LIMITS);
        assertThat(screen.continues('q')).isFalse();
        assertThat(screen.continues(3)).as("Ctrl-C").isFalse();
    }
}
