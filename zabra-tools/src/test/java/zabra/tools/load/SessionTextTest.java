package zabra.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.server.reports.Row;

final class SessionTextTest {
    private static String line(Row report) {
        return new LoadText(report.put("session", "0x1")).session().get(1);
    }

    @Test
    void namesWhatTheConnectionWaitsFor() {
        assertThat(line(Row.empty().put("waitsFor", List.of("memory", "lease"))))
                .endsWith(" memory,lease");
        assertThat(line(Row.empty().put("waitsFor", List.of()))).endsWith(" nothing");
    }

    @Test
    void doesNotSayNothingIfTheServerHasNotSaidIt() {
        assertThat(line(Row.empty())).endsWith(" -");
        assertThat(line(Row.empty().put("waitsFor", null))).endsWith(" -");
    }
}
