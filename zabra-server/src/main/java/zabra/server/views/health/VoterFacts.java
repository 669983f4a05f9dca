package zabra.server.views.health;

import zabra.admin.operations.Operations;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.ReportSource;
import zabra.server.telemetry.status.QuorumStatus;

/** Asks a voter for its facts at its quorum port, after its health page has said that it serves. */
public record VoterFacts(QuorumStatus own, ReportSource members) {

    /** ZooKeeper and older releases tell no facts. */
    public MemberStatus ask(long sid) {
        return members.ask(sid, Operations.FACTS.call())
                .report()
                .map(facts -> MemberStatus.of(facts, "", -1))
                .orElseGet(() ->
                        MemberStatus.of(
                                sid,
                                "",
                                sid == own.leaderId() ? Mode.LEADING : Mode.FOLLOWING,
                                ""));
    }
}
