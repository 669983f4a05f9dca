package zabra.consensus.lostdata;

import java.util.List;
import zabra.consensus.lostdata.Server.Help;
import zabra.consensus.lostdata.Server.Leads;
import zabra.consensus.lostdata.Server.Reserved;

/** A voter is elected, and gathers promises for its epoch. */
record EpochSteps(Members members, Decisions decisions) {
    /** Whether that server would connect to that leader as a follower, and be let in. */
    static boolean wouldFollow(Server server, Server leader) {
        boolean helps =
                (server.help == Help.MARKED || server.help == Help.UNMARKED)
                        && leader.currentEpoch >= server.leastEpoch;
        boolean hasNewerMembers =
                server.knowsCommit && !leader.knowsCommit && !leader.log.hasChange();
        return (server.votes() || helps) && !hasNewerMembers;
    }

    void elect(State state, int index, int lastEpoch, List<Step> steps) {
        Server server = state.get(index);
        if (!server.votes()) {
            return;
        }
        elect(state, index, server, lastEpoch, steps);
        if (!server.knowsCommit && state.those(other -> other.knowsCommit) != 0) {
            // A vote has told the server that the new members are in force.
            Server told = server.restarted();
            told.knowsCommit = true;
            elect(state, index, told, lastEpoch, steps);
        }
    }

    /** The epoch is one above all epochs that some quorum reports. */
    private void elect(State state, int index, Server server, int lastEpoch, List<Step> steps) {
        Members.Table known = members.of(server);
        if (!known.isElectable(index)) {
            return;
        }
        for (int epoch = lastEpoch; epoch > server.acceptedEpoch; epoch--) {
            int greatest = epoch - 1;
            int reports = state.those(s -> wouldFollow(s, server) && s.acceptedEpoch <= greatest);
            if (known.isQuorum(reports)
                    && (reports & state.those(s -> s.acceptedEpoch == greatest)) != 0) {
                State next = state.copy();
                begin(next.set(index, server.restarted()), index, epoch);
                steps.add(new Step(index, "is elected, and offers an epoch", 0, next));
            }
        }
    }

    static void begin(Server leader, int index, int epoch) {
        leader.acceptedEpoch = epoch;
        leader.leads = Leads.GATHERS;
        leader.answered = Sets.of(index);
    }

    void gather(State state, int index, List<Step> steps) {
        Server leader = state.get(index);
        if (leader.leads != Leads.GATHERS) {
            return;
        }
        if (decisions.isPromised(state, index)) {
            State next = state.copy();
            Server started = next.restart(index);
            started.currentEpoch = leader.acceptedEpoch;
            started.leads = Leads.SYNCHRONIZES;
            started.answered = Sets.of(index);
            steps.add(new Step(index, "has enough promises", 0, next));
            return;
        }
        for (int other = 0; other < state.size(); other++) {
            Server voter = state.get(other);
            boolean hasReserved =
                    voter.reserved == Reserved.SUCCESSOR && leader.reserved == Reserved.ITSELF;
            if (members.of(leader).isVoter(other)
                    && wouldFollow(voter, leader)
                    && (voter.acceptedEpoch < leader.acceptedEpoch || hasReserved)) {
                State next = promise(state, other, index);
                steps.add(new Step(other, "promises the epoch of", Sets.of(index), next));
            }
        }
    }

    /** The voter stores the epoch. Its promise counts unless its history is newer. */
    private State promise(State state, int from, int to) {
        Server voter = state.get(from);
        State next = state.copy();
        Server leader = next.edit(to);
        Server promised = next.restart(from);
        promised.acceptedEpoch = leader.acceptedEpoch;
        promised.help = voter.votes() ? Help.NONE : Help.JOINING;
        // A second connection of a voter ends its first one.
        int others = ~Sets.of(from);
        leader.answered &= others;
        leader.marked &= others;
        leader.gone &= others;
        if (!voter.votes() || !state.isNewer(voter, leader)) {
            leader.answered |= Sets.of(from);
            if (voter.help == Help.MARKED) {
                leader.marked |= Sets.of(from);
            }
        }
        return next;
    }
}
