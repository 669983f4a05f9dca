package zabra.consensus.zab;

import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Prepare;

/** What a learner does when its leader hands over to another server. */
final class Succession {
    private final PhaseContext member;
    private final History history;
    private final long leader;

    Succession(PhaseContext member, long leader) {
        this.member = member;
        this.history = member.history();
        this.leader = leader;
    }

    /** The leader of {@code epoch} announces the next leader. */
    void prepare(Prepare said, long epoch) throws Breach {
        if (said.successor() == leader
                || !isElectable(said.successor())
                || said.epoch() != epoch + 1
                || said.epoch() > PhaseContext.EPOCH_MAX
                || history.hasSteps()) {
            throw new Breach("it sent " + said + " in epoch " + epoch);
        }
        boolean promises = member.roster().votes() && said.epoch() > history.acceptedEpoch();
        if (promises) {
            history.storeAcceptedEpoch(said.epoch());
        }
        member.prospects().expect(said.successor(), promises ? said.epoch() : 0);
    }

    private boolean isElectable(long sid) {
        return member.roster().isVoter(sid);
    }

    /**
     * The leader hands over. All its earlier messages were processed, so nothing of the epoch is
     * undecided.
     */
    void handOver(HandOver last) throws Breach {
        long next = last.successor();
        boolean complete =
                last.zxid() == history.lastLogged()
                        && last.zxid() == history.delivered()
                        && !history.hasSteps()
                        && (next != member.options().sid() || history.isDurable());
        if (!complete || !isElectable(next)) {
            throw new Breach("it sent " + last + " after " + Zxid.toString(history.lastLogged()));
        }
        member.change(next, last.round());
    }
}
