package zabra.consensus.lostdata;

import java.util.List;
import zabra.consensus.lostdata.Server.Files;
import zabra.consensus.lostdata.Server.Help;
import zabra.consensus.lostdata.Server.Leads;
import zabra.consensus.lostdata.Server.Reserved;
import zabra.protocol.Zxid;

/** A leader that has its epoch gives its history to the others, proposes and commits. */
record HistorySteps(Setup setup, Members members) {
    private static boolean hasEpoch(Server leader) {
        return leader.leads == Leads.SYNCHRONIZES || leader.leads == Leads.SERVES;
    }

    /** A reserved epoch does not end the present one. */
    private static boolean stillFollows(Server server, Server leader) {
        return server.reserved != Reserved.NOBODY
                && server.leads != Leads.GATHERS
                && server.currentEpoch == leader.currentEpoch
                && leader.leads == Leads.SERVES;
    }

    private static int followers(State state, Server leader) {
        int epoch = leader.currentEpoch;
        return state.those(server ->
                server.help == Help.JOINING
                        ? server.acceptedEpoch == epoch
                        : stillFollows(server, leader)
                                || (server.acceptedEpoch <= epoch
                                        && EpochSteps.wouldFollow(server, leader)));
    }

    void spread(State state, int index, List<Step> steps) {
        Server leader = state.get(index);
        if (!hasEpoch(leader)) {
            return;
        }
        int followers = followers(state, leader);
        for (int other = 0; other < state.size(); other++) {
            Server server = state.get(other);
            if (other == index) {
                continue;
            }
            if (leader.leads == Leads.SERVES && !server.votes()) {
                admit(state, other, index, followers, steps);
            } else if (Sets.has(followers, other) && !refuses(state, server, leader)) {
                State next = state.copy();
                Server follower =
                        stillFollows(server, leader) ? next.edit(other) : next.restart(other);
                store(follower, leader, leader.log);
                follower.help = server.votes() ? Help.NONE : Help.JOINING;
                if (leader.leads == Leads.SYNCHRONIZES || leader.hasOpenProposal()) {
                    next.edit(index).answered |= Sets.of(other);
                }
                steps.add(new Step(other, "stores the history of", Sets.of(index), next));
            }
        }
    }

    /** A voter removes no transaction of the leader's own epoch. */
    private static boolean refuses(State state, Server server, Server leader) {
        return server.votes()
                && !leader.log.contains(server.log)
                && Zxid.epoch(state.lastZxid(server.log)) == leader.currentEpoch;
    }

    private static void store(Server server, Server leader, Log log) {
        server.log = log;
        server.acceptedEpoch = Math.max(server.acceptedEpoch, leader.currentEpoch);
        server.currentEpoch = leader.currentEpoch;
        server.knowsCommit |= leader.knowsCommit;
    }

    /** A server without data may vote again when a serving leader has sent UPTODATE. */
    private void admit(State state, int index, int from, int followers, List<Step> steps) {
        Server server = state.get(index);
        Server leader = state.get(from);
        if (server.help == Help.JOINING
                && Sets.has(followers, index)
                && server.currentEpoch == leader.currentEpoch) {
            State next = state.copy();
            next.restart(index).files = Files.INTACT;
            steps.add(new Step(index, "may vote, after it has helped", Sets.of(from), next));
        }
        // The server joins a leader that a quorum of the others names.
        Members.Table inForce =
                server.knowsCommit || leader.knowsCommit ? members.after : members.before;
        if (server.currentEpoch <= leader.currentEpoch
                && inForce.isQuorum((followers | Sets.of(from)) & ~Sets.of(index))) {
            State next = state.copy();
            Server admitted = next.restart(index);
            store(admitted, leader, leader.committed);
            admitted.files = Files.INTACT;
            // The leader forgets the server's ACK of an open proposal only now.
            next.edit(from).answered &= ~Sets.of(index);
            steps.add(new Step(index, "may vote, after it has copied", Sets.of(from), next));
        }
    }

    void commit(State state, int index, List<Step> steps) {
        Server leader = state.get(index);
        boolean waits = leader.leads == Leads.SYNCHRONIZES || leader.hasOpenProposal();
        if (!waits || !members.of(leader).isQuorum(leader.answered)) {
            return;
        }
        State next = state.copy();
        Server serving = next.edit(index);
        serving.leads = Leads.SERVES;
        serving.committed = leader.log;
        serving.answered = 0;
        serving.knowsCommit |= leader.log.hasChange();
        if (leader.log.hasWrite() && state.acknowledgedIn == 0) {
            next.acknowledgedIn = leader.currentEpoch;
        }
        steps.add(new Step(index, leader.leads == Leads.SERVES ? "commits" : "serves", 0, next));
    }

    void propose(State state, int index, List<Step> steps) {
        Server leader = state.get(index);
        if (leader.leads != Leads.SERVES || leader.hasOpenProposal()) {
            return;
        }
        if (state.writeZxid == 0) {
            State next = proposed(state, index, leader.log.withWrite());
            next.writeZxid = state.nextZxid(leader);
            steps.add(new Step(index, "proposes the write", 0, next));
        }
        // A leader refuses a change unless a quorum of the new voters follows it.
        int inEpoch = state.those(s -> s.votes() && s.currentEpoch == leader.currentEpoch);
        if (setup.hasChange() && state.changeZxid == 0 && members.after.isQuorum(inEpoch)) {
            State next = proposed(state, index, leader.log.withChange());
            next.changeZxid = state.nextZxid(leader);
            steps.add(new Step(index, "proposes the change", 0, next));
        }
    }

    private static State proposed(State state, int index, Log log) {
        State next = state.copy();
        Server leader = next.edit(index);
        leader.log = log;
        leader.answered = Sets.of(index);
        return next;
    }
}
