package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Much is refused, little is said. */
final class RefusalLogTest {
    private static final Refusal PLAIN_TEXT = Refusal.plainText(Caller.CLIENT);
    private static final Refusal TOO_MANY = Refusal.tooMany(Caller.CLIENT);

    private long now;
    private final List<String> lines = new ArrayList<>();
    private final RefusalLog log = new RefusalLog(() -> now, lines::add);

    @Test
    void saysOnceAMinuteWhyAClientIsRefused() {
        for (int port = 1; port <= 1000; port++) {
            log.refused("10.0.0.1", port, 2281, PLAIN_TEXT);
        }
        log.refused("10.0.0.1", 1, 2281, TOO_MANY);
        assertThat(lines)
                .containsExactly(
                        "Refused 10.0.0.1:1 at port 2281: " + PLAIN_TEXT.text(),
                        "Refused 10.0.0.1:1 at port 2281: " + TOO_MANY.text());
        lines.clear();
        now += RefusalLog.WINDOW_NANOS;
        log.refused("10.0.0.1", 7, 2281, PLAIN_TEXT);
        assertThat(lines)
                .containsExactly(
                        "999 more connections were refused since the last such line",
                        "Refused 10.0.0.1:7 at port 2281: " + PLAIN_TEXT.text());
    }

    @Test
    void manyClientsMakeNoFloodEither() {
        for (int client = 0; client < 1000; client++) {
            log.refused("client " + client, 1, 2281, PLAIN_TEXT);
        }
        assertThat(lines).hasSize(RefusalLog.LINES_MAX);
    }

    @Test
    void plainTextAtAnElectionPortMayComeFromTheCheck() {
        assertThat(Refusal.plainText(Caller.SERVER).text()).contains("zabra check also causes");
    }
}
