package zabra.interop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TranscriptTest {
    private static final String ANSWERS = "y\n[a, b]\n\n[]\n";
    private static final String EVENT =
            "WatchedEvent state:SyncConnected type:DataWatchRemoved path:/w zxid: -1";

    @Test
    void anEventMayInterruptTheAnswersAnywhere() {
        Transcript expected =
                new Transcript(0, List.of("y", "[a, b]", "[]"), List.of(), List.of(EVENT));
        for (int heading = 0; heading <= ANSWERS.length(); heading++) {
            for (int event = heading; event <= ANSWERS.length(); event++) {
                String out =
                        new StringBuilder(ANSWERS)
                                .insert(event, "\n" + EVENT + "\n")
                                .insert(heading, "\nWATCHER::\n")
                                .toString();
                assertThat(of(out)).as(out).isEqualTo(expected);
            }
        }
    }

    @Test
    void aBrokenLineWithoutAnEventIsADifference() {
        assertThat(of("[\n]\n").differences(of("[]\n")))
                .containsExactly("stdout has [[, ]], not [[]]");
    }

    @Test
    void aMissingEventIsADifference() {
        assertThat(of("[]\n").differences(of("[\nWATCHER::\n\n" + EVENT + "\n]\n")))
                .containsExactly("events has [], not [" + EVENT + "]");
    }

    private static Transcript of(String out) {
        return Transcript.of(0, out, "");
    }
}
