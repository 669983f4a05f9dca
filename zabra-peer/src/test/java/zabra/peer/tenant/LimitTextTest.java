package zabra.peer.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LimitTextTest {
    private final List<String> problems = new ArrayList<>();

    @Test
    void randomRulesAreReadAsWritten() {
        Random random = new Random(35);
        List<String> pieces = List.of(" ", "%", "20", "25", "=", ",", "é", "\u2003", "mode=report");
        for (int i = 0; i < 2_000; i++) {
            String text =
                    random.ints(1 + random.nextInt(8), 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining());
            LimitRule rule =
                    LimitRule.of(
                            "l",
                            Map.of(
                                    "path",
                                    "/" + text,
                                    "identity",
                                    "x509:" + text,
                                    "bytes",
                                    Integer.toString(i + 1)));
            assertThat(LimitText.parse(LimitText.with("", rule), problems::add))
                    .containsExactly(rule);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "l",
                "l path=/a",
                "l requests=1",
                "l path=a requests=1",
                "l path=/a requests=0",
                "l path=/a watches=-1",
                "l path=/a bytes=1k",
                "l path=/a path=/b bytes=1",
                "l address=host bytes=1",
                "l identity=bob bytes=1",
                "l path=/a bytes=1 mode=x",
                "l path=/a sessions=1 per=session",
                "l path=/a bytes=1 future=1",
                "<l> path=/a bytes=1"
            })
    void anInvalidLineIsReportedAndKept(String line) {
        LimitRule rule = LimitRule.of("good", Map.of("path", "/", "requests", "1"));
        String text = LimitText.with(line, rule);
        assertThat(LimitText.parse(text, problems::add)).containsExactly(rule);
        assertThat(problems).hasSize(1);
        assertThat(LimitText.without(text, "good")).isEqualTo(line + "\n");
    }

    @Test
    void atMostAHundredApply() {
        String text =
                IntStream.range(0, 500)
                        .mapToObj(i -> i + " path=/ requests=1\r\n")
                        .collect(Collectors.joining());
        assertThat(LimitText.parse(text, problems::add)).hasSize(100);
        assertThat(problems).singleElement().asString().contains("at most 100");
    }
}
