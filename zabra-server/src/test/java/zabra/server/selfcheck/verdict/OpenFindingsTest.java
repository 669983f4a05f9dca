package zabra.server.selfcheck.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Judge;
import zabra.consensus.quorum.Membership;
import zabra.server.run.SystemClock;

/** Server 1 cannot restart, server 2 has a slow disk, and server 3 is down. */
final class OpenFindingsTest {

    private String role = "leader";
    private List<String> accepted = List.of();
    private int surveys;
    private final OpenFindings findings =
            new OpenFindings(this::own, this::survey, new SystemClock());

    private ServerFacts own() {
        return facts(1, role, FindingKind.RESTART_FAILS);
    }

    private ServerFacts facts(long sid, String mode, FindingKind found) {
        return new ServerFacts(
                sid,
                "",
                "",
                new ServerFacts.State(
                        mode,
                        1,
                        0,
                        0,
                        "",
                        Optional.empty(),
                        1,
                        1,
                        Optional.empty(),
                        Optional.empty()),
                "",
                List.of(),
                new ServerFacts.Evidence(
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.of(0L),
                        "",
                        Optional.empty(),
                        Optional.of(true),
                        Optional.empty(),
                        Optional.empty()),
                List.of(ServerFacts.OwnFinding.of(found.found("Planted."))),
                true,
                accepted);
    }

    private Judge survey() {
        surveys++;
        return Judge.of(
                Optional.of(Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2")),
                List.of(
                        MemberStatus.of(own(), "a", 0),
                        MemberStatus.of(facts(2, "follower", FindingKind.SERVER_DISK_SLOW), "b", 0),
                        MemberStatus.of(3, "c", MemberStatus.Mode.SILENT, "")));
    }

    @Test
    void aLeaderAddsWhatNoServerFindsAlone() {
        findings.renew();
        assertThat(findings.get())
                .isEqualTo(
                        Map.of(
                                "restart-fails",
                                "warning",
                                "ensemble-at-risk",
                                "warning",
                                "server-down",
                                "warning"));
    }

    @Test
    void aServerThatNoLongerLeadsHasOnlyItsOwnFindings() {
        findings.renew();
        role = "looking";
        findings.renew();
        assertThat(findings.get()).containsOnlyKeys("restart-fails", "server-not-serving");
    }

    @Test
    void anAcceptedFindingHasNoSeries() {
        accepted = List.of("restart-fails", "server-down");
        findings.renew();
        assertThat(findings.get()).containsOnlyKeys("ensemble-at-risk");
    }

    @Test
    void onlyALeaderAsksTheOthersAndSeldom() {
        for (int tick = 0; tick < 16; tick++) {
            role = tick < 8 ? "follower" : "leader";
            findings.renew();
        }
        assertThat(surveys).isEqualTo(2);
    }
}
