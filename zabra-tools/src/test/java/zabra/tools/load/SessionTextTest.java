package zabra.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import zabra.admin.reports.Reports;
import zabra.admin.survey.Answer.Located;
import zabra.json.JsonRecords;

final class SessionTextTest {
    private static String line(Map<String, ?> json) {
        Map<String, Object> fields = new HashMap<>(json);
        fields.putAll(Map.of("connected", true, "ephemeralCount", 0));
        Reports.Session session = JsonRecords.read(Reports.Session.class, fields);
        return LoadText.WHOLE.session(new Located<>(session, null)).get(1);
    }

    @Test
    void namesWhatTheConnectionWaitsFor() {
        assertThat(line(Map.of("waitsFor", List.of("memory", "lease")))).endsWith(" memory,lease");
        assertThat(line(Map.of("waitsFor", List.of()))).endsWith(" nothing");
    }

    @Test
    void doesNotSayNothingIfTheServerHasNotSaidIt() {
        assertThat(line(Map.of())).endsWith(" -");
        assertThat(line(Collections.singletonMap("waitsFor", null))).endsWith(" -");
    }
}
