package zabra.consensus.lostdata;

import java.util.List;
import zabra.consensus.lostdata.Server.Leads;
import zabra.consensus.lostdata.Server.Reserved;

/**
 * A leader hands over. Its followers reserve the next epoch while they still acknowledge writes,
 * and the successor begins that epoch without reports. The model does not wait for a quorum of
 * reservations, so it also covers voters that have lost theirs.
 */
record HandoverSteps(Setup setup, Members members) {
    void handOver(State state, int index, List<Step> steps) {
        Server leader = state.get(index);
        if (!setup.has(Setup.Option.HANDOVER) || leader.leads != Leads.SERVES) {
            return;
        }
        int epoch = leader.currentEpoch + 1;
        for (int other = 0; other < state.size() && epoch <= setup.epochs(); other++) {
            Server server = state.get(other);
            if (!server.votes()
                    || server.currentEpoch != leader.currentEpoch
                    || !members.of(leader).isVoter(other)) {
                continue;
            }
            if (server.acceptedEpoch < epoch && state.reservedEpoch == epoch) {
                State next = reserve(state, other, epoch, Reserved.SUCCESSOR);
                steps.add(new Step(other, "reserves the epoch for the successor", 0, next));
            } else if (server.acceptedEpoch < epoch && state.reservedEpoch == 0 && other != index) {
                State next = reserve(state, other, epoch, Reserved.ITSELF);
                steps.add(new Step(other, "reserves an epoch, to succeed", Sets.of(index), next));
            } else if (server.reserved == Reserved.ITSELF
                    && server.leads == Leads.NO
                    && server.log == leader.log
                    && !leader.hasOpenProposal()) {
                State next = state.copy();
                next.restart(index).reserved = leader.reserved;
                EpochSteps.begin(next.edit(other), other, epoch);
                steps.add(new Step(index, "hands over to", Sets.of(other), next));
            }
        }
        // After a failed handover, or when its zxids are used up.
        if (leader.acceptedEpoch < setup.epochs() && !leader.hasOpenProposal()) {
            State next = state.copy();
            EpochSteps.begin(next.restart(index), index, leader.acceptedEpoch + 1);
            steps.add(new Step(index, "hands over to itself", 0, next));
        }
    }

    private static State reserve(State state, int index, int epoch, Reserved whom) {
        State next = state.copy();
        next.reservedEpoch = epoch;
        Server server = next.edit(index);
        server.acceptedEpoch = epoch;
        server.reserved = whom;
        return next;
    }
}
