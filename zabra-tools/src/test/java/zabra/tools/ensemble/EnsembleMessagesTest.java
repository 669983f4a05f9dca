package zabra.tools.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Judge;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;

/** What the next failure means, before and after a change. */
class EnsembleMessagesTest {
    private static EnsembleStatus without(EnsembleStatus status, long... sids) {
        EnsembleStatus left = status;
        for (long sid : sids) {
            left = FakeEnsemble.with(left, FakeEnsemble.server(sid, Mode.SILENT, 0));
        }
        return left;
    }

    private static String outlook(EnsembleStatus status) {
        return EnsembleMessages.outlook(status, Assessment.of(Judge.of(status), Set.of()));
    }

    @Test
    void theOutlookNamesTheServersThatAreNeeded() {
        EnsembleStatus three = FakeEnsemble.healthy(FakeEnsemble.members(3, 7));
        assertThat(outlook(three)).isEqualTo("Any server may fail: the others go on.");
        assertThat(outlook(without(three, 7))).startsWith("Any server may fail");
        assertThat(outlook(without(three, 3)))
                .startsWith("All writes stop if one of the servers 1 or 2 fails")
                .contains("Bring back server 3");
        assertThat(outlook(without(three, 2, 3))).startsWith("It is unknown");
        assertThat(
                        outlook(
                                FakeEnsemble.with(
                                        without(three, 2, 3, 7),
                                        FakeEnsemble.server(1, Mode.SEARCHING, 0))))
                .startsWith("Nobody can write")
                .contains("Servers 2, 3 and 7 do not answer");
        assertThat(outlook(FakeEnsemble.healthy(FakeEnsemble.members(2))))
                .contains("while one of the servers 1 or 2 is down")
                .endsWith("Three survive the loss of one.");
        assertThat(outlook(FakeEnsemble.healthy(FakeEnsemble.members(1))))
                .contains("Nobody is served while server 1 is down.");
    }

    @Test
    void aLeaderThatDoesNotAnswerIsNoLossOfTheQuorum() {
        EnsembleStatus status = without(FakeEnsemble.healthy(FakeEnsemble.members(3)), 1);
        assertThat(status.hasUnseenLeader()).isTrue();
        assertThat(outlook(status)).startsWith("A server leads").contains("--server");
    }

    @Test
    void withoutAnyAnswerTheStateIsUnknown() {
        EnsembleStatus status = without(FakeEnsemble.healthy(FakeEnsemble.members(3)), 1, 2, 3);
        assertThat(outlook(status)).startsWith("The state is unknown").contains("zoo.cfg");
    }

    private static String warnings(int before, int after) {
        return String.join(
                "|",
                EnsembleMessages.warnings(
                        FakeEnsemble.members(before), FakeEnsemble.members(after)));
    }

    @Test
    void aChangeThatSurvivesLessIsTold() {
        assertThat(warnings(3, 2))
                .isEqualTo(
                        "The ensemble now survives one failure. With 2 voters it survives no"
                                + " failure.");
        assertThat(warnings(5, 4))
                .isEqualTo(
                        "The ensemble now survives 2 failures. With 4 voters it survives one"
                                + " failure.");
        assertThat(warnings(3, 4))
                .isEqualTo("4 voters survive one failure, the same as 3. 5 survive 2 failures.");
        assertThat(warnings(4, 5)).isEmpty();
        assertThat(warnings(4, 3)).isEmpty();
    }

    @Test
    void aNewServerIsNeverToldToConnectToAWildcard() throws Exception {
        Membership members =
                Membership.parse(FakeEnsemble.members(3).text().replace("zk2", "0.0.0.0"));
        MembershipChange change =
                MembershipChange.of(
                                ChangeRequest.parse(
                                        ChangeRequest.Action.ADD, List.of("4=zk4:2888:3888;2181")),
                                members)
                        .orElseThrow();
        Member fourth = change.newcomer().orElseThrow();
        EnsembleStatus found = FakeEnsemble.healthy(members);
        EnsembleStatus unknown = FakeEnsemble.with(found, FakeEnsemble.server(2, Mode.UNKNOWN, 0));

        assertThat(EnsembleMessages.start(change, fourth, found))
                .anyMatch(line -> line.contains("server.2=zk2:"));
        assertThat(EnsembleMessages.start(change, fourth, unknown))
                .anyMatch(line -> line.contains("server.2=HOST-OF-SERVER-2:"));
        assertThat(outlook(unknown)).contains("was not asked");
    }
}
