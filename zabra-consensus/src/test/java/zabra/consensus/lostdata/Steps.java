package zabra.consensus.lostdata;

import java.util.ArrayList;
import java.util.List;

/** Lists all that can happen in a state. */
final class Steps {
    private final Setup setup;
    private final LossSteps losses;
    private final EpochSteps epochs;
    private final HistorySteps histories;
    private final HandoverSteps handovers;

    Steps(Setup setup, Members members) {
        this.setup = setup;
        Decisions decisions = new Decisions(setup, members);
        losses = new LossSteps(setup, decisions);
        epochs = new EpochSteps(members, decisions);
        histories = new HistorySteps(setup, members);
        handovers = new HandoverSteps(setup, members);
    }

    List<Step> all(State state) {
        List<Step> steps = new ArrayList<>();
        for (int index = 0; index < state.size(); index++) {
            losses.lose(state, index, steps);
            losses.decide(state, index, steps);
            epochs.elect(state, index, setup.epochs(), steps);
            epochs.gather(state, index, steps);
            histories.spread(state, index, steps);
            histories.commit(state, index, steps);
            histories.propose(state, index, steps);
            handovers.handOver(state, index, steps);
        }
        return steps;
    }

    /** The steps towards a leader, while all servers hear each other and nothing fails. */
    List<Step> calm(State state, int lastEpoch) {
        List<Step> steps = new ArrayList<>();
        for (int index = 0; index < state.size(); index++) {
            histories.commit(state, index, steps);
            histories.spread(state, index, steps);
            epochs.gather(state, index, steps);
        }
        for (int index = 0; index < state.size(); index++) {
            losses.decideAmongAll(state, index, steps);
        }
        if (state.those(server -> server.leads != Server.Leads.NO) == 0) {
            for (int index = 0; index < state.size(); index++) {
                epochs.elect(state, index, lastEpoch, steps);
            }
        }
        return steps;
    }
}
