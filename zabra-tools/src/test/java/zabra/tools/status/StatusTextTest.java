package zabra.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.admin.verdict.Assessment;

final class StatusTextTest {
    private static final String REASON = "ensemble-failover-unknown";

    @Test
    void anUnknownStopNamesItsReasonUnlessAFindingDoes() {
        assertThat(textWith("ok", "restart"))
                .contains("unknown [" + REASON + "]\n")
                .endsWith(
                        "because the members have not finished their test connections. Ask again"
                                + " in 15 seconds. ["
                                + REASON
                                + "]");
        assertThat(textWith("unknown", REASON)).endsWith("  unknown");
    }

    private static String textWith(String severity, String id) {
        Assessment.Server server =
                new Assessment.Server(
                        1,
                        "zk1:2181",
                        "leader",
                        "a",
                        "Zabra",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new Assessment.Stop("unknown", List.of(REASON), Optional.empty()));
        return StatusText.of(
                new Assessment(
                        severity,
                        "Title",
                        "Summary.",
                        true,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(new Assessment.Line(severity, id, "", "Text.", "", false)),
                        List.of(server)));
    }
}
