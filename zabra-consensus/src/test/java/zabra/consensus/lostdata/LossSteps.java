package zabra.consensus.lostdata;

import java.util.List;
import zabra.consensus.lostdata.Server.Files;
import zabra.consensus.lostdata.Server.Help;
import zabra.consensus.zab.ShippedRules.Answer;
import zabra.protocol.Zxid;

/** A server loses its data, and decides what it does while it finds no leader. */
record LossSteps(Setup setup, Decisions decisions) {
    void lose(State state, int index, List<Step> steps) {
        if (state.losses == setup.losses()) {
            return;
        }
        State wiped = afterLoss(state, index);
        wiped.set(index, new Server());
        steps.add(new Step(index, "loses its disk", 0, wiped));

        // After a first start, no snapshot has znodes.
        boolean losesLogs =
                !setup.has(Setup.Option.ONLY_DISKS) && !setup.has(Setup.Option.FIRST_START);
        if (losesLogs && state.get(index).hasData()) {
            State next = afterLoss(state, index);
            Server server = next.restart(index);
            server.files = Files.WITHOUT_LOG;
            server.log = Log.OLD_ZNODES;
            steps.add(new Step(index, "loses its log", 0, next));
        }
    }

    /** The model assumes that a leader that gathers promises sees the link close. */
    private static State afterLoss(State state, int lost) {
        State next = state.copy();
        next.losses++;
        for (int index = 0; index < state.size(); index++) {
            Server leader = state.get(index);
            if (leader.leads == Server.Leads.GATHERS && Sets.has(leader.answered, lost)) {
                next.edit(index).gone |= Sets.of(lost);
            }
        }
        return next;
    }

    /** The server may hear any of the others. That covers partitions and timeouts. */
    void decide(State state, int index, List<Step> steps) {
        if (state.get(index).votes()) {
            return;
        }
        int others = othersOf(state, index);
        boolean repeatsVotes =
                setup.hasChange() || state.those(s -> s.votes() && !s.hasData()) != 0;
        for (int heard = 0; heard <= others; heard++) {
            if ((heard & ~others) == 0) {
                decide(state, index, heard, false, steps);
                if (repeatsVotes) {
                    decide(state, index, heard, true, steps);
                }
            }
        }
    }

    void decideAmongAll(State state, int index, List<Step> steps) {
        if (!state.get(index).votes() && state.get(index).help == Help.NONE) {
            decide(state, index, othersOf(state, index), true, steps);
        }
    }

    private static int othersOf(State state, int index) {
        return Sets.of(state.size()) - 1 - Sets.of(index);
    }

    private void decide(State state, int index, int heard, boolean late, List<Step> steps) {
        for (Answer answer : decisions.readmit(state, index, heard, late)) {
            obey(state, index, heard, answer, steps);
        }
    }

    private static void obey(State state, int index, int heard, Answer answer, List<Step> steps) {
        State next = state.copy();
        // A server that sends such a vote has given up leading.
        int leaders = heard & state.those(other -> other.leads != Server.Leads.NO);
        for (int other = 0; other < state.size(); other++) {
            if (Sets.has(leaders, other)) {
                next.restart(other);
            }
        }
        Server server = next.restart(index);
        server.knowsCommit |= (heard & state.those(other -> other.knowsCommit)) != 0;
        switch (answer) {
            case Answer.Copies(long source) -> {
                server.log = state.get(Sets.index(source)).log;
                int epoch = (int) Zxid.epoch(state.lastZxid(server.log));
                server.acceptedEpoch = Math.max(server.acceptedEpoch, epoch);
                server.currentEpoch = Math.max(server.currentEpoch, epoch);
                int from = Sets.of(Sets.index(source));
                steps.add(new Step(index, "copies the tree of", from, next));
            }
            case Answer.Supports(long leastEpoch, boolean isChecked) -> {
                server.help = isChecked ? Help.MARKED : Help.UNMARKED;
                server.leastEpoch = (int) leastEpoch;
                String did =
                        isChecked
                                ? "helps with the mark, and hears"
                                : "helps without the mark, and hears";
                steps.add(new Step(index, did, heard, next));
            }
            case Answer.Votes _ -> {
                server.files = Files.INTACT;
                next.beganAnew |=
                        state.losses > 0
                                && server.log == Log.NOTHING
                                && heard != othersOf(state, index);
                steps.add(new Step(index, "votes with what it has, and hears", heard, next));
            }
        }
    }
}
