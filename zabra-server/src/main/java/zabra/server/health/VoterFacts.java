package zabra.server.health;

import zabra.server.monitoring.QuorumStatus;
import zabra.server.operations.Operations;
import zabra.server.survey.MemberStatus;
import zabra.server.survey.MemberStatus.Mode;
import zabra.server.survey.ReportSource;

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
