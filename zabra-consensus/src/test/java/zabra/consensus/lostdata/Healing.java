package zabra.consensus.lostdata;

import zabra.consensus.lostdata.Server.Leads;

/** Checks that a quorum can serve when all servers restart, hear each other, and nothing fails. */
final class Healing {
    private final Setup setup;
    private final Members members;
    private final Steps steps;
    private final Visited checked;

    Healing(Setup setup, Members members, Steps steps) {
        this.setup = setup;
        this.members = members;
        this.steps = steps;
        checked = new Visited(setup);
    }

    /**
     * Also true if these files were checked before, and in two cases without a promise: a quorum
     * lacks data under {@code db.autocreate=agreed}, and {@link #isNewestOutside}.
     */
    boolean isPossible(State state) {
        if ((setup.has(Setup.Option.AGREED) && Promise.lacksData(state, members))
                || isNewestOutside(state)) {
            return true;
        }
        State restarted = new State(new Server[state.size()]);
        restarted.writeZxid = state.writeZxid;
        restarted.changeZxid = state.changeZxid;
        boolean knowsCommit = state.those(server -> server.knowsCommit) != 0;
        int lastEpoch = 0;
        for (int index = 0; index < state.size(); index++) {
            Server server = restarted.set(index, state.get(index).restarted());
            server.knowsCommit = knowsCommit;
            lastEpoch = Math.max(lastEpoch, server.acceptedEpoch + 1);
        }
        return !checked.add(restarted) || canServe(restarted, lastEpoch, new Visited(setup));
    }

    /**
     * Whether a change is open, and a server that the change adds has a newer history than each old
     * voter. The old voters may be unable to elect that server, or to count its promise.
     */
    private boolean isNewestOutside(State state) {
        if (state.changeZxid == 0 || state.those(server -> server.knowsCommit) != 0) {
            return false;
        }
        int withData = state.those(Server::hasData);
        for (int index = 0; index < state.size(); index++) {
            Server added = state.get(index);
            int notOlder = withData & state.those(other -> !state.isNewer(added, other));
            if (Sets.has(withData, index) && (notOlder & members.before.voters()) == 0) {
                return true;
            }
        }
        return false;
    }

    private boolean canServe(State state, int lastEpoch, Visited tried) {
        if (state.those(server -> server.leads == Leads.SERVES) != 0) {
            return true;
        }
        for (Step step : steps.calm(state, lastEpoch)) {
            if (tried.add(step.after()) && canServe(step.after(), lastEpoch, tried)) {
                return true;
            }
        }
        return false;
    }
}
