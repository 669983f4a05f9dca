package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.verdict.Judge;
import zabra.consensus.quorum.Membership;

/** Server 3 of three is down. */
final class StopCheckTest {
    private final Judge judge =
            Judge.of(
                    Optional.of(Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2")),
                    List.of(
                            MemberStatus.of(1, "a", Mode.LEADING, ""),
                            MemberStatus.of(2, "b", Mode.FOLLOWING, ""),
                            MemberStatus.of(3, "c", Mode.SILENT, "silent")));

    @ParameterizedTest
    @CsvSource({
        "2, '', false",
        "2, ensemble-fragile, false",
        "2, ensemble-at-risk, false",
        "3, '', false",
        "3, ensemble-fragile, true"
    })
    void onlyTheMissingServerCanAcceptTheRisk(long own, String accepted, boolean passes) {
        CheckReport report = new CheckReport(Set.of(accepted));
        new StopCheck(judge, Map.of(), Optional::of, report).check(OptionalLong.of(own), Set.of());
        assertThat(report.passed()).isEqualTo(passes);
        assertThat(report.json().contains("--accept=ensemble-fragile"))
                .isEqualTo(own == 3 && !passes);
    }
}
